#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The image of `make image`, as its own user, alone and with the files of the example for Strimzi.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"
# shellcheck source=container.sh
. "$top_srcdir/tests/install/container.sh"
cd "$scratch" || exit

contained() { isolated "${container[@]}" "$@" </dev/null >answer.log 2>&1 || { diag <answer.log && false; }; }
items() { isolated "${container[@]}" "${@:2}" --json </dev/null | jq -r ".items[] | $1"; }

image_open "$top_builddir" "$(uname -m)"
blobs=$(cd layout && jq -r '.manifests[0].digest' index.json | sed 's,:,/,; s,^,blobs/,' |
    xargs jq -r '.config.digest, .layers[].digest | "blobs/" + sub(":"; "/")')
is "Docker's manifest names the same config and layer" "$(jq -r '.[0] | .Config, .Layers[]' layout/manifest.json)" "${blobs:-none}"
container_new first
is 'the user is not root' "$container_user" 65532:65532
is '... and can write only to /state' "$(find "$root" \( ! -user 0 -o -perm /022 \) -printf '/%P\n')" /state
ok '... which is a volume' jq -e 'any(.mounts[]; .destination == "/state")' "$runtime"
must contained --version
is 'the program starts' "$(head -n 1 answer.log)" "$("$KAFOPS" --version | head -n 1)"
ok 'the image has the licenses' ls "$root"/usr/share/doc/kafops/licenses/{openssl,ca-certificates}
bundle=$root/etc/ssl/certs/ca-certificates.crt
ok '... and the public CAs' test "$(openssl storeutl -noout -certs "$bundle" | grep -c ': Certificate')" -gt 100

must "$top_srcdir/tests/peer/certs.sh" certs
brokers_up 20
state kraft movable tls=good
cat certs/ca.pem >>"$bundle"
echo security.protocol=SSL >"$root/settings"
ok 'kafops trusts the CAs in that file' contained topics --bootstrap-server "$address" --command-config /settings

# ---- the pod ----

container_new pod
pod_mount "$address" certs
is "the pod has the image's group" "$(pod .Pod.spec.securityContext.fsGroup)" "${container_user#*:}"
# shellcheck disable=SC2016  # a variable of jq
is '... and mounts its claim at /state' "$(pod '.Pod.spec
    | (.containers[0].volumeMounts[] | select(.mountPath == "/state").name) as $name
    | .volumes[] | select(.name == $name).persistentVolumeClaim.claimName')" "$(pod .PersistentVolumeClaim.metadata.name)"
mapfile -t arguments < <(pod '.Pod.spec.containers[0].args[]')
ok "the pod's command works with PEM files" contained "${arguments[@]}" --for 2s
ok '... without a warning' test "$(grep -c '^kafops: ' answer.log)" = 0
terminal_run "${container[@]}"
ok 'the console lists the topics' wait_text -E '^. t0 '
terminals_stop

ok 'kafops deletes a topic' contained delete --topic t19 --operate --execute --expect-count 1
is '... and the journal names the user' "$(items 'select(.phase == "intent").user.login' journal)" kafops
echo '{"partitions":[{"topic":"t0","partition":0,"replicas":[1,3]}]}' >"$root/plan.json"
contained reassign --reassignment-json-file /plan.json --operate --execute --expect-partitions 1 --for 1ms >begin.log
is 'a run stays open' "$(items .state reassign --runs)" interrupted

container_replace second
pod_mount "$address" certs
ok 'a second copy with the same volume resumes it' contained reassign --resume plan --operate --execute
is '... to its end' "$(items .state reassign --runs)" 'done'

touch kafops-0-linux-x86_64.tar.gz
is 'a folder is refused as the archive' "$("$top_srcdir/scripts/image" kafops-0-linux-x86_64.tar.gz . 2>&1)" \
    'image: . is a folder. Give the name of a file.'
is 'a missing folder is named' "$("$top_srcdir/scripts/image" kafops-0-linux-x86_64.tar.gz none/a.tar 2>&1)" \
    "image: the folder of none/a.tar doesn't exist. Create it first."
is 'a damaged tarball ends with advice' "$("$top_srcdir/scripts/image" kafops-0-linux-x86_64.tar.gz a.tar 2>&1 | tail -n 1)" \
    "image: can't unpack kafops-0-linux-x86_64.tar.gz. If it is damaged, run make release again."
done_testing
