# Prometheus (2.42 or newer) for a Seatkeeper cluster. docs/operators/monitoring.md says what it watches and why.
#
# It is used as it is: what differs between installations is in the two files it names, which it reads again when they change:
#   targets.yml         every node's metrics port, with the cluster's and the node's name
#   alertmanagers.yml   where Alertmanager is
# and, if you like, in the label `runbooks` below.
# Paths count from this file. `seatkeeper cluster --monitoring` runs exactly this file.

global:
  # A node that dies is told within 30 s: two scrapes without an answer, then Alertmanager's wait. A scrape costs a node
  # some milliseconds.
  scrape_interval: 5s
  scrape_timeout: 4s
  evaluation_interval: 5s
  # Where your people read docs/OPERATIONS.md. Without it alerts link to the copy that Prometheus itself shows when it is
  # started with --web.user-assets=docs.
  # external_labels: {runbooks: 'https://wiki.example/seatkeeper/operations'}

rule_files:
  - rules/*.yml

alerting:
  # The address is in runbook_url already.
  alert_relabel_configs:
    - {action: labeldrop, regex: runbooks}
  alertmanagers:
    - file_sd_configs:
        - files: [alertmanagers.yml]

scrape_configs:
  - job_name: seatkeeper
    file_sd_configs:
      - files: [targets.yml]
