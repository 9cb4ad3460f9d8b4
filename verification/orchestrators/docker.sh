# shellcheck shell=bash disable=SC2154,SC2034 # suite.sh sets and reads the variables
# One node with Debian's Docker: the manual's `docker run`, and the Compose file.

steps=(up run missing-library compose compose-upgrade compose-restore)

docker() { on hub docker "$@"; }
compose() { docker compose -f deploy/compose/compose.yaml "$@"; }
is_ready() { on hub curl -fsm 5 http://127.0.0.1:8080/health/ready; }

# Grafana is left out: neither Debian nor conda-forge builds it.
import_prometheus() {
  # shellcheck disable=SC2046 # one word for each library
  tar -C / -chf prometheus.tar /usr/bin/prometheus $(ldd /usr/bin/prometheus | grep -o '/[^ ]*') 2>/dev/null
  docker import -c 'ENTRYPOINT ["/usr/bin/prometheus"]' prometheus.tar prometheus:debian
}

step_up() {
  unpacked_images hub docker
  machine boot hub
  start_docker hub
  mkdir -p .docker/cli-plugins
  ln -s "$TOOLS/conda/bin/docker-compose" .docker/cli-plugins/
  # A copy, because the manual has the operator write .env there.
  rm deploy
  cp -r "$repository"/{deploy,docs} .
  printf 'SEATKEEPER_IMAGE=seatkeeper:current\nPROMETHEUS_IMAGE=prometheus:debian\n' >deploy/compose/.env
}

step_run() {
  printf 'data: /var/lib/seatkeeper/data\nkeys-file: /var/lib/seatkeeper/keys\nhost: 0.0.0.0\n' >seatkeeper.yaml
  manual docker-run s/VERSION/current/
  await 60 is_ready
  docker exec seatkeeper cat /var/lib/seatkeeper/keys >keys
  start_buyers 127.0.0.1:8080
  begin
  finish run planned
  stop_buyers
  docker rm --force seatkeeper
}

step_missing_library() {
  printf 'FROM seatkeeper:current\nUSER 0\nRUN rm /usr/lib/*/libgcc_s.so.1\n' | docker build --quiet --network none --tag seatkeeper:no-libgcc -
  certificate n1 IP:127.0.0.1
  echo '{data: /var/lib/seatkeeper/data, node: {name: n1}, cluster: {address: "127.0.0.1:7101", seeds: ["127.0.0.1:7101"],
    tls: {certificate: /lab/n1.pem, key: /lab/n1.key, authorities: /lab/ca.pem}}}' >tls.yaml
  local options=(--rm --network none -v "$LAB:/lab:ro" -v tls-node:/var/lib/seatkeeper)
  chown 10001 n1.key
  docker run "${options[@]}" seatkeeper:current admin init --config /lab/tls.yaml
  for command in serve 'serve --check' 'admin members'; do
    # shellcheck disable=SC2086 # one or two words
    on hub timeout 20 docker run "${options[@]}" seatkeeper:no-libgcc $command --config /lab/tls.yaml &>output && code=0 || code=$?
    expect test "$code" = 2 -o "$code" = 3
    expect grep 'needs the system library libgcc_s.so.1' output
    expect test "$(wc -l <output)" -le 5
  done
}

step_compose() {
  manual compose-up
  start_buyers 127.0.0.1:8080
  begin
  await 60 compose exec -T backup sh -c 'ls /mnt/backup/full/*/manifest'
  import_prometheus
  manual compose-monitoring 's/ --wait$/& prometheus/'
  await 60 says '"health":"up"' on hub curl -s http://127.0.0.1:9090/api/v1/targets
  expect says SeatkeeperNodeDown on hub curl -s http://127.0.0.1:9090/api/v1/rules
  finish compose planned
}

step_compose_upgrade() {
  begin
  sed -i s/:current/:next/ deploy/compose/.env
  manual compose-up
  finish compose-upgrade outage
}

step_compose_restore() {
  begin
  manual compose-restore
  manual compose-promote
  finish compose-restore outage
}
