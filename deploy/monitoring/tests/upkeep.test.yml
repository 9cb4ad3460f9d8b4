# promtool test rules deploy/monitoring/tests/upkeep.test.yml
# Each alert of ../rules/upkeep.yml: before, while it fires, after. `5x3` is four samples of 5.
rule_files: [../rules/upkeep.yml]
evaluation_interval: 5m

tests:
  # Less than 2 GiB are left, then room is made.
  - interval: 5m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_data_free_bytes{cluster="main", instance="n1"}'
        values: '3221225472x4 1073741824x4 53687091200x4'
      - series: 'seatkeeper_data_free_bytes{cluster="main", instance="n2"}'
        values: '3221225472x12'
    alert_rule_test:
      - {eval_time: 20m, alertname: SeatkeeperDiskFilling, exp_alerts: []}
      - eval_time: 25m
        alertname: SeatkeeperDiskFilling
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: page}
            exp_annotations:
              summary: 'Node n1 of main has 1GiB of disk space left. It stops when the disk is full.'
              action: 'Free up space on the data file system, or enlarge it.'
              runbook_url: 'https://wiki.example/operations#seatkeeperdiskfilling'
      - {eval_time: 50m, alertname: SeatkeeperDiskFilling, exp_alerts: []}

  # A disk of 100 GB that fills at 10 GB an hour, and stops filling. One that fills as fast and is nearly empty is left alone.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_data_free_bytes{cluster="main", instance="n1"}'
        values: '40000000000x30 40000000000-166666666x60 30000000000x60'
      - series: 'seatkeeper_data_size_bytes{cluster="main", instance="n1"}'
        values: '100000000000x150'
      - series: 'seatkeeper_data_free_bytes{cluster="main", instance="n2"}'
        values: '60000000000x30 60000000000-166666666x60 50000000001x60'
      - series: 'seatkeeper_data_size_bytes{cluster="main", instance="n2"}'
        values: '100000000000x150'
    alert_rule_test:
      - {eval_time: 30m, alertname: SeatkeeperDiskFilling, exp_alerts: []}
      - eval_time: 85m
        alertname: SeatkeeperDiskFilling
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: ticket}
            exp_annotations:
              summary: 'The disk of node n1 of main is predicted to fill within six hours.'
              action: 'Check what is growing: the Raft log, audit logs or files of other programs.'
              runbook_url: 'https://wiki.example/operations#seatkeeperdiskfilling'
      - {eval_time: 140m, alertname: SeatkeeperDiskFilling, exp_alerts: []}

  # A certificate with 47 hours left, and its successor: the ticket is older than the page.
  - interval: 30m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_certificate_expiry_timestamp_seconds{cluster="main", instance="n1"}'
        values: '174600x4 9000000x4'
    alert_rule_test:
      - eval_time: 0m
        alertname: SeatkeeperCertificateExpiring
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, certificate: cluster.tls, severity: ticket}
            exp_annotations:
              summary: 'The peer certificate expires in 2d 0h 30m 0s on node n1 of main.'
              action: 'Renew the certificate file set in `cluster.tls`. The node reloads it automatically.'
              runbook_url: 'https://wiki.example/operations#seatkeepercertificateexpiring'
      - eval_time: 90m
        alertname: SeatkeeperCertificateExpiring
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, certificate: cluster.tls, severity: page}
            exp_annotations:
              summary: 'The peer certificate expires in 1d 23h 0m 0s on node n1 of main. Connections will then fail.'
              action: 'Replace the certificate file set in `cluster.tls`. The node reloads it automatically.'
              runbook_url: 'https://wiki.example/operations#seatkeepercertificateexpiring'
          - exp_labels: {cluster: main, instance: n1, node: n1, certificate: cluster.tls, severity: ticket}
            exp_annotations:
              summary: 'The peer certificate expires in 1d 23h 0m 0s on node n1 of main.'
              action: 'Renew the certificate file set in `cluster.tls`. The node reloads it automatically.'
              runbook_url: 'https://wiki.example/operations#seatkeepercertificateexpiring'
      - {eval_time: 3h, alertname: SeatkeeperCertificateExpiring, exp_alerts: []}

  # The one that buyers see has 13 days left, then there is its successor; the one between nodes lasts.
  - interval: 30m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_certificate_expiry_timestamp_seconds{cluster="main", instance="n1"}'
        values: '9000000x9'
      - series: 'seatkeeper_https_certificate_expiry_timestamp_seconds{cluster="main", instance="n1"}'
        values: '1209600x1 1126800x3 9000000x4'
    alert_rule_test:
      - {eval_time: 0m, alertname: SeatkeeperCertificateExpiring, exp_alerts: []}
      - eval_time: 60m
        alertname: SeatkeeperCertificateExpiring
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, certificate: http.tls, severity: ticket}
            exp_annotations:
              summary: 'The public HTTPS certificate expires in 13d 0h 0m 0s on node n1 of main.'
              action: 'Renew the certificate file set in `http.tls`. The node reloads it automatically.'
              runbook_url: 'https://wiki.example/operations#seatkeepercertificateexpiring'
      - {eval_time: 3h, alertname: SeatkeeperCertificateExpiring, exp_alerts: []}

  # A restored cluster is reconciled and promoted after 40 minutes.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_quarantined{cluster="main", instance="n1"}'
        values: '1x40 0x10'
      - series: 'seatkeeper_later_sales_pending{cluster="main", instance="n1"}'
        values: '12x40 0x10'
    alert_rule_test:
      - {eval_time: 4m, alertname: SeatkeeperQuarantined, exp_alerts: []}
      - eval_time: 35m
        alertname: SeatkeeperQuarantined
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'main was restored from a backup and is quarantined: it sells and sends nothing.'
              action: 'Review the restore, then run `seatkeeper admin promote --config FILE`.'
              runbook_url: 'https://wiki.example/operations#seatkeeperquarantined'
      - {eval_time: 45m, alertname: SeatkeeperQuarantined, exp_alerts: []}
      - {eval_time: 4m, alertname: SeatkeeperLaterSalesPending, exp_alerts: []}
      - eval_time: 35m
        alertname: SeatkeeperLaterSalesPending
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'Sales after the restore point of main await a decision: their tickets do not work.'
              action: 'Run `seatkeeper admin reconcile --config FILE` to list them, then add --apply or --discard.'
              runbook_url: 'https://wiki.example/operations#seatkeeperlatersalespending'
      - {eval_time: 45m, alertname: SeatkeeperLaterSalesPending, exp_alerts: []}

  # n1 copies until its disk is away for half an hour; n2's has been away for long.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_backup_copied_timestamp_seconds{cluster="main", instance="n1"}'
        values: '0+60x10 600x29 2400+60x10'
      - series: 'seatkeeper_backup_copied_timestamp_seconds{cluster="main", instance="n2"}'
        values: '60x50'
    alert_rule_test:
      - {eval_time: 15m, alertname: SeatkeeperBackupBehind, exp_alerts: []}
      - eval_time: 30m
        alertname: SeatkeeperBackupBehind
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'Continuous backup of main has stalled for ten minutes.'
              action: 'Run `seatkeeper admin backup --config FILE` on a node to see the cause. Mount the backup disk or free up space on it.'
              runbook_url: 'https://wiki.example/operations#seatkeeperbackupbehind'
      - {eval_time: 45m, alertname: SeatkeeperBackupBehind, exp_alerts: []}

  # The last backup is a day and a half old, then there is a new one. Any node may know of it.
  - interval: 5m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_backup_timestamp_seconds{cluster="main", instance="n1"}'
        values: '1x431 131000x120'
      - series: 'seatkeeper_backup_timestamp_seconds{cluster="main", instance="n2"}'
        values: '0x552'
    alert_rule_test:
      - {eval_time: 26h, alertname: SeatkeeperBackupTooOld, exp_alerts: []}
      - {eval_time: 27h, alertname: SeatkeeperBackupTooOld, exp_alerts: []}
      - eval_time: 30h
        alertname: SeatkeeperBackupTooOld
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'No backup of main has completed in 26 hours.'
              action: 'Run `seatkeeper admin backup --config FILE --to DIR`, and check the backup timer.'
              runbook_url: 'https://wiki.example/operations#seatkeeperbackuptooold'
      - {eval_time: 40h, alertname: SeatkeeperBackupTooOld, exp_alerts: []}

  # Documents pass 80 %, then events are deleted.
  - interval: 5m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_limit_used{cluster="main", instance="n1", limit="documents", shard="main"}'
        values: '320000x2 340000x2 100000x2'
      - series: 'seatkeeper_limit_max{cluster="main", instance="n1", limit="documents", shard="main"}'
        values: '400000x8'
    alert_rule_test:
      - {eval_time: 10m, alertname: SeatkeeperLimit, exp_alerts: []}
      - eval_time: 15m
        alertname: SeatkeeperLimit
        exp_alerts:
          - exp_labels: {cluster: main, limit: documents, shard: main, severity: ticket}
            exp_annotations:
              summary: 'Shard main of main uses 85% of its limit documents.'
              action: 'Free space as the table of limits describes.'
              runbook_url: 'https://wiki.example/operations#seatkeeperlimit'
      - {eval_time: 30m, alertname: SeatkeeperLimit, exp_alerts: []}

  # The heap stays above 80 %, then is enlarged.
  - interval: 5m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_limit_used{cluster="main", instance="n1", limit="heap_bytes"}'
        values: '820x8'
      - series: 'seatkeeper_limit_max{cluster="main", instance="n1", limit="heap_bytes"}'
        values: '1000x4 2000x3'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperHeap, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperHeap
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: ticket}
            exp_annotations:
              summary: 'Node n1 of main needs 82% of its heap.'
              action: 'Give the nodes more heap, or find out why past events are not archived.'
              runbook_url: 'https://wiki.example/operations#seatkeeperheap'
      - {eval_time: 25m, alertname: SeatkeeperHeap, exp_alerts: []}

  # The read model cannot be written for 20 minutes.
  - interval: 5m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_read_model_ready{cluster="main", instance="n1"}'
        values: '0x4 1x3'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperReadModel, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperReadModel
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: ticket}
            exp_annotations:
              summary: 'Node n1 of main cannot serve lists and searches. Sales are unaffected.'
              action: 'Search its log for "read model".'
              runbook_url: 'https://wiki.example/operations#seatkeeperreadmodel'
      - {eval_time: 25m, alertname: SeatkeeperReadModel, exp_alerts: []}

  # Two archive files stay damaged for 20 minutes.
  - interval: 5m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_archives_damaged{cluster="main", instance="n1", shard="s1"}'
        values: '2x4 0x3'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperArchiveDamaged, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperArchiveDamaged
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: ticket}
            exp_annotations:
              summary: 'Node n1 of main cannot repair 2 of its archive files. Sales are unaffected.'
              action: 'Restore the files named in its log from a backup.'
              runbook_url: 'https://wiki.example/operations#seatkeeperarchivedamaged'
      - {eval_time: 25m, alertname: SeatkeeperArchiveDamaged, exp_alerts: []}
