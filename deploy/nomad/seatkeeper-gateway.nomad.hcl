# Stateless gateways in front of the nodes (docs/operators/nomad.md). Run it with -preserve-counts, which keeps their number.

variable "image" {
  type    = string
  default = "seatkeeper:0.1.0"
}

# The gateway ports of every node: cluster.gateway-port in the nodes' configuration.
variable "nodes" {
  type    = list(string)
  default = ["10.0.0.1:7201", "10.0.0.2:7201", "10.0.0.3:7201"]
}

# The load balancers in front, by address or network. Without them all buyers are one address to the rate limits.
variable "trusted_proxies" {
  type = list(string)
}

# Where /metrics listens, which needs no key. Use 0.0.0.0 once a firewall admits only Prometheus to the port `metrics`.
variable "metrics_host" {
  type    = string
  default = "127.0.0.1"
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

job "seatkeeper-gateway" {
  datacenters = var.datacenters
  type        = "service"
  priority    = 70

  group "gateway" {
    count = 3

    # For the autoscaler, where there is one. Let its policy look at seatkeeper_watchers, too: people who watch live maps take
    # memory, not processors. 1024 MB is enough for 19,000 of them.
    scaling {
      enabled = true
      min     = 2
      max     = 20
    }

    spread {
      attribute = "${node.unique.id}"
    }

    # One of the new version first; all others once it is ready, and none of them where it is not.
    update {
      max_parallel      = 1
      canary            = 1
      auto_promote      = true
      auto_revert       = true
      health_check      = "checks"
      min_healthy_time  = "15s"
      healthy_deadline  = "3m"
      progress_deadline = "10m"
    }

    # Gateways go on while Nomad's servers do not hear of their machines; others are started meanwhile, and stopped again.
    disconnect {
      lost_after = "24h"
      replace    = true
      reconcile  = "keep_original"
    }

    restart {
      attempts = 3
      interval = "5m"
      delay    = "5s"
      mode     = "fail"
    }

    network {
      mode = "host"
      port "http" {}
      port "metrics" {}
    }

    shutdown_delay = "3s"

    service {
      name     = "seatkeeper-gateway"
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

      check {
        name     = "live"
        type     = "http"
        path     = "/health/live"
        interval = "15s"
        timeout  = "15s"

        # Three minutes without a response: restarting a gateway that is merely busy overloads the others.
        check_restart {
          limit = 12
          grace = "2m"
        }
      }
    }

    service {
      name     = "seatkeeper-gateway-metrics"
      port     = "metrics"
      provider = "nomad"
    }

    task "gateway" {
      driver = "docker"
      user   = "10001:10001"

      # http.drain-millis, and 30 seconds to answer what was begun.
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

        # Not a setting, which older images would reject.
        SEATKEEPER_METRICS_ADDRESS = "${var.metrics_host}:${NOMAD_PORT_metrics}"
      }

      template {
        destination = "local/seatkeeper.yaml"
        change_mode = "noop"
        data        = <<EOT
host: 0.0.0.0
port: {{ env "NOMAD_PORT_http" }}
node:
  roles: [gateway]
gateway:
  nodes: ${jsonencode(var.nodes)}
  tls:
    certificate: /secrets/node.pem
    key: /secrets/node.key
    authorities: /secrets/ca.pem
http:
  drain-millis: 5000
  trusted-proxies: ${jsonencode(var.trusted_proxies)}
EOT
      }

      template {
        destination = "secrets/node.pem"
        change_mode = "noop"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper-gateway\" }}{{ .certificate }}{{ end }}"
      }

      template {
        destination = "secrets/node.key"
        change_mode = "noop"
        perms       = "400"
        uid         = 10001
        gid         = 10001
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper-gateway\" }}{{ .key }}{{ end }}"
      }

      template {
        destination = "secrets/ca.pem"
        change_mode = "noop"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper-gateway\" }}{{ .authorities }}{{ end }}"
      }

      resources {
        cpu    = 1000
        memory = 1024
      }
    }
  }
}
