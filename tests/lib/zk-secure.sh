# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# For the tests of ZooKeeper with TLS and SASL. The script sets $tls to its --zk-tls-config-file.

# use_secure_sandbox: sets $tls, $jaas and the options `secure` and `profile`, after `up --zk-secure`.
use_secure_sandbox()
{
    tls=$KAFOPS_CLIENTS/zk-tls.properties jaas=$KAFOPS_CLIENTS/zk.jaas
    # shellcheck disable=SC2034
    secure=(--zookeeper "$KAFOPS_ZK_SECURE" --zk-tls-config-file "$tls" --zk-auth "sasl:$jaas")
    # shellcheck disable=SC2034
    profile=(--config "$KAFOPS_CLIENTS/config" --cluster secure)
    printf '%s\n' '[profile secure]' "zookeeper = $KAFOPS_ZK_SECURE" 'zk-tls-config-file = zk-tls.properties' \
        'zk-auth = sasl:zk.jaas' 'many-percent = 100' >"$KAFOPS_CLIENTS/config"
    chmod 600 "$KAFOPS_CLIENTS/config"
    harness_env+=(KRB5_CONFIG="${KAFOPS_KRB5_CONFIG:-/dev/null}")
}

# tls_with KEY=VALUE: prints the path of a copy of $tls with another zookeeper.ssl.KEY.
tls_with()
{
    local copy
    copy=$(mktemp "$scratch/tls.XXXXX")
    { cat "$tls"; echo "zookeeper.ssl.$1"; } >"$copy"
    echo "$copy"
}

# zk_info OPTION...: runs kafops info. Its output is also appended to $scratch/said.
zk_info()
{
    local status=0
    isolated "$KAFOPS" info --json --from zookeeper -v --log-file "$scratch/info.log" "$@" \
        >"$scratch/out" 2>"$scratch/err" || status=$?
    cat "$scratch/out" "$scratch/err" >>"$scratch/said"
    return "$status"
}

# steps_that RESULT: prints the steps of the last zk_info with that result.
steps_that()
{
    jq -r --arg result "$1" '.items[] | select(.value == $result) | .name' "$scratch/out" |
        sed -n 's/^zookeeper_step_//p' | xargs
}

# stops_at STEP REGEX OPTION...: info fails at STEP with this message. STEP '': before the first.
stops_at()
{
    ! zk_info "${@:3}" || return 1
    diag <"$scratch/err"
    [ "$(steps_that failed)" = "$1" ] && grep -qE -- "$2" "$scratch/err"
}

# has_no_secret FILE...: each password of these tests ends with -secret.
has_no_secret()
{
    grep -- -secret "$@"
    [ $? = 1 ]
}

# create_topic_node NAME BROKER: as Kafka's tools did before 2.2.
create_topic_node()
{
    printf 'create\t/brokers/topics/%s\t{"version":1,"partitions":{"0":[%d]}}\n' "$1" "$2" | sandbox zk-batch
}

seed_without_brokers()
{
    {
        sed 's,^,create-r\t,' "$top_srcdir/tests/cases/fixture-a.zktree" | grep -vE '/brokers/ids/|/controller\s'
        printf 'create-r\t%s\n' /brokers/ids
    } | sandbox zk-batch
}

# write_marker TOPIC: deletes the topic by its marker, in the console.
write_marker()
{
    keys 2 '*' && typed "$1" && keys Enter && wait_text '1 topic selected' &&
        keys D && wait_text 'Press z to write the deletion marker' &&
        keys z && wait_text 'Write the deletion marker of 1 topic in' &&
        wait_text "Can't tell whether this topic receives writes" &&
        keys Enter && wait_text "bypasses Kafka's ACLs" && answer "$1" && poll has_marker_outcome
}

has_marker_outcome()
{
    [ "$(journal '.items[] | select(.phase == "outcome") | .way + "=" + .items[0].outcome')" = znode=taken ]
}

# console_server: prints the number of the server that has the console's newest session.
console_server()
{
    local port
    port=$(sed -n 's/.* up at localhost:\([0-9]*\).*/\1/p' "$scratch/console.log" | tail -n 1)
    grep -lx "$port" "$KAFOPS_SANDBOX_DIR"/zk-*/secure-port | sed 's,.*/zk-\([0-9]*\)/.*,\1,'
}
