# SPDX-License-Identifier: Apache-2.0
#
# kafops in a pod, for the Strimzi cluster my-cluster. This pod wasn't run on Kubernetes.
#
# It needs a listener on port 9093 with TLS authentication, and a KafkaUser named kafops with
# `authentication: {type: tls}`. "Rights" in connecting.md lists the ACLs for that user.
# Push the image of `make image` to your registry, and adapt the names below. Then run, in the
# namespace of the cluster:
#
#     kubectl apply -f kafops-strimzi-pod.yml
#     kubectl exec -it kafops -- kafops --operate
#     kubectl exec kafops -- kafops status
#
# Keep the volume `state`. Without it, a run's file and its undo are lost with the pod, and so is
# the journal. Kafka would continue the moves, and their throttles would stay.

apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: kafops-state
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafops-settings
data:
  client.properties: |
    bootstrap.servers=my-cluster-kafka-bootstrap:9093
    security.protocol=SSL
    ssl.ca.location=/etc/kafops/cluster-ca/ca.crt
    ssl.certificate.location=/etc/kafops/user/user.crt
    ssl.key.location=/etc/kafops/user/user.key
---
apiVersion: v1
kind: Pod
metadata:
  name: kafops
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    # The image's group. It lets kafops write to the volume, and read the key.
    fsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: kafops
      image: registry.example/kafops:VERSION
      # The image has no shell and no sleep. This command keeps the pod running, and records events.
      args: [events, --watch, --since, 0s]
      env:
        - name: KAFOPS_COMMAND_CONFIG
          value: /etc/kafops/settings/client.properties
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      volumeMounts:
        - {name: state, mountPath: /state}
        - {name: settings, mountPath: /etc/kafops/settings, readOnly: true}
        - {name: cluster-ca, mountPath: /etc/kafops/cluster-ca, readOnly: true}
        - {name: user, mountPath: /etc/kafops/user, readOnly: true}
  volumes:
    - name: state
      persistentVolumeClaim:
        claimName: kafops-state
    - name: settings
      configMap:
        name: kafops-settings
    # The user's secret has a ca.crt too, but that CA signs the clients, not the brokers.
    - name: cluster-ca
      secret:
        secretName: my-cluster-cluster-ca-cert
    - name: user
      secret:
        secretName: kafops
        defaultMode: 0440
