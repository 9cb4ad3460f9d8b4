# The nodes of a cluster (docs/operators/nomad.md). Run it with safe-run: `nomad job run` stops a node although another is down.
#
# One group, so that an update takes one node at a time: several groups would be updated at the same time. Allocation i is
# node n<i> and always runs where the client has the host volume seatkeeper[i], which is node n<i>'s disk. Clients need
# `max_kill_timeout = "90s"`. Servers need Nomad 2.0.6: older ones place no further node while one cannot be placed, so that a
# lost machine also keeps others down that stop meanwhile.

variable "image" {
  type    = string
  default = "seatkeeper:0.1.0"
}

# Where the nodes reach each other, n0 first.
variable "seeds" {
  type    = list(string)
  default = ["10.0.0.1:7101", "10.0.0.2:7101", "10.0.0.3:7101"]
}

# The node that bootstraps a cluster once all seeds confirm that they are empty: n0 at the first run.
variable "founder" {
  type    = string
  default = ""
}

# The initial number of shards and the mode (live or test). Add shards with 'seatkeeper admin shards --add'.
variable "shards" {
  type    = number
  default = 1
}

variable "mode" {
  type    = string
  default = "live"
}

# Load balancers that clients reach the nodes through, by address or network; gateways need not be named.
variable "trusted_proxies" {
  type    = list(string)
  default = []
}

# Where /metrics listens, which needs no key. Use 0.0.0.0 once a firewall admits only Prometheus to the port `metrics`.
variable "metrics_host" {
  type    = string
  default = "127.0.0.1"
}

variable "count" {
  type    = number
  default = 3
}

# A host volume on every client, on shared storage, with a folder `continuous` for the continuous backup. Empty for none.
variable "backup_volume" {
  type    = string
  default = ""
}

# How long an updated node may take to become ready before Nomad rolls back.
variable "ready_seconds" {
  type    = number
  default = 900
}

# Docker rejects more than the daemon's own limit, unless it may raise that.
variable "open_files" {
  type    = number
  default = 131072
}

# Where the job may run. With cells, only the cell's own datacenters.
variable "datacenters" {
  type    = list(string)
  default = ["*"]
}

# The nodes' cell. Empty in a cluster without cells.
variable "cell" {
  type    = string
  default = ""
}

# The nodes' region, which events choose as their home. It need not be Nomad's.
variable "region" {
  type    = string
  default = "local"
}

# Peer addresses of another cell, whose cluster this one joins. They need `cell`, and disable `founder`.
variable "remote_seeds" {
  type    = list(string)
  default = []
}

job "seatkeeper" {
  datacenters = var.datacenters
  type        = "service"
  priority    = 80

  group "node" {
    count = var.count

    constraint {
      operator = "distinct_hosts"
      value    = "true"
    }

    # The next node only when the last one is ready; a version that does not become ready is taken back. No canaries: a node
    # has one disk.
    update {
      max_parallel      = 1
      health_check      = "checks"
      min_healthy_time  = "15s"
      healthy_deadline  = "${var.ready_seconds}s"
      progress_deadline = "${var.ready_seconds + 300}s"
      auto_revert       = true
    }

    # A machine that is emptied.
    migrate {
      max_parallel     = 1
      health_check     = "checks"
      min_healthy_time = "15s"
      healthy_deadline = "${var.ready_seconds}s"
    }

    # A node that ends itself starts again where its disk is, for ever.
    restart {
      attempts = 10
      interval = "5m"
      delay    = "10s"
      mode     = "delay"
    }

    # Its disk is elsewhere than any other machine's: a lost machine is replaced by hand.
    reschedule {
      attempts  = 0
      unlimited = false
    }

    # A node goes on selling while Nomad's servers do not hear of its machine, and is kept when they do again: else Nomad would
    # start all nodes anew, at the same time, after its servers were cut off for a moment. No other machine has the disk, so
    # nothing is started instead. A year: for ever, until a person has Nomad forget the machine.
    disconnect {
      lost_after = "8760h"
      replace    = false
      reconcile  = "keep_original"
    }

    volume "data" {
      type      = "host"
      source    = "seatkeeper"
      per_alloc = true
      read_only = false
    }

    dynamic "volume" {
      for_each = compact([var.backup_volume])
      labels   = ["backup"]
      content {
        type   = "host"
        source = volume.value
      }
    }

    network {
      mode = "host"
      port "http" {
        static = 8080
      }
      port "peer" {
        static = 7101
      }
      port "gateway" {
        static = 7201
      }
      port "metrics" {
        static = 7301
      }
    }

    # It leaves the catalogue first, then it is told to stop.
    shutdown_delay = "3s"

    service {
      name     = "seatkeeper"
      port     = "http"
      provider = "nomad"

      check {
        name      = "ready"
        type      = "http"
        path      = "/health/ready"
        interval  = "2s"
        timeout   = "10s"
        on_update = "require_healthy"
      }

      # No check_restart: under load it would restart several voters at once. A node that is stuck exits by itself.
      check {
        name     = "live"
        type     = "http"
        path     = "/health/live"
        interval = "5s"
        timeout  = "10s"
      }
    }

    service {
      name     = "seatkeeper-metrics"
      port     = "metrics"
      provider = "nomad"
    }

    # An empty node joins the cluster. The founder bootstraps one only if all seeds confirm that they are empty too.
    task "enter" {
      driver = "docker"
      user   = "10001:10001"

      lifecycle {
        hook    = "prestart"
        sidecar = false
      }

      config {
        image           = var.image
        network_mode    = "host"
        readonly_rootfs = true
        cap_drop        = ["all"]
        security_opt    = ["no-new-privileges"]
        args            = ["admin", "enter", "--config", "/local/seatkeeper.yaml", "--founder", length(var.remote_seeds) == 0 ? var.founder : "", "--shards", "${var.shards}"]

        healthchecks {
          disable = true
        }

        mount {
          type   = "tmpfs"
          target = "/tmp"
        }
      }

      # Code is loaded from what the libraries unpack, which a tmpfs of Docker does not allow.
      env {
        JDK_JAVA_OPTIONS = "-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError -Djava.io.tmpdir=/local"

        # Not an argument, which older images would reject.
        SEATKEEPER_REQUIRE_EMPTY_SEEDS = "true"
      }

      volume_mount {
        volume      = "data"
        destination = "/var/lib/seatkeeper"
      }

      template {
        destination = "local/seatkeeper.yaml"
        change_mode = "noop"
        data        = <<EOT
data: /var/lib/seatkeeper/data
node:
  name: n{{ env "NOMAD_ALLOC_INDEX" }}
  region: '${var.region}'
  ${var.cell == "" ? "" : "cell: '${var.cell}'"}
cluster:
  address: {{ env "NOMAD_IP_peer" }}:{{ env "NOMAD_PORT_peer" }}
  seeds: ${jsonencode(var.cell == "" ? var.seeds : concat(var.seeds, var.remote_seeds))}
  tls:
    certificate: /secrets/node.pem
    key: /secrets/node.key
    authorities: /secrets/ca.pem
EOT
      }

      template {
        destination = "secrets/node.pem"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper\" }}{{ .certificate }}{{ end }}"
      }

      template {
        destination = "secrets/node.key"
        perms       = "400"
        uid         = 10001
        gid         = 10001
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper\" }}{{ .key }}{{ end }}"
      }

      template {
        destination = "secrets/ca.pem"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper\" }}{{ .authorities }}{{ end }}"
      }

      resources {
        cpu    = 500
        memory = 512
      }
    }

    task "node" {
      driver = "docker"
      user   = "10001:10001"

      # http.drain-millis, and 30 seconds to answer what was begun and to close the log.
      kill_signal  = "SIGTERM"
      kill_timeout = "60s"

      config {
        image           = var.image
        network_mode    = "host"
        readonly_rootfs = true
        cap_drop        = ["all"]
        security_opt    = ["no-new-privileges"]
        args            = ["serve", "--config", "/local/seatkeeper.yaml"]

        # The image's own: Nomad asks by itself (service).
        healthchecks {
          disable = true
        }

        ulimit {
          nofile = "${var.open_files}:${var.open_files}"
        }

        mount {
          type   = "tmpfs"
          target = "/tmp"
        }

        # Where the manual's commands expect it.
        mount {
          type     = "bind"
          source   = "local/seatkeeper.yaml"
          target   = "/etc/seatkeeper/seatkeeper.yaml"
          readonly = true
        }
      }

      # Code is loaded from what the libraries unpack, which a tmpfs of Docker does not allow.
      env {
        JDK_JAVA_OPTIONS = "-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError -Djava.io.tmpdir=/local"

        # Not settings, which older images would reject.
        SEATKEEPER_ZONE            = "${node.datacenter}"
        SEATKEEPER_METRICS_ADDRESS = "${var.metrics_host}:${NOMAD_PORT_metrics}"
      }

      volume_mount {
        volume      = "data"
        destination = "/var/lib/seatkeeper"
      }

      dynamic "volume_mount" {
        for_each = compact([var.backup_volume])
        content {
          volume      = "backup"
          destination = "/mnt/backup"
        }
      }

      template {
        destination = "local/seatkeeper.yaml"
        change_mode = "noop"
        data        = <<EOT
data: /var/lib/seatkeeper/data
host: 0.0.0.0
port: {{ env "NOMAD_PORT_http" }}
keys-file: /var/lib/seatkeeper/keys
workspace:
  mode: ${var.mode}
node:
  name: n{{ env "NOMAD_ALLOC_INDEX" }}
  region: '${var.region}'
  ${var.cell == "" ? "" : "cell: '${var.cell}'"}
cluster:
  address: {{ env "NOMAD_IP_peer" }}:{{ env "NOMAD_PORT_peer" }}
  gateway-port: {{ env "NOMAD_PORT_gateway" }}
  seeds: ${jsonencode(var.cell == "" ? var.seeds : concat(var.seeds, var.remote_seeds))}
  tls:
    certificate: /secrets/node.pem
    key: /secrets/node.key
    authorities: /secrets/ca.pem
http:
  drain-millis: 5000
  trusted-proxies: ${jsonencode(var.trusted_proxies)}
${var.backup_volume == "" ? "" : "backup: {folder: /mnt/backup/continuous}"}
EOT
      }

      template {
        destination = "secrets/node.pem"
        change_mode = "noop"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper\" }}{{ .certificate }}{{ end }}"
      }

      template {
        destination = "secrets/node.key"
        change_mode = "noop"
        perms       = "400"
        uid         = 10001
        gid         = 10001
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper\" }}{{ .key }}{{ end }}"
      }

      template {
        destination = "secrets/ca.pem"
        change_mode = "noop"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper\" }}{{ .authorities }}{{ end }}"
      }

      resources {
        cpu    = 4000
        memory = 4096
      }
    }
  }
}
