# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034,SC2154  # the parts of the sandbox share their variables
#
# The verbs for the whole sandbox: up, prepare, wait, down and env.

verb_up()
{
    local brokers=3 controllers='' separate=no wait=yes zk_option='' n
    up_done=no
    sets=() zk_sets=() zk_jvm=() broker_jvm=()
    while [ $# -gt 0 ]; do
        case $1 in --zk-* | --chroot) zk_option=$1 ;; esac
        case $1 in
        --kraft) kraft=yes; shift; continue ;;
        --separate-controllers) separate=yes; shift; continue ;;
        --zk-only) zk_only=yes; shift; continue ;;
        --no-wait) wait=no; shift; continue ;;
        --tls) tls=yes; shift; continue ;;
        --sasl) sasl=yes; shift; continue ;;
        --tiered) tiered=yes; shift; continue ;;
        --jks) jks=yes; shift; continue ;;
        --oauth) oauth=yes; shift; continue ;;
        --remote) remote=yes; shift; continue ;;
        --bad-certificates) bad_certificates=yes; shift; continue ;;
        --*) [ $# -ge 2 ] || die "$1 wants a value" ;;
        esac
        case $1 in
        --kafka) kafka=$2 ;;
        --brokers) brokers=$2 ;;
        --controllers) controllers=$2 ;;
        --chroot) chroot=${2%/} ;;
        --set) sets+=("$(checked_set "$2")") ;;
        --small-dir) add_small_dir "$2" ;;
        --zk-set) zk_sets+=("$2") ;;
        --zk-jvm) zk_jvm+=("$2") ;;
        --broker-jvm) broker_jvm+=("$2") ;;
        --zk-ensemble) zk_count=$2 ;;
        --zk-secure) zk_secure=$2 ;;
        *) die "what is $1?" ;;
        esac
        shift 2
    done
    kafka=$(choose_kafka "$kraft" "$kafka")
    if [ "$kraft" = yes ]; then
        [ -z "$zk_option" ] || die "$zk_option needs ZooKeeper, and --kraft starts none"
        [[ $brokers =~ ^[1-9][0-9]?$ ]] || die "--brokers wants a number from 1 to 99"
        [ "$separate" = yes ] || [ "$brokers" -ge 3 ] || : "${controllers:=$brokers}"
        [[ ${controllers:=3} =~ ^[1-9]$ ]] || die "--controllers wants a number from 1 to 9"
        [ "$separate" = yes ] || [ "$controllers" -le "$brokers" ] ||
            die "more controllers than brokers need --separate-controllers"
        # 16 bytes in base64. An id must not start with a hyphen.
        cluster_id=$(head -c 16 /dev/urandom | base64 | tr +/ AB | tr -d =)
    else
        [ "$controllers$separate" = no ] || die "--controllers and --separate-controllers go with --kraft"
    fi
    [[ $zk_secure =~ ^(no|digest|kerberos)$ ]] || die "--zk-secure wants digest or kerberos"
    [ "$zk_secure" = no ] || [ "$tls$sasl" = nono ] || die "--zk-secure doesn't go with --tls or --sasl"
    [[ -z $chroot || $chroot == /* ]] || die "a chroot begins with /"
    [ "$bad_certificates" = no ] || [ "$tls" = yes ] || die "--bad-certificates goes with --tls"
    [ "$jks$oauth$remote" = nonono ] || [ "$tls" = yes ] || die "--jks, --oauth and --remote go with --tls"
    [ "$oauth" = no ] || kafka_at_least 3 4 || die "--oauth needs Kafka 3.4 or later"
    [ "$tls$sasl" = nono ] || [ "$zk_only" = no ] || die "--tls and --sasl are for brokers, --zk-only has none"
    [ "$tiered" = no ] || kafka_at_least 3 7 || die "--tiered needs Kafka 3.7 or later"
    security_need
    [ ! -f "$dir/state" ] || die "there's a sandbox in $dir already (end it with: sandbox down)"
    jars "$kafka" >/dev/null

    mkdir -p "$dir"
    dir=$(cd "$dir" && pwd)
    # shellcheck disable=SC2016  # expanded at the exit
    on_exit '[ "$up_done" = yes ] || up_failed'
    for n in kafka kraft cluster_id zk_count zk_only zk_secure chroot tls sasl bad_certificates jks oauth remote tiered; do
        printf '%s=%s\n' "$n" "${!n}"
    done >"$dir/state"
    write_log4j
    access_prepare
    if [ "$kraft" = yes ]; then
        kraft_prepare "$controllers" "$separate"
    else
        zk_prepare
        [ "$zk_secure" = no ] || zk_secure_prepare
        for ((n = 1; n <= zk_count; n++)); do
            zk_spawn "$n"
        done
    fi
    if [ "$zk_only" = no ]; then
        [ "$sasl" = no ] || kdc_make
        for ((n = 1; n <= brokers; n++)); do
            broker_prepare "$n" "$brokers"
        done
        [ "$tls" = no ] || certs_make
        access_start
        if [ "$kraft" = yes ]; then
            # shellcheck disable=SC2046  # numbers
            kraft_format $(numbers_of controller) $(numbers_of broker)
        else
            zk_wait 1
            [ "$sasl" = no ] || users_make
        fi
        for n in $(numbers_of controller) $(seq "$brokers"); do
            node_spawn "$n" ${KAFOPS_TRAIN:+"-XX:ArchiveClassesAtExit=$KAFOPS_TRAIN"}
        done
    fi
    [ "$tls$sasl" = nono ] || clients_make
    [ "$sasl" = no ] || kdc_wait
    [ "$wait" = no ] || verb_wait
    up_done=yes
    verb_env
}

up_failed()
{
    say "up failed or was interrupted; ending what was started"
    down_processes
    ports_release
    unmount_small_dirs
    rm -f "$dir/state"    # the logs stay, to be looked at
}

# One broker is run once and stopped, in a sandbox of its own, to see which
# classes a broker loads.
verb_prepare()
{
    local jars new
    while [ $# -gt 0 ]; do
        case $1 in
        --kraft) kraft=yes; shift ;;
        --kafka) [ $# -ge 2 ] || die "$1 wants a value"; kafka=$2; shift 2 ;;
        *) die "what is $1?" ;;
        esac
    done
    # One archive serves both modes, so the version is enough.
    is_among "$kafka" "$kafka_versions" || ! is_among "$kafka" "$kraft_versions" || kraft=yes
    kafka=$(choose_kafka "$kraft" "$kafka")
    ! is_among "$kafka" "$kafka_versions" || kraft=no
    jars=$(jars "$kafka")
    classes "$jars" >/dev/null
    [ ! "$(archive)" -nt "$(readlink -f "$(jdk_tool java)")" ] || [ "$jars" -nt "$(archive)" ] || return 0
    say "Kafka $kafka: preparing fast starts (once)"
    rm -f "$(archive)"
    dir=$(mktemp -d)
    on_exit 'verb_down'
    new=$dir/classes.jsa
    KAFOPS_TRAIN=$new verb_up --kafka "$kafka" --brokers 1 >/dev/null
    (verb_make training 1 1 && verb_fill training 1000) || :    # only loads more classes
    end_process broker-1 TERM
    [ ! -f "$new" ] || mv "$new" "$(archive)"    # without it all works, only slower
    rm -f "$new"
}

verb_wait()
{
    local n
    for n in $(numbers_of zk); do
        zk_wait "$n"
    done
    for n in $(numbers_of controller); do
        node_wait "$n"
    done
    # shellcheck disable=SC2046  # numbers
    [ "$zk_only" = yes ] || brokers_wait $(numbers_of broker)
    [ "$kraft" = no ] || [ "$sasl" = no ] || rights_make
}

down_processes()
{
    local file names=() name pid
    for file in "$dir"/*/pid; do
        [ -f "$file" ] || continue
        name=${file%/pid}
        name=${name##*/}
        names+=("$name")
        pid=$(pid_of "$name") && kill -s KILL "$pid"
    done
    for name in "${names[@]}"; do
        poll "$stop_deadline" is_gone "$name" || say "$name doesn't end"
    done
}

verb_down()
{
    down_processes
    ports_release
    unmount_small_dirs
    rm -rf "$dir"/zk-* "$dir"/broker-* "$dir"/controller-* "$dir"/hold-* "$dir"/producer "$dir/certs" "$dir/kdc" "$dir/clients"
    rm -rf "$dir/oauth" "$dir/socks" "$dir/consumers" "$dir/tiered" "$dir/operator" "$dir/connect"
    rm -f "$dir"/log4j*.properties "$dir/expire.err" "$dir/users.batch" "$dir/state"
    rmdir "$dir" 2>/dev/null || :
}

verb_env()
{
    local n
    {
        printf 'KAFOPS_SANDBOX_DIR %s\n' "$dir"
        printf 'KAFOPS_KAFKA_VERSION %s\n' "$kafka"
        if [ "$kraft" = yes ]; then
            kraft_env
        else
            printf 'KAFOPS_ZK %s\nZK_PID %s\n' "$(zk_connect)" "$(pid_of zk-1)"
        fi
        for n in $(numbers_of zk); do
            printf 'ZK%d_PORT %s\nZK%d_PID %s\n' "$n" "$(zk_port "$n")" "$n" "$(pid_of "zk-$n")"
        done
        [ "$zk_only" = yes ] || printf 'KAFOPS_BOOTSTRAP %s\n' "$(bootstrap)"
        for n in $(numbers_of broker); do
            printf 'BROKER%d_PORT %s\nBROKER%d_PID %s\nBROKER%d_DIR %s\n' "$n" \
                "$(cat "$dir/broker-$n/port")" "$n" "$(pid_of "broker-$n")" "$n" "$dir/broker-$n"
        done
        security_env
    } | while read -r name value; do
        printf '%s=%q\n' "$name" "$value"
    done
}
