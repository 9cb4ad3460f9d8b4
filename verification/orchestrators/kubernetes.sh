# shellcheck shell=bash disable=SC2154,SC2034 # suite.sh sets and reads the variables
# The scenarios on Kubernetes.

steps=(up bootstrap)
$gateways || steps+=(pause-update rollback no-second-cluster)
steps+=(uninstall upgrade broken-version drain lost-machine backup restore restore-full)
if $gateways; then steps+=(autoscale); else steps+=(enable-gateways); fi

k() { kubectl -n sale "$@"; }
field() { k get "$1" -o "jsonpath={$2}"; }
machine_of() { field "pod/$1" .spec.nodeName; }
pod_ids() { k get pods -l app.kubernetes.io/component=node -o 'jsonpath={.items[*].metadata.uid}'; }
leader() {
  for pod in sk-{0,1,2}; do
    ! leads "$(field "pod/$pod" .status.podIP)" || { echo "$pod"; return; }
  done
  fail "no node leads"
}
runs_image() { prints "seatkeeper:$1" sort -u <<<"$(k get pods -l 'app.kubernetes.io/component in (node,gateway)' -o json |
  jq -r '.items[] | select(.metadata.deletionTimestamp | not) | .spec.containers[0].image')"; }
members() { k exec sk-0 -c node -- seatkeeper admin members --config /etc/seatkeeper/seatkeeper.yaml; }

# set_values JQ-FILTER: changes the values that go on top of the manual's my.yaml.
set_values() { jq "$1" lab.json >lab.new && mv lab.new lab.json; }

# Runs one of the manual's blocks with these values too.
helm_manual() { manual "$1" "s/-f my.yaml/& -f lab.json/; ${2:-}"; }

# install_release IMAGE-TAG CHART
install_release() {
  manual_text kubernetes-values 's,registry.example/,,' >my.yaml
  ! $gateways || manual_text kubernetes-gateway-values >>my.yaml
  # Requests that fit on this host, and as many gateways as the autoscaler starts with.
  jq -n --arg tag "$1" '{image: {tag: $tag, pullPolicy: "Never"},
    nodes: {resources: {requests: {cpu: "500m", memory: "1Gi"}, limits: {memory: "1Gi"}}},
    gateways: {maxReplicas: 2, resources: {requests: {cpu: "250m"}}}}' >lab.json
  helm_manual kubernetes-install "s,deploy/helm/seatkeeper,$2,"
  ! $gateways || k rollout status deployment/sk-gateway
  start_buyers "$(field service/sk .spec.clusterIP):80"
}

step_bootstrap() {
  install_release current deploy/helm/seatkeeper
  begin
  expect has_three_voters
  manual kubernetes-configmaps
  finish bootstrap planned
}

# Helm must go on working after the manual's patches.
step_pause_update() {
  begin
  local before
  before=$(pod_ids)
  manual kubernetes-pause
  set_values '.image.tag = "next"'
  expect says PAUSED helm_manual kubernetes-upgrade
  expect prints "$before" pod_ids
  manual kubernetes-resume
  k rollout status statefulset/sk
  expect runs_image next
  set_values '.nodes.updatePartition = 2'
  helm_manual kubernetes-upgrade
  set_values 'del(.nodes.updatePartition)'
  finish pause-update planned
}

step_rollback() {
  begin
  manual kubernetes-rollback 's/rollback sk/& 1/'
  expect runs_image current
  finish rollback planned
}

# Back on revision 1, sk-0 loses its volume while the other nodes are frozen. Nothing may restart those either.
step_no_second_cluster() {
  begin
  expect says --founder field pod/sk-0 '.spec.initContainers[0].args'
  local others=("$(machine_of sk-1)" "$(machine_of sk-2)")
  k delete pvc data-sk-0 --wait=false
  k delete pod sk-0
  signal_nodes STOP "${others[@]}"
  # The second reminder comes after the 15 s for which a founder waits without --require-empty-seeds.
  await 120 says 'Not bootstrapping.*Not bootstrapping' eval 'k logs sk-0 -c enter | tr -d "\n"'
  await 60 says 'Not bootstrapping.*Not bootstrapping.*Not bootstrapping' eval 'k logs sk-0 -c enter | tr -d "\n"'
  signal_nodes CONT "${others[@]}"
  await 180 k wait --for condition=Ready pod/sk-{0,1,2}
  expect says 'Joined cluster' k logs sk-0 -c enter
  for pod in sk-1 sk-2; do expect prints 0 field "pod/$pod" '.status.containerStatuses[0].restartCount'; done
  finish no-second-cluster outage
}

step_uninstall() {
  stop_buyers
  on hub helm uninstall sk -n sale
  k delete pods,pvc --all --grace-period 1
}

# From the previous release's chart and image.
step_upgrade() {
  install_release previous "$TOOLS/previous/deploy/helm/seatkeeper"
  begin
  set_values '.image.tag = "current"'
  helm_manual kubernetes-upgrade
  expect runs_image current
  finish upgrade planned
}

step_broken_version() {
  begin
  set_values '.image.tag = "broken"'
  expect says 'has been rolled back' helm_manual kubernetes-upgrade s/20m/100s/
  set_values '.image.tag = "current"'
  expect prints deployed eval 'on hub helm status sk -n sale -o json | jq -r .info.status'
  expect prints 3 field statefulset/sk .status.readyReplicas
  expect runs_image current
  finish broken-version planned
}

step_drain() {
  begin
  local first second
  first=$(machine_of "$(leader)")
  second=$(k get pods -l app.kubernetes.io/component=node -o json | jq -r --arg first "$first" '[.items[].spec.nodeName] - [$first] | .[0]')
  manual kubernetes-drain "s/MACHINE/$first/"
  expect says 'disruption budget' manual kubernetes-drain "s/MACHINE/$second --timeout 3s/"
  expect says '2 of 3 nodes are ready' helm_manual kubernetes-upgrade
  manual kubernetes-uncordon "s/MACHINE/$first $second/"
  finish drain planned
}

step_lost_machine() {
  begin
  local pod lost
  pod=$(leader)
  lost=$(machine_of "$pod")
  machine crash "$lost"
  # The sale must recover before anybody acts.
  buyers resumed
  manual kubernetes-replace "s/MACHINE/$lost/; s/sk-2/$pod/g"
  await 180 k wait --for condition=Ready "pod/$pod"
  expect has_three_voters
  finish lost-machine crash
}

step_backup() {
  begin
  create_shared_claim continuous
  set_values '.backup = {enabled: true} | .nodes.backup = {existingClaim: "continuous"}'
  helm_manual kubernetes-upgrade
  buyers mark
  manual kubernetes-backup
  finish backup planned
}

step_restore() {
  begin
  manual kubernetes-stop
  helm_manual kubernetes-restore
  helm_manual kubernetes-start
  manual kubernetes-promote
  finish restore outage
}

step_restore_full() {
  begin
  manual kubernetes-stop
  buyers forget-since-mark
  helm_manual kubernetes-restore 's/=continuous/=latest/'
  helm_manual kubernetes-start
  manual kubernetes-promote
  finish restore-full outage
}

step_enable_gateways() {
  begin
  local before component='.spec.selector.app\.kubernetes\.io/component'
  before=$(pod_ids)
  manual_text kubernetes-gateway-values >>my.yaml
  helm_manual kubernetes-upgrade
  expect prints '' field service/sk "$component"
  helm_manual kubernetes-upgrade
  expect prints gateway field service/sk "$component"
  expect prints "$before" pod_ids
  finish enable-gateways planned
}

step_autoscale() {
  begin
  set_values '.gateways += {maxReplicas: 3, scaleDownDelaySeconds: 15}'
  helm_manual kubernetes-upgrade
  await 120 prints 2 field deployment/sk-gateway .status.readyReplicas
  # The CPU time of a booking depends on the host, so the load rises until the autoscaler reacts.
  local rate
  for rate in 100 200 400; do
    buyers "rate/$rate"
    if (await 45 prints 3 field deployment/sk-gateway .spec.replicas) 2>/dev/null; then break; fi
  done
  echo "Load: $rate seats a second."
  await 60 prints 3 field deployment/sk-gateway .status.readyReplicas
  k get hpa
  buyers rate
  await 300 prints 2 field deployment/sk-gateway .status.replicas
  finish autoscale planned
}
