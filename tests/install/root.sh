# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# An almost empty root folder for the portable and the static program. Source it after harness.sh.

root=$scratch/root
umask 022
mkdir -m 777 "$root"

# "${bare[@]}" COMMAND...: runs COMMAND in that root, as a user without a passwd entry.
# Root needs no mount and no namespace for this, so it works in a container.
bare=(env HOME=/ XDG_STATE_HOME=/state KAFOPS_LOG_FILE= LD_LIBRARY_PATH=/lib64)
chroot=$(PATH=$PATH:/usr/sbin command -v chroot)
if [ "$(id -u)" = 0 ]; then
    bare_uid=54321
    bare+=("$chroot" --userspec="+$bare_uid:+$bare_uid" --groups= "$root")
else
    unshare -r "$chroot" / true 2>/dev/null || skip_all 'chroot needs root or user namespaces'
    bare_uid=0
    bare+=(unshare -r "$chroot" "$root")
fi

# put PATH: writes standard input to a file of that user in the root.
put()
{
    mkdir -p "$root/${1%/*}"
    (umask 077 && cat >"$root/$1")
    [ "$(id -u)" != 0 ] || chown "$bare_uid" "$root/$1"
}

# libraries_of FILE: prints the paths of all libraries that FILE loads.
libraries_of() { ldd "$1" | grep -o '/[^ ]*'; }

# put_libraries FILE [GLIBC]: copies those libraries to /lib64 of the root. The files of the folder
# GLIBC replace those of this host.
put_libraries()
{
    local library glibc=${2:-}
    libraries_of "$1" | while read -r library; do
        [[ -z $glibc || ! -e $glibc/${library##*/} ]] || library=$glibc/${library##*/}
        install -D "$library" "$root/lib64/${library##*/}"
        [[ $library != */ld-linux* || -n $glibc ]] || install -D "$library" "$root/$library"
    done
}

# put_hosts NAME...: names for 127.0.0.1. Cyrus SASL also looks up the host's own name.
put_hosts() { put /etc/hosts <<<"127.0.0.1 $* $HOSTNAME"; }
