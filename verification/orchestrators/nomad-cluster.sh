# shellcheck shell=bash disable=SC2154 # suite.sh sets the variables
# A Nomad cluster: a server on the hub, and clients with Docker on m1 to m3. m4 is the spare.

nomad() { on hub nomad "$@"; }

# start_agent MACHINE ADDRESS: with $LAB/MACHINE/nomad/*.hcl. By default, Nomad would contact Consul and its maker.
start_agent() {
  cat >"$1/nomad/agent.hcl" <<END
data_dir             = "/var/lib/nomad"
bind_addr            = "$2"
disable_update_check = true
consul {
  auto_advertise   = false
  server_auto_join = false
  client_auto_join = false
}
END
  machine start "$1" nomad nomad agent -config "$LAB/$1/nomad"
}

# start_client MACHINE INDEX: with an empty host volume seatkeeper[INDEX].
start_client() {
  unpacked_images "$1" docker
  machine boot "$1"
  start_docker "$1" --bridge none
  install -d -o 10001 -g 10001 "$1/lib/seatkeeper"
  mkdir "$1/nomad"
  manual_text nomad-client "s/\[0\]/[$2]/" >"$1/nomad/volume.hcl"
  manual_text nomad-backup-volume "s,/mnt/backup/seatkeeper,$LAB/shared," >"$1/nomad/backups.hcl"
  # No cloud metadata services. Images cannot be pulled again, so they are kept.
  cat >"$1/nomad/client.hcl" <<END
client {
  enabled           = true
  servers           = ["10.0.0.100"]
  network_interface = "eth0"
  cpu_total_compute = 12000
  options = {
    "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean,consul,vault"
    "driver.allowlist"     = "docker"
  }
}
plugin "docker" {
  config {
    gc { image = false }
  }
}
END
  start_agent "$1" "10.0.0.${1#m}"
}

client_id() { nomad node status -json | jq -r --arg name "$1" '.[] | select(.Name == $name and .Status == "ready") | .ID'; }

step_up() {
  machine boot hub
  mkdir hub/nomad
  printf 'server {\n  enabled = true\n  bootstrap_expect = 1\n}\n' >hub/nomad/server.hcl
  start_agent hub 10.0.0.100
  # All machines see $LAB, as they would a network file system.
  install -d -o 10001 -g 10001 shared/{continuous,full}
  for number in 1 2 3; do start_client "m$number" $((number - 1)); done
  await 60 prints 3 eval 'nomad node status | grep -c " ready"'
  certificate node IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3,IP:10.0.0.4
  manual nomad-certificate
}
