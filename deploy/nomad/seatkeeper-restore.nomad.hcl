# Restores a backup into the empty data directory of node n0 (docs/operators/nomad.md). It fails if that is not empty.
# The variable nomad/jobs/seatkeeper-restore may have sealing_keys (your saved copy), and identity (the age private key of an encrypted backup).

variable "image" {
  type    = string
  default = "seatkeeper:0.1.0"
}

# The nodes' peer addresses, n0 first.
variable "seeds" {
  type    = list(string)
  default = ["10.0.0.1:7101", "10.0.0.2:7101", "10.0.0.3:7101"]
}

variable "backup_volume" {
  type = string
}

# continuous, latest (the newest full backup), or a full backup's name.
variable "from" {
  type = string
}

# With continuous: the point in time, such as 2026-12-18T20:15:30Z. The default is the latest.
variable "until" {
  type    = string
  default = ""
}

# Restores in spite of the losses that a failed run has named.
variable "accept_loss" {
  type    = bool
  default = false
}

# Has no effect: the cluster is always read-only until `seatkeeper admin promote`.
variable "quarantine" {
  type    = bool
  default = true
}

# Where the job may run. With cells, only the cell's own datacenters.
variable "datacenters" {
  type    = list(string)
  default = ["*"]
}

job "seatkeeper-restore" {
  datacenters = var.datacenters
  type        = "batch"

  group "restore" {
    restart {
      attempts = 0
      mode     = "fail"
    }

    reschedule {
      attempts  = 0
      unlimited = false
    }

    volume "data" {
      type   = "host"
      source = "seatkeeper[0]"
    }

    volume "backup" {
      type   = "host"
      source = var.backup_volume
    }

    task "restore" {
      driver = "docker"
      user   = "10001:10001"

      config {
        image           = var.image
        network_mode    = "host"
        readonly_rootfs = true
        cap_drop        = ["all"]
        security_opt    = ["no-new-privileges"]
        entrypoint      = ["sh", "-e", "/local/restore.sh"]

        healthchecks {
          disable = true
        }

        mount {
          type   = "tmpfs"
          target = "/tmp"
        }
      }

      template {
        destination = "local/restore.sh"
        data        = <<EOT
case $FROM in
  continuous) from=/mnt/backup/continuous ;;
  latest) from=$(dirname "$(ls /mnt/backup/full/20*/manifest | tail -n 1)") ;;
  *) from=/mnt/backup/full/$FROM ;;
esac
[ ! -s /secrets/identity ] || set -- "$@" --identity /secrets/identity
[ ! -s /secrets/sealing.keys ] || set -- "$@" --sealing-keys /secrets/sealing.keys
exec seatkeeper admin restore --config /local/seatkeeper.yaml --from "$from" "$@" $${UNTIL:+--until "$UNTIL"} $ACCEPT_LOSS
EOT
      }

      template {
        destination = "secrets/identity"
        perms       = "400"
        uid         = 10001
        gid         = 10001
        data        = <<EOT
{{- if nomadVarExists "nomad/jobs/seatkeeper-restore" }}{{ with nomadVar "nomad/jobs/seatkeeper-restore" }}
{{- range .Tuples }}{{ if eq .K "identity" }}{{ .V }}{{ end }}{{ end }}
{{- end }}{{ end -}}
EOT
      }

      template {
        destination = "secrets/sealing.keys"
        perms       = "400"
        uid         = 10001
        gid         = 10001
        data        = <<EOT
{{- if nomadVarExists "nomad/jobs/seatkeeper-restore" }}{{ with nomadVar "nomad/jobs/seatkeeper-restore" }}
{{- range .Tuples }}{{ if eq .K "sealing_keys" }}{{ .V }}{{ end }}{{ end }}
{{- end }}{{ end -}}
EOT
      }

      env {
        FROM        = var.from
        UNTIL       = var.until
        ACCEPT_LOSS = var.accept_loss ? "--accept-loss" : ""
      }

      volume_mount {
        volume      = "data"
        destination = "/var/lib/seatkeeper"
      }

      volume_mount {
        volume      = "backup"
        destination = "/mnt/backup"
        read_only   = true
      }

      # A restore opens no connections, so it needs no certificates.
      template {
        destination = "local/seatkeeper.yaml"
        data        = <<EOT
data: /var/lib/seatkeeper/data
node:
  name: n0
cluster:
  address: ${var.seeds[0]}
  seeds: ${jsonencode(var.seeds)}
  plain-text: true
EOT
      }

      resources {
        cpu    = 2000
        memory = 4096
      }
    }
  }
}
