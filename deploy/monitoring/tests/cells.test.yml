# promtool test rules deploy/monitoring/tests/cells.test.yml
# Several cells in one Prometheus. Their nodes and shards have the same names.
rule_files: [../rules/cluster.yml]
evaluation_interval: 30s

tests:
  # One cell's leader does not hide that another has none.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_leader_known{cluster="main", cell="eu", instance="n1", shard="main"}'
        values: '1x3'
      - series: 'seatkeeper_leader_known{cluster="main", cell="us", instance="n1", shard="main"}'
        values: '1 0 0 1'
    alert_rule_test:
      - {eval_time: 0m, alertname: SeatkeeperNoLeader, exp_alerts: []}
      - eval_time: 2m
        alertname: SeatkeeperNoLeader
        exp_alerts:
          - exp_labels: {cluster: main, cell: us, shard: main, severity: page}
            exp_annotations:
              summary: 'Shard main of main/us has no leader: its sales have stopped.'
              action: 'Restore quorum: start its voters, or repair the network between them.'
              runbook_url: 'https://wiki.example/operations#seatkeepernoleader'
      - {eval_time: 3m, alertname: SeatkeeperNoLeader, exp_alerts: []}

  # One node loses its link to the other cell.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_cells_unreachable{cluster="main", cell="us", instance="n1"}'
        values: '0 1 1 0'
      - series: 'seatkeeper_cells_unreachable{cluster="main", cell="us", instance="n2"}'
        values: '0x3'
    alert_rule_test:
      - {eval_time: 1m, alertname: SeatkeeperCellUnreachable, exp_alerts: []}
      - eval_time: 2m
        alertname: SeatkeeperCellUnreachable
        exp_alerts:
          - exp_labels: {cluster: main, cell: us, severity: page}
            exp_annotations:
              summary: 'main/us cannot reach 1 of the other cells: requests that need them fail.'
              action: 'Find the cell on the cluster page. Start its nodes, or repair the network between the cells.'
              runbook_url: 'https://wiki.example/operations#seatkeepercellunreachable'
      - {eval_time: 3m, alertname: SeatkeeperCellUnreachable, exp_alerts: []}

  # Only the leader reports the lag.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_global_data_lag_seconds{cluster="main", cell="us", instance="n1"}'
        values: '0 60 120 180 1'
      - series: 'seatkeeper_global_data_lag_seconds{cluster="main", cell="us", instance="n2"}'
        values: '0x4'
    alert_rule_test:
      - {eval_time: 2m, alertname: SeatkeeperGlobalDataStale, exp_alerts: []}
      - eval_time: 3m
        alertname: SeatkeeperGlobalDataStale
        exp_alerts:
          - exp_labels: {cluster: main, cell: us, severity: ticket}
            exp_annotations:
              summary: 'The keys and settings of main/us are 3m 0s old: it may accept revoked keys.'
              action: 'Check that the primary cell is reachable and has a leader, then the log of the leader of main in this cell.'
              runbook_url: 'https://wiki.example/operations#seatkeeperglobaldatastale'
      - {eval_time: 4m, alertname: SeatkeeperGlobalDataStale, exp_alerts: []}

  # A short pause is part of every move.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_cell_move_paused_seconds{cluster="main", cell="us", instance="n1"}'
        values: '2 0 45 0'
    alert_rule_test:
      - {eval_time: 0m, alertname: SeatkeeperCellMovePaused, exp_alerts: []}
      - eval_time: 2m
        alertname: SeatkeeperCellMovePaused
        exp_alerts:
          - exp_labels: {cluster: main, cell: us, severity: page}
            exp_annotations:
              summary: 'A move between cells has paused sales of a group in main/us for 45s.'
              action: 'Reconnect the two cells. Do not remove or restore either of them.'
              runbook_url: 'https://wiki.example/operations#seatkeepercellmovepaused'
      - {eval_time: 3m, alertname: SeatkeeperCellMovePaused, exp_alerts: []}

  # Two cells are scraped without the label, and then with it.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_leader{cluster="main", instance="eu1", shard="main"}'
        values: '1x6 stale'
      - series: 'seatkeeper_leader{cluster="main", instance="us1", shard="main"}'
        values: '1x6 stale'
      - series: 'seatkeeper_leader{cluster="main", cell="eu", instance="eu1", shard="main"}'
        values: '_x7 1x8'
      - series: 'seatkeeper_leader{cluster="main", cell="us", instance="us1", shard="main"}'
        values: '_x7 1x8'
    alert_rule_test:
      - {eval_time: 4m, alertname: SeatkeeperCellLabelMissing, exp_alerts: []}
      - eval_time: 6m
        alertname: SeatkeeperCellLabelMissing
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'main has 2 leaders of main: several cells have the same labels, so alerts can miss failures.'
              action: 'Give every node and gateway the label cell in targets.yml.'
              runbook_url: 'https://wiki.example/operations#seatkeepercelllabelmissing'
      - {eval_time: 14m, alertname: SeatkeeperCellLabelMissing, exp_alerts: []}
