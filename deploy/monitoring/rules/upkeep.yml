# Capacity and maintenance alerts. Each alert has a test in ../tests and a runbook in docs/OPERATIONS.md;
# docs/operators/monitoring.md says where its address comes from.
groups:
  - name: seatkeeper-upkeep
    rules:
      - alert: SeatkeeperDiskFilling
        expr: min by (cluster, cell, instance) (seatkeeper_data_free_bytes) < 2 * 1024 ^ 3
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has {{ $value | humanize1024 }}B of disk space left. It stops when the disk is full.'
          action: 'Free up space on the data file system, or enlarge it.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperdiskfilling'

      - alert: SeatkeeperDiskFilling
        # At the speed of the last half hour it is full within six hours; only where it is not nearly empty.
        expr: |
          min by (cluster, cell, instance) (predict_linear(seatkeeper_data_free_bytes[30m], 6 * 3600)) < 0
          and min by (cluster, cell, instance) (seatkeeper_data_free_bytes / seatkeeper_data_size_bytes) < 0.5
        for: 10m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'The disk of node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} is predicted to fill within six hours.'
          action: 'Check what is growing: the Raft log, audit logs or files of other programs.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperdiskfilling'

      - alert: SeatkeeperCertificateExpiring
        # The label `certificate` is the setting that names its file.
        expr: |
          (
            label_replace(min by (cluster, cell, instance) (seatkeeper_certificate_expiry_timestamp_seconds), "certificate", "cluster.tls", "", "")
            or label_replace(min by (cluster, cell, instance) (seatkeeper_https_certificate_expiry_timestamp_seconds), "certificate", "http.tls", "", "")
          ) - time() < 2 * 86400
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: '{{ if eq $labels.certificate "http.tls" }}The public HTTPS certificate{{ else }}The peer certificate{{ end }} expires in {{ $value | humanizeDuration }} on node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }}. Connections will then fail.'
          action: 'Replace the certificate file set in `{{ $labels.certificate }}`. The node reloads it automatically.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepercertificateexpiring'

      - alert: SeatkeeperCertificateExpiring
        expr: |
          (
            label_replace(min by (cluster, cell, instance) (seatkeeper_certificate_expiry_timestamp_seconds), "certificate", "cluster.tls", "", "")
            or label_replace(min by (cluster, cell, instance) (seatkeeper_https_certificate_expiry_timestamp_seconds), "certificate", "http.tls", "", "")
          ) - time() < 14 * 86400
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: '{{ if eq $labels.certificate "http.tls" }}The public HTTPS certificate{{ else }}The peer certificate{{ end }} expires in {{ $value | humanizeDuration }} on node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }}.'
          action: 'Renew the certificate file set in `{{ $labels.certificate }}`. The node reloads it automatically.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepercertificateexpiring'

      - alert: SeatkeeperQuarantined
        expr: max by (cluster, cell) (seatkeeper_quarantined) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: '{{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} was restored from a backup and is quarantined: it sells and sends nothing.'
          action: 'Review the restore, then run `seatkeeper admin promote --config FILE`.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperquarantined'

      - alert: SeatkeeperLaterSalesPending
        expr: max by (cluster, cell) (seatkeeper_later_sales_pending) > 0
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: 'Sales after the restore point of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} await a decision: their tickets do not work.'
          action: 'Run `seatkeeper admin reconcile --config FILE` to list them, then add --apply or --discard.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperlatersalespending'

      - alert: SeatkeeperBackupBehind
        # No node's continuous backup includes any of the last ten minutes.
        expr: time() - max by (cluster, cell) (seatkeeper_backup_copied_timestamp_seconds) > 600
        for: 1m
        labels:
          severity: ticket
        annotations:
          summary: 'Continuous backup of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has stalled for ten minutes.'
          action: 'Run `seatkeeper admin backup --config FILE` on a node to see the cause. Mount the backup disk or free up space on it.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperbackupbehind'

      - alert: SeatkeeperBackupTooOld
        # Also fires if no backup has ever completed.
        expr: time() - max by (cluster, cell) (seatkeeper_backup_timestamp_seconds) > 26 * 3600
        for: 1h
        labels:
          severity: ticket
        annotations:
          summary: 'No backup of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has completed in 26 hours.'
          action: 'Run `seatkeeper admin backup --config FILE --to DIR`, and check the backup timer.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperbackuptooold'

      - alert: SeatkeeperLimit
        expr: max by (cluster, cell, shard, limit) (seatkeeper_limit_used{limit!="heap_bytes"} / seatkeeper_limit_max) > 0.8
        labels:
          severity: ticket
        annotations:
          summary: 'Shard {{ $labels.shard }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} uses {{ $value | humanizePercentage }} of its limit {{ $labels.limit }}.'
          action: 'Free space as the table of limits describes.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperlimit'

      # New events and imports are refused from 85 %. The delay outlasts garbage that awaits its collection.
      - alert: SeatkeeperHeap
        expr: max by (cluster, cell, instance) (seatkeeper_limit_used{limit="heap_bytes"} / seatkeeper_limit_max) > 0.8
        for: 10m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} needs {{ $value | humanizePercentage }} of its heap.'
          action: 'Give the nodes more heap, or find out why past events are not archived.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperheap'

      # A rebuild takes seconds to minutes.
      - alert: SeatkeeperReadModel
        expr: min by (cluster, cell, instance) (seatkeeper_read_model_ready) == 0
        for: 10m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} cannot serve lists and searches. Sales are unaffected.'
          action: 'Search its log for "read model".'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperreadmodel'

      # A node asks the others for a copy every minute.
      - alert: SeatkeeperArchiveDamaged
        expr: sum by (cluster, cell, instance) (seatkeeper_archives_damaged) > 0
        for: 10m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} cannot repair {{ $value }} of its archive files. Sales are unaffected.'
          action: 'Restore the files named in its log from a backup.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperarchivedamaged'
