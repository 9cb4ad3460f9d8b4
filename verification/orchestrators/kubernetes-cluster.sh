# shellcheck shell=bash disable=SC2154 # suite.sh sets the variables
# A Kubernetes cluster: the control plane, DNS, kube-proxy and the metrics API on the hub; kubelets on m1 to m4.

workers=(m1 m2 m3 m4)

kubectl() { on hub kubectl "$@"; }

pod_routes() {
  for other in "${workers[@]}"; do
    [[ $1 == "$other" ]] || on "$1" ip route add "10.244.${other#m}.0/24" via "10.0.0.${other#m}"
  done
}

start_control_plane() {
  machine boot hub
  certificate api IP:10.0.0.100,IP:10.96.0.1,DNS:localhost
  openssl genrsa -out accounts.key 2048 2>/dev/null
  local token
  token=$(openssl rand -hex 16)
  (
    umask 077
    echo "$token,admin,admin,system:masters" >tokens.csv
    cat >kubeconfig <<END
apiVersion: v1
kind: Config
clusters: [{name: lab, cluster: {server: "https://10.0.0.100:6443", certificate-authority: $LAB/ca.pem}}]
users: [{name: lab, user: {token: "$token"}}]
contexts: [{name: lab, context: {cluster: lab, user: lab}}]
current-context: lab
END
  )
  machine start hub etcd etcd --data-dir /run/etcd
  machine start hub api kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 10.0.0.100 \
    --tls-cert-file api.pem --tls-private-key-file api.key --token-auth-file tokens.csv --authorization-mode RBAC \
    --service-account-issuer https://10.0.0.100:6443 --service-account-key-file accounts.key \
    --service-account-signing-key-file accounts.key --service-cluster-ip-range 10.96.0.0/24 \
    --kubelet-preferred-address-types InternalIP
  await 120 kubectl get --raw /readyz
  machine start hub controllers kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port 0 \
    --service-account-private-key-file accounts.key --root-ca-file ca.pem --flex-volume-plugin-dir /var/lib/flex
  machine start hub scheduler kube-scheduler --kubeconfig kubeconfig --leader-elect=false --secure-port 0
}

start_cluster_services() {
  pod_routes hub
  on hub ip route add 10.96.0.0/24 dev eth0
  # Responses are cached for 30 s, as in many clusters. Nothing is forwarded.
  printf '.:53 {\n errors\n kubernetes cluster.local in-addr.arpa {\n  kubeconfig %s lab\n  ttl 30\n }\n cache 30\n}\n' \
    "$LAB/kubeconfig" >Corefile
  machine start hub dns coredns -conf Corefile
  certificate metrics DNS:metrics.kube-system.svc
  machine start hub metrics "$(command -v node)" "$scripts/metrics-api.mjs" metrics.pem metrics.key 10.0.0.{1,2,3,4}
  # The node `hub` is never ready. It exists for kube-proxy, so that buyers go through the real Service.
  kubectl create -f - >/dev/null <<END
---
{apiVersion: v1, kind: List, items: [
  {apiVersion: v1, kind: Node, metadata: {name: hub}, spec: {unschedulable: true},
   status: {addresses: [{type: InternalIP, address: 10.0.0.100}]}},
  {apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer,
   metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}},
  {apiVersion: v1, kind: Service, metadata: {name: metrics, namespace: kube-system}, spec: {type: ExternalName, externalName: localhost}},
  {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1beta1.metrics.k8s.io},
   spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, caBundle: "$(base64 -w0 ca.pem)",
          service: {name: metrics, namespace: kube-system, port: 4443}}}]}
END
  # Zero leaves the host's connection tracking settings alone.
  machine start hub proxy kube-proxy --kubeconfig kubeconfig --proxy-mode nftables --oom-score-adj 0 \
    --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0
}

start_worker() {
  local number=${1#m} disk=$LAB/$1
  unpacked_images "$1" containerd
  machine boot "$1"
  pod_routes "$1"
  mkdir -p "$disk/cni"
  cat >"$disk/cni/pods.conflist" <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "isGateway": true,
  "ipam": {"type": "host-local", "subnet": "10.244.$number.0/24", "routes": [{"dst": "10.244.0.0/16"}, {"dst": "10.0.0.0/24"}]}}]}
END
  cat >"$disk/containerd.toml" <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "pause:1"
restrict_oom_score_adj = true
cni = {bin_dir = "$TOOLS/debian/usr/lib/cni", conf_dir = "$disk/cni"}
END
  cat >"$disk/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
readOnlyPort: 10255
clusterDNS: [10.0.0.100]
clusterDomain: cluster.local
protectKernelDefaults: true
makeIPTablesUtilChains: false
oomScoreAdj: 0
maxOpenFiles: $(ulimit -Hn)
volumePluginDir: /var/lib/flex
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: "0%"}
END
  machine start "$1" containerd containerd --config "$disk/containerd.toml"
  await 60 on "$1" ctr version
  machine start "$1" kubelet kubelet --config "$disk/kubelet.yaml" --kubeconfig "$LAB/kubeconfig" --node-ip "10.0.0.$number"
  for volume in {a..h}; do
    mkdir -p "$disk/lib/volumes/$volume"
    cat <<END
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1-$volume}, spec: {storageClassName: local, capacity: {storage: 100Gi},
 accessModes: [ReadWriteOnce], local: {path: /var/lib/volumes/$volume},
 nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$1]}]}]}}}}
END
  done | kubectl create -f - >/dev/null
}

# A ReadWriteMany claim. All machines see $LAB, as they would a network file system.
create_shared_claim() {
  install -d -o 10001 -g 10001 "$LAB/shared"
  kubectl create -f - <<END
---
{apiVersion: v1, kind: List, items: [
  {apiVersion: v1, kind: PersistentVolume, metadata: {name: shared},
   spec: {storageClassName: shared, capacity: {storage: 100Gi}, accessModes: [ReadWriteMany], hostPath: {path: $LAB/shared}}},
  {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1, namespace: sale},
   spec: {storageClassName: shared, accessModes: [ReadWriteMany], resources: {requests: {storage: 100Gi}}}}]}
END
}

step_up() {
  start_control_plane
  start_cluster_services
  for worker in "${workers[@]}"; do start_worker "$worker"; done
  await 120 kubectl wait --for condition=Ready "${workers[@]/#/node/}"
  manual kubernetes-namespace
  manual kubernetes-certificate 2>/dev/null
}
