# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# The brokers' disks and their remote storage. Sourced by the sandbox.
#
#   disk-N-D/   the tmpfs of --small-dir. Log dir D of broker N is a link to its folder kafka/
#   tiered/     the remote storage of --tiered, for all brokers

tiered=no
small_dirs=()

# ---- preloaded libraries ----

# library_of NAME: prints the path of the compiled NAME.c.
library_of()
{
    local library
    library=$kafops_cache/classes/$1-$(cksum <"$here/$1.c" | tr ' ' -).so
    if [ ! -f "$library" ]; then
        mkdir -p "${library%/*}"
        kafops_quietly cc -shared -fPIC -o "$library.$$" "$here/$1.c"
        mv "$library.$$" "$library"
    fi
    printf '%s\n' "$library"
}

# preload_storage: changes the array `command` of a broker that reports the size of its disks.
preload_storage()
{
    local libraries
    kafka_at_least 3 3 || return 0
    libraries=$(library_of roomy)
    [ "$tiered" = no ] || libraries+=:$(library_of slow_remote)
    command=(env "LD_PRELOAD=$libraries" "ROOMY_DIR=$dir" "REMOTE_PAUSE=$dir/tiered/paused"
        "REMOTE_SLOW=$dir/tiered/slow" "${command[@]}")
}

# ---- small disks ----

add_small_dir()
{
    [[ $1 =~ ^([0-9]+|\*):[12]=[1-9][0-9]*[kmg]$ ]] || die "--small-dir wants N:D=SIZE, such as 2:1=64m, not '$1'"
    small_dirs+=("$1")
}

# mount_small_dirs N
mount_small_dirs()
{
    local spec n d size disk
    for spec in "${small_dirs[@]}"; do
        IFS=':=' read -r n d size <<<"$spec"
        [ "$n" = "$1" ] || [ "$n" = '*' ] || continue
        disk=$dir/disk-$1-$d
        mkdir "$disk"
        mount -t tmpfs -o "size=$size" kafops-sandbox "$disk" || die "--small-dir needs the right to mount a tmpfs"
        mkdir "$disk/kafka"
        rmdir "$dir/broker-$1/d$d"
        ln -s "$disk/kafka" "$dir/broker-$1/d$d"
    done
}

unmount_small_dirs()
{
    local disk
    for disk in "$dir"/disk-*-[12]; do
        [ -d "$disk" ] || continue
        ! mountpoint -q "$disk" || umount -l "$disk"
        rmdir "$disk"
    done
}

verb_free_disk()
{
    mountpoint -q "$dir/disk-${1:-}-${2:-}" || die "log dir ${2:-} of broker ${1:-} has no disk of its own (see: up --small-dir)"
    rm -f "$dir/disk-$1-$2/foreign"
}

verb_fill_disk()
{
    local blocks free block_size missing
    [[ ${3:-} =~ ^([1-9][0-9]?|100)$ ]] || die "fill-disk wants N D PERCENT"
    verb_free_disk "$1" "$2"
    read -r blocks free block_size < <(stat -f -c '%b %a %S' "$dir/disk-$1-$2")
    missing=$((free - blocks * (100 - $3) / 100))
    [ "$missing" -gt 0 ] || return 0
    # The broker may take the last blocks first.
    head -c $((missing * block_size)) /dev/zero >"$dir/disk-$1-$2/foreign" || [ "$3" = 100 ]
}

# ---- tiered storage ----

# tiered_broker N REPLICAS: Kafka's own LocalTieredStorage keeps the segments in a folder.
tiered_broker()
{
    local home=$dir/broker-$1 jar
    jar=$(tiered_jar "$kafka")
    mkdir -p "$dir/tiered"
    set_properties "$home/server.properties" \
        remote.log.storage.system.enable=true \
        remote.log.storage.manager.class.name=org.apache.kafka.server.log.remote.storage.LocalTieredStorage \
        "remote.log.storage.manager.class.path=$jar" \
        "rsm.config.dir=$dir/tiered" \
        remote.log.metadata.manager.listener.name=PLAINTEXT \
        rlmm.config.remote.log.metadata.topic.num.partitions=1 \
        "rlmm.config.remote.log.metadata.topic.replication.factor=$2" \
        rlmm.config.remote.log.metadata.topic.min.isr=1 \
        remote.log.manager.task.interval.ms=1000 \
        log.retention.check.interval.ms=2000 \
        log.initial.task.delay.ms=1000
    kafka_at_least 3 8 || set_properties "$home/server.properties" "log.dirs=$home/d1"
}

need_remote() { [ "$tiered" = yes ] || die "this sandbox has no remote storage (see: up --tiered)"; }
verb_pause_remote() { need_remote && touch "$dir/tiered/paused"; }
verb_slow_remote() { need_remote && touch "$dir/tiered/slow"; }
verb_resume_remote() { need_remote && rm -f "$dir/tiered/paused" "$dir/tiered/slow"; }

verb_fail_remote()
{
    need_remote
    replace_by_file "$dir/tiered/kafka-tiered-storage"
}

verb_heal_remote() { restore_folder "$dir/tiered/kafka-tiered-storage"; }

# ---- failures ----

# exchange PATH: swaps it with PATH.away in one step. A broker would recreate a folder that is missing.
exchange()
{
    python3 -c '
import ctypes, os, sys
AT_FDCWD, RENAME_EXCHANGE = -100, 2
path = os.fsencode(sys.argv[1])
sys.exit(ctypes.CDLL(None).renameat2(AT_FDCWD, path, AT_FDCWD, path + b".away", RENAME_EXCHANGE))' "$1" ||
        die "can't exchange $1 and $1.away"
}

replace_by_file()
{
    [ -d "$1" ] || die "$1 isn't a dir (failed already?)"
    printf 'not a dir\n' >"$1.away"
    exchange "$1"
}

restore_folder()
{
    [ -d "$1.away" ] || die "$1 hasn't failed"
    exchange "$1"
    rm "$1.away"
}

# ---- log dirs ----

# log_dir N D: the path of log dir D of broker N.
log_dir()
{
    need_broker "${1:-}"
    case ${2:-} in
    1 | 2) printf '%s\n' "$dir/broker-$1/d$2" ;;
    *) die "which log dir, 1 or 2?" ;;
    esac
}

verb_fail_dir()
{
    local path
    path=$(log_dir "$@")
    replace_by_file "$path"
}

verb_heal_dir()
{
    local path
    path=$(log_dir "$@")
    restore_folder "$path"
}

verb_drop_dir()
{
    local path file=$dir/broker-$1/server.properties dirs
    path=$(log_dir "$@")
    dirs=$(sed -n 's/^log\.dirs=//p' "$file" | tr , '\n' | grep -vxF "$path" | paste -sd,) ||
        die "no dir would be left"
    set_properties "$file" "log.dirs=$dirs"
}

verb_disk()
{
    need_broker "${1:-}"
    [ -n "${2:-}" ] || die "which topic?"
    # Name, a partition, perhaps a directory id and -delete, -future or -stray.
    find -L "$dir/broker-$1" -mindepth 2 -maxdepth 2 -type d -name "$2-[0-9]*" -printf '%P\n' |
        grep -E -- '/[^/]+-[0-9]+(\.[0-9a-f]+-(delete|future|stray))?$' | sort |
        while read -r path; do
            printf '%s\t%s\n' "$(find "$dir/broker-$1/$path" -name '*.log' -printf '%s\n' 2>/dev/null |
                awk '{ sum += $1 } END { print sum + 0 }')" "$path"
        done
}

verb_move_dir()
{
    [ $# -eq 3 ] || die "move-dir wants TOPIC N PATH"
    helper KafkaTool move-dir "$(bootstrap)" "$@"
}
