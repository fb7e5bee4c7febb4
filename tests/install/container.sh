# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2034  # harness.sh sets variables, and the tests use ours
#
# Unpacks the archive of `make image`, and runs its program with chroot. Source it after harness.sh.

[ "$(id -u)" = 0 ] || skip_all "only root can become the image's user"
command -v umoci >/dev/null || skip_all 'umoci is missing: scripts/check packages'
umask 022
image_tag=$("$KAFOPS" --version | sed -n '1s/kafops \(.*\),.*/\1/p')

# image_open BUILD MACHINE: extracts the archive of that build folder into $scratch/layout.
image_open()
{
    local archive=$1/kafops-$image_tag-linux-$2.oci.tar
    [ -f "$archive" ] || bail_out "$archive is missing: make image"
    mkdir "$scratch/layout"
    must tar -xf "$archive" -C "$scratch/layout"
}

# container_new NAME: unpacks a copy of the image into $root. umoci checks each digest, and
# translates the image's settings for a runtime. Then "${container[@]}" ARG... runs the entry point
# with the user and the environment of those settings, but in the folder /.
container_new()
{
    local variables entry
    must umoci unpack --image "$scratch/layout:$image_tag" "$scratch/$1"
    root=$scratch/$1/rootfs runtime=$scratch/$1/config.json
    container_user=$(jq -r '.process.user | "\(.uid):\(.gid)"' "$runtime")
    mapfile -t variables < <(jq -r '.process.env[]' "$runtime")
    mapfile -t entry < <(jq -r '.process.args[]' "$runtime")
    container=(env KAFOPS_LOG_FILE= "${variables[@]}" "$(PATH=$PATH:/usr/sbin command -v chroot)"
        --userspec="$container_user" --groups= "$root" "${entry[@]}")
}

# container_replace NAME: a new copy gets the volume of the current copy, which is then removed.
container_replace()
{
    local old=$root
    container_new "$1"
    must mv -T "$old/state" "$root/state"
    rm -rf "$old"
}

# pod JQ: applies JQ to the objects of the example for Strimzi, by their kind.
pod()
{
    /usr/bin/python3 -c 'import json, sys, yaml
json.dump({item["kind"]: item for item in yaml.safe_load_all(sys.stdin)}, sys.stdout)' \
        <"$top_srcdir/contrib/kafops-strimzi-pod.yml" | jq -r "$1"
}

# pod_put VOLUME FILE: writes standard input there, with the owner and the mode of a pod's secret.
pod_put()
{
    local folder
    folder=$(pod ".Pod.spec.containers[0].volumeMounts[] | select(.name == \"$1\").mountPath")
    install -D -m 440 -g "$(pod .Pod.spec.securityContext.fsGroup)" /dev/stdin "$root$folder/$2"
}

# pod_mount SERVERS CERTS: gives the copy the pod's files and variables. CERTS is a folder of certs.sh.
pod_mount()
{
    local variables
    pod '.ConfigMap.data."client.properties"' | sed "s/^\(bootstrap.servers=\).*/\1$1/" |
        pod_put settings client.properties
    pod_put cluster-ca ca.crt <"$2/ca.pem"
    pod_put user user.crt <"$2/client.pem"
    openssl pkcs8 -topk8 -nocrypt -in "$2/client.key" | pod_put user user.key
    echo '127.0.0.1 localhost' >"$root/etc/hosts"
    mapfile -t variables < <(pod '.Pod.spec.containers[0].env[] | "\(.name)=\(.value)"')
    container=(env "${variables[@]}" "${container[@]}")
}
