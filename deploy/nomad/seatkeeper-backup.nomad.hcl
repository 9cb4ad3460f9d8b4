# A daily full backup of the cluster, into the folder `full` of a host volume (docs/operators/nomad.md).

variable "image" {
  type    = string
  default = "seatkeeper:0.1.0"
}

# The nodes' peer addresses.
variable "seeds" {
  type    = list(string)
  default = ["10.0.0.1:7101", "10.0.0.2:7101", "10.0.0.3:7101"]
}

variable "backup_volume" {
  type = string
}

# In UTC.
variable "backup_schedule" {
  type    = string
  default = "15 4 * * *"
}

# Older backups are deleted once a new one is complete.
variable "backup_keep_days" {
  type    = number
  default = 14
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

job "seatkeeper-backup" {
  datacenters = var.datacenters
  type        = "batch"

  periodic {
    crons            = [var.backup_schedule]
    prohibit_overlap = true
  }

  group "backup" {
    # A backup is rejected while events move between shards.
    restart {
      attempts = 4
      interval = "12h"
      delay    = "10m"
      mode     = "fail"
    }

    volume "backup" {
      type   = "host"
      source = var.backup_volume
    }

    task "backup" {
      driver = "docker"
      user   = "10001:10001"

      config {
        image           = var.image
        network_mode    = "host"
        readonly_rootfs = true
        cap_drop        = ["all"]
        security_opt    = ["no-new-privileges"]
        entrypoint      = ["sh", "-e", "/local/backup.sh"]

        healthchecks {
          disable = true
        }

        mount {
          type   = "tmpfs"
          target = "/tmp"
        }
      }

      template {
        destination = "local/backup.sh"
        data        = <<EOT
seatkeeper admin backup --config /local/seatkeeper.yaml --to "/mnt/backup/full/$(date -u +%Y-%m-%dT%H-%M-%S)"
find /mnt/backup/full -mindepth 1 -maxdepth 1 -name '20*' -mtime +${var.backup_keep_days} -exec rm -rf {} +
EOT
      }

      # Libraries unpack native code, which Docker's tmpfs does not allow to run.
      env {
        JDK_JAVA_OPTIONS = "-Djava.io.tmpdir=/local"
      }

      volume_mount {
        volume      = "backup"
        destination = "/mnt/backup"
      }

      template {
        destination = "local/seatkeeper.yaml"
        data        = <<EOT
node:
  name: n0
  ${var.cell == "" ? "" : "cell: '${var.cell}'"}
cluster:
  address: ${var.seeds[0]}
  seeds: ${jsonencode(var.seeds)}
  tls:
    certificate: /secrets/node.pem
    key: /secrets/node.key
    authorities: /secrets/ca.pem
EOT
      }

      template {
        destination = "secrets/node.pem"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper-backup\" }}{{ .certificate }}{{ end }}"
      }

      template {
        destination = "secrets/node.key"
        perms       = "400"
        uid         = 10001
        gid         = 10001
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper-backup\" }}{{ .key }}{{ end }}"
      }

      template {
        destination = "secrets/ca.pem"
        data        = "{{ with nomadVar \"nomad/jobs/seatkeeper-backup\" }}{{ .authorities }}{{ end }}"
      }

      resources {
        cpu    = 500
        memory = 1024
      }
    }
  }
}
