#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Amazon MSK's IAM login. kafops finds a stub of `aws` on PATH, never the real tool.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

mkdir bin
cat >bin/aws <<'END'
#!/bin/sh
cd "$HOME" || exit
if [ "$2" = get ]; then [ -s region ] && exec /bin/cat region; exit 1; fi
echo "$*${AWS_ACCESS_KEY_ID:+ with }$AWS_ACCESS_KEY_ID$AWS_PROFILE" >>calls
. ./behaviour
END
chmod +x bin/aws
harness_env+=(AWS_EC2_METADATA_DISABLED=true)
stub=PATH=$scratch/bin
region=AWS_REGION=eu-west-1
keys=(AWS_ACCESS_KEY_ID=ENV AWS_SECRET_ACCESS_KEY=secret-of-ENV)
package=software.amazon.msk.auth.iam

# tool_gives KEY-ID [END]: END counts from each call of the stub.
tool_gives()
{
    cat >behaviour.new <<END
printf '{"Version": 1, "AccessKeyId": "$1", "SecretAccessKey": "secret-of-$1",
    "SessionToken": "se/ss+ion=", "Expiration": "%s"}' "\$(/bin/date -u -Iseconds -d '${2:-1 hour}')"
END
    mv behaviour.new behaviour
}
iam_file()
{
    printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=AWS_MSK_IAM \
        "sasl.jaas.config=$package.IAMLoginModule required $*;" \
        "sasl.client.callback.handler.class=$package.IAMClientCallbackHandler" >client.properties
}
logins() { LD_PRELOAD='' "$top_srcdir/tests/peer/msk_logins.py" logins; }
has_login() { logins | grep -qF -- "$1"; }
# run NAME=VALUE...: prints the exit status and the logins of `kafops topics`.
run()
{
    : >logins && : >calls
    isolated "$stub" "$@" "$KAFOPS" topics --command-config client.properties \
        --log-file kafops.log "${target[@]}" </dev/null >answer.log 2>&1
    echo "$? $(logins)"
    cat answer.log >>output
}
# fails TEXT NAME=VALUE...: without a login.
fails() { [[ "$(run "${@:2}")" =~ ^[1-9]\ $ ]] && tr -s ' \n' ' ' <answer.log | grep -qF -- "$1"; }

brokers_up 3
state oauth
target=(--bootstrap-server "$address")
tool_gives TOOL
iam_file

is 'AWS_MSK_IAM logs in with the keys of the environment' "$(run "$region" "${keys[@]}")" \
    '0 OAUTHBEARER ENV eu-west-1'
is '... and runs no tool' "$(cat calls)" ''
is 'a session token is signed too' \
    "$(run AWS_DEFAULT_REGION=us-east-2 "${keys[@]}" 'AWS_SESSION_TOKEN=a+b/c=')" \
    '0 OAUTHBEARER ENV us-east-2 a+b/c='
is 'without keys the tool is asked' "$(run "$region" AWS_ACCESS_KEY_ID=)" \
    '0 OAUTHBEARER TOOL eu-west-1 se/ss+ion='
is '... once for all connections' "$(cat calls)" 'configure export-credentials'

ok 'half of the keys is an error' fails 'only one of AWS_ACCESS_KEY_ID and' "$region" "${keys[0]}"
ok 'so are expired keys' fails 'credentials expired at 2020-01-02T03:04:05' "$region" "${keys[@]}" \
    AWS_CREDENTIAL_EXPIRATION=2020-01-02T03:04:05Z
ok 'an unknown region is an error' fails 'Set AWS_REGION to'
ok 'so is a malformed one' fails "AWS_REGION isn't a region" AWS_REGION=eu/west
echo ca-central-1 >region
is "the tool's region is the last choice" "$(run "${keys[@]}")" '0 OAUTHBEARER ENV ca-central-1'

name=b-1.test.kafka.us-gov-west-1.amazonaws.invalid:9098
target=(--bootstrap-server "$name" --map-address "$name=$address")
is "the broker's name is the first choice, also behind a map" "$(run "$region" "${keys[@]}")" \
    '0 OAUTHBEARER ENV us-gov-west-1'
target=(--bootstrap-server "$address")

ok 'a missing tool is named' fails "can't run the command aws" PATH=/nonexistent
echo 'exit 2' >behaviour
ok 'version 1 of the tool is named' fails 'Install AWS CLI 2.9 or later'
echo 'echo secret-of-TOOL; echo secret-of-TOOL >&2; exit 253' >behaviour
ok 'a failure of the tool is reported' fails 'export-credentials: the command exited with status 253'
echo 'echo The SSO session has expired >&2; exit 255' >behaviour
shell_start
send "cd $scratch; HOME=$scratch $stub \$KAFOPS info --command-config client.properties ${target[*]}" Enter
ok "... and info on a terminal shows the tool's message" wait_text '    | The SSO session has expired'
for output in '' '{"SecretAccessKey": secret-of-TOOL}' '{"Version": 1, "AccessKeyId": "TOOL"}' \
    '{"Version": 1, "AccessKeyId": "A", "SecretAccessKey": "B", "Expiration": "10m"}'; do
    echo "echo '$output'" >behaviour
    ok "the output '$output' is refused" fails "the output isn't JSON with"
done
tool_gives TOOL '1 minute ago'
ok 'expired credentials of the tool are refused' fails 'Log in to AWS again'

printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER \
    'sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required awsProfileName="o p;s";' \
    sasl.{login,client}".callback.handler.class=$package.IAMOAuthBearerLoginCallbackHandler" >client.properties
tool_gives OPS
is 'a profile wins over the environment' "$(run "$region" "${keys[@]}" AWS_PROFILE=other)" \
    '0 OAUTHBEARER OPS eu-west-1 se/ss+ion='
is '... which the tool does not see' "$(cat calls)" 'configure export-credentials --profile o p;s'
echo 'exit 255' >behaviour
ok '... also if the profile fails' fails '--profile o p;s: the command exited' "$region" "${keys[@]}"

sed -n '/^## Amazon MSK/,/^## /{s/SASL_SSL/SASL_PLAINTEXT/;s/^    //p}' "$top_srcdir/doc/connecting.md" >client.properties
tool_gives OPS
is "the manual's example logs in with its profile" "$(run "$region" "${keys[@]}") $(cat calls)" \
    '0 OAUTHBEARER OPS eu-west-1 se/ss+ion= configure export-credentials --profile ops'

iam_file 'awsRoleArn="arn:aws:iam::1:role/ops"'
ok 'a role is refused with the way out' fails 'with awsProfileName="NAME"' "$region" "${keys[@]}"

iam_file
state oauth quote-login
run "$region" "${keys[@]}" AWS_SESSION_TOKEN=se/ss >/dev/null
ok 'a refusal that quotes the signed URL is hidden' warns 'the reason is hidden'

state oauth one-login
tool_gives FIRST '4 seconds'
: >logins
console_start "$stub:$PATH" "$region" "${target[@]}" --command-config client.properties --log-file kafops.log
wait_text '3 topics'
tool_gives SECOND
ok 'a console renews its token before the credentials end' poll has_login 'OAUTHBEARER SECOND'
ok '... on new connections, because the brokers refused a second login' has_requests second-login 1
state oauth shrunk
ok '... and stays live' wait_text '1 under-replicated'

ok 'no output or log has a key or a token' \
    test -z "$(grep -E 'secret-of|se(/|%2F)ss|aHR0cHM6' output kafops.log)"
done_testing
