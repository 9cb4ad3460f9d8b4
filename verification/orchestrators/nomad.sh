# shellcheck shell=bash disable=SC2154,SC2034 # suite.sh sets and reads the variables
# The scenarios on Nomad.

steps=(up bootstrap)
$gateways || steps+=(no-second-cluster pause-update)
steps+=(uninstall upgrade broken-version drain lost-machine backup restore restore-full)
$gateways || steps+=(enable-gateways)

# running JOB JQ-FILTER: applied to the array of the job's running allocations.
running() { nomad job allocs -json "$1" | jq -r "map(select(.ClientStatus == \"running\")) | $2"; }
node_machines() { running seatkeeper '.[].NodeName'; }
node_ids() { running seatkeeper 'map(.ID) | sort | .[]'; }
members() { nomad alloc exec -i=false -task node -job seatkeeper seatkeeper admin members --config /etc/seatkeeper/seatkeeper.yaml; }
gateway_count() { nomad job inspect -t '{{(index .TaskGroups 0).Count}}' seatkeeper-gateway; }
deployed() { prints successful nomad job deployments -latest -t '{{.Status}}' "$1"; }

leader() {
  for name in $(node_machines); do
    ! leads "10.0.0.${name#m}" || { echo "$name"; return; }
  done
  fail "no node leads"
}

all_ready() {
  local ready=0
  for name in $(node_machines); do
    ! on hub curl -fsm 5 -o /dev/null "http://10.0.0.${name#m}:8080/health/ready" || ready=$((ready + 1))
  done
  ((ready == 3))
}

runs_image() {
  for name in $(node_machines); do
    prints "seatkeeper:$1" eval "on $name docker ps --format '{{.Image}}' | sort -u" || return
  done
}

set_variable() { echo "export NOMAD_VAR_$1=$2" >>seatkeeper.env; }

run_gateways() { ! $gateways || manual nomad-gateways "${1:-}"; }

# install_jobs IMAGE-TAG JOBS-FOLDER
install_jobs() {
  manual_text nomad-variables >seatkeeper.env
  set_variable image "seatkeeper:$1"
  set_variable open_files "$(ulimit -Hn)"
  manual nomad-install "s,deploy/nomad,$2,"
  run_gateways "s,deploy/nomad,$2,"
  start_buyers "nomad:seatkeeper$(! $gateways || echo -gateway)"
}

step_bootstrap() {
  install_jobs current deploy/nomad
  begin
  expect test -s m1/lib/seatkeeper/keys
  expect has_three_voters
  if $gateways; then
    manual nomad-scale
    await 120 deployed seatkeeper-gateway
    run_gateways
    expect prints 4 gateway_count
  fi
  finish bootstrap planned
}

# In the job's first version, n0 loses its volume while the other nodes are frozen. Nothing may restart those either.
step_no_second_cluster() {
  begin
  local id others
  id=$(client_id m1)
  others=$(running seatkeeper '.[] | select(.NodeName != "m1") | .ID')
  manual nomad-drain "s/ID/$id/"
  rm -r m1/lib/seatkeeper/data
  signal_nodes STOP m2 m3
  manual nomad-undrain "s/ID/$id/"
  enter_log() { cat m1/lib/nomad/alloc/*/alloc/logs/enter.stdout.0 | tr -d '\n'; }
  # The third reminder comes long after the 15 s for which a founder waits without --require-empty-seeds.
  local before
  before=$(enter_log | { grep -o 'Not bootstrapping' || true; } | wc -l)
  await 120 says "(Not bootstrapping.*){$((before + 3))}" enter_log
  signal_nodes CONT m2 m3
  await 120 all_ready
  expect says 'Joined cluster' enter_log
  for id in $others; do expect prints 0 nomad alloc status -t '{{(index .TaskStates "node").Restarts}}' "$id"; done
  finish no-second-cluster outage
}

# A node crashes just after the first one has been updated.
step_pause_update() {
  begin
  set_variable image seatkeeper:next
  manual nomad-upgrade >safe-run.log 2>&1 &
  local run=$! code=0
  updated() { running seatkeeper '.[] | select(.JobVersion > 0) | .NodeName'; }
  await 120 says . updated
  await 120 all_ready
  signal_nodes KILL "$(node_machines | grep -vx "$(updated)" | sed -n 1p)"
  wait "$run" || code=$?
  expect test "$code" = 4
  await 120 all_ready
  on hub bash -ec "$(grep -o 'nomad deployment resume .*' safe-run.log)"
  await 300 deployed seatkeeper
  expect runs_image next
  finish pause-update crash
}

stop_nodes() {
  manual nomad-stop
  await 120 prints 0 running seatkeeper length
  for name in "$@"; do on "$name" bash -ec "$(manual_text nomad-set-aside)"; done
}

step_uninstall() {
  stop_buyers
  ! $gateways || nomad job stop -purge -detach seatkeeper-gateway
  stop_nodes m1 m2 m3
  nomad job stop -purge -detach seatkeeper
}

# From the previous release's jobs and image.
step_upgrade() {
  install_jobs previous "$TOOLS/previous/deploy/nomad"
  begin
  set_variable image seatkeeper:current
  manual nomad-upgrade
  run_gateways
  await 60 runs_image current
  finish upgrade planned
}

step_broken_version() {
  begin
  set_variable image seatkeeper:broken
  expect says 'rolling back to job version' manual nomad-upgrade 's/safe-run/& -var ready_seconds=30/'
  set_variable image seatkeeper:current
  await 180 deployed seatkeeper
  expect all_ready
  expect runs_image current
  finish broken-version planned
}

step_drain() {
  begin
  local id
  id=$(client_id "$(leader)")
  manual nomad-drain "s/ID/$id/"
  expect says '2 of 3 nodes are ready' manual nomad-upgrade
  manual nomad-undrain "s/ID/$id/"
  await 120 all_ready
  finish drain planned
}

step_lost_machine() {
  begin
  local lost id
  lost=$(leader)
  id=$(client_id "$lost")
  machine crash "$lost"
  # Nomad has not noticed yet.
  expect says '2 of 3 nodes are ready' manual nomad-upgrade
  buyers resumed
  start_client m4 $((${lost#m} - 1))
  await 60 says . client_id m4
  manual nomad-replace "s/ID/$id/"
  await 180 all_ready
  sed -i "s/10.0.0.${lost#m}:/10.0.0.4:/" seatkeeper.env
  run_gateways
  expect has_three_voters
  finish lost-machine crash
}

step_backup() {
  begin
  set_variable backup_volume seatkeeper-backups
  manual nomad-upgrade
  buyers mark
  manual nomad-backup
  await 120 compgen -G 'shared/full/*/manifest'
  finish backup planned
}

# restore_from FROM: into a stopped cluster.
restore_from() {
  manual nomad-restore "s/=continuous/=$1/"
  await 120 prints complete nomad job allocs -t '{{range .}}{{.ClientStatus}}{{end}}' seatkeeper-restore
  manual nomad-start
  manual nomad-promote
}

step_restore() {
  begin
  mapfile -t machines < <(node_machines)
  stop_nodes "${machines[@]}"
  restore_from continuous
  finish restore outage
}

step_restore_full() {
  begin
  mapfile -t machines < <(node_machines)
  stop_nodes "${machines[@]}"
  buyers forget-since-mark
  restore_from latest
  finish restore-full outage
}

step_enable_gateways() {
  begin
  local before
  before=$(node_ids)
  manual nomad-gateways
  buyers target/nomad:seatkeeper-gateway
  expect prints "$before" node_ids
  finish enable-gateways planned
}
