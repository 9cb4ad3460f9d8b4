# The node's settings (docs/operators/configuration.md). It starts in test mode: go live in the box office.
data: /var/lib/seatkeeper/data
keys-file: /var/lib/seatkeeper/keys
host: 0.0.0.0
backup:
  folder: /mnt/backup/continuous
