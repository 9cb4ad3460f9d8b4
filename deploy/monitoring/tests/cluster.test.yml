# promtool test rules deploy/monitoring/tests/cluster.test.yml
# Each alert of ../rules/cluster.yml: before, while it fires, after. `5x3` is four samples of 5.
rule_files: [../rules/cluster.yml]
evaluation_interval: 5s

tests:
  # A node that does not answer for two scrapes, and answers again. One missed scrape is nothing.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'up{job="seatkeeper", cluster="main", instance="n1"}'
        values: '1x5 0x5 1x20'
      - series: 'up{job="seatkeeper", cluster="main", instance="n2"}'
        values: '1x14 0 1x20'
    alert_rule_test:
      - {eval_time: 25s, alertname: SeatkeeperNodeDown, exp_alerts: []}
      - {eval_time: 30s, alertname: SeatkeeperNodeDown, exp_alerts: []}
      - eval_time: 35s
        alertname: SeatkeeperNodeDown
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, job: seatkeeper, severity: page}
            exp_annotations:
              summary: 'Node n1 of main is down.'
              action: 'Check that its supervisor restarts it. Stop no other node until it is back.'
              runbook_url: 'https://wiki.example/operations#seatkeepernodedown'
      - {eval_time: 60s, alertname: SeatkeeperNodeDown, exp_alerts: []}
      - {eval_time: 75s, alertname: SeatkeeperNodeDown, exp_alerts: []}
      - {eval_time: 80s, alertname: SeatkeeperNodeDown, exp_alerts: []}

  # Where nobody says where the runbooks are, Prometheus has them.
  - interval: 5s
    external_url: 'https://prometheus.example/seatkeeper'
    input_series:
      - series: 'up{job="seatkeeper", cluster="main", instance="n1"}'
        values: '0x5'
    alert_rule_test:
      - eval_time: 10s
        alertname: SeatkeeperNodeDown
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, job: seatkeeper, severity: page}
            exp_annotations:
              summary: 'Node n1 of main is down.'
              action: 'Check that its supervisor restarts it. Stop no other node until it is back.'
              runbook_url: 'https://prometheus.example/seatkeeper/user/OPERATIONS.md#seatkeepernodedown'

  # Gateways of which one is scaled in (g3), one stays away (g2) and one is always there. No node is missed.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'up{job="seatkeeper", cluster="main", instance="g1"}'
        values: '1x120'
      - series: 'up{job="seatkeeper", cluster="main", instance="g2"}'
        values: '1x5 0x79 1x20'
      - series: 'up{job="seatkeeper", cluster="main", instance="g3"}'
        values: '1x5 0x3 stale'
      - series: 'seatkeeper_gateway_nodes{job="seatkeeper", cluster="main", instance="g1"}'
        values: '3x120'
      - series: 'seatkeeper_gateway_nodes{job="seatkeeper", cluster="main", instance="g2"}'
        values: '3x5 stale'
      - series: 'seatkeeper_gateway_nodes{job="seatkeeper", cluster="main", instance="g3"}'
        values: '3x5 stale'
    alert_rule_test:
      - {eval_time: 40s, alertname: SeatkeeperNodeDown, exp_alerts: []}
      - {eval_time: 40s, alertname: SeatkeeperGatewayDown, exp_alerts: []}
      - {eval_time: 5m, alertname: SeatkeeperGatewayDown, exp_alerts: []}
      - eval_time: 6m
        alertname: SeatkeeperGatewayDown
        exp_alerts:
          - exp_labels: {cluster: main, instance: g2, node: g2, job: seatkeeper, severity: ticket}
            exp_annotations:
              summary: 'Gateway g2 of main has been down for five minutes.'
              action: 'Restart it, or remove it from targets.yml.'
              runbook_url: 'https://wiki.example/operations#seatkeepergatewaydown'
      - {eval_time: 6m, alertname: SeatkeeperNodeDown, exp_alerts: []}
      - {eval_time: 8m, alertname: SeatkeeperGatewayDown, exp_alerts: []}

  # No gateway is left, though nodes are.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'up{job="seatkeeper", cluster="main", instance="n1"}'
        values: '1x60'
      - series: 'up{job="seatkeeper", cluster="main", instance="g1"}'
        values: '1x5 0x8 1x20'
      - series: 'up{job="seatkeeper", cluster="main", instance="g2"}'
        values: '1x3 0x30'
      - series: 'seatkeeper_gateway_nodes{job="seatkeeper", cluster="main", instance="g1"}'
        values: '3x5 stale _x7 3x20'
      - series: 'seatkeeper_gateway_nodes{job="seatkeeper", cluster="main", instance="g2"}'
        values: '3x3 stale'
    alert_rule_test:
      - {eval_time: 35s, alertname: SeatkeeperGatewayDown, exp_alerts: []}
      - eval_time: 50s
        alertname: SeatkeeperGatewayDown
        exp_alerts:
          - exp_labels: {cluster: main, severity: page}
            exp_annotations:
              summary: 'All gateways of main are down: requests through them fail.'
              action: 'Start the gateways, and check why they exited.'
              runbook_url: 'https://wiki.example/operations#seatkeepergatewaydown'
      - {eval_time: 80s, alertname: SeatkeeperGatewayDown, exp_alerts: []}

  # Prometheus is given no nodes, then some.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'up{job="seatkeeper", cluster="main", instance="n1"}'
        values: '_x9 1x10'
    alert_rule_test:
      - {eval_time: 45s, alertname: SeatkeeperNotMonitored, exp_alerts: []}
      - eval_time: 90s
        alertname: SeatkeeperNotMonitored
        exp_alerts:
          - exp_labels: {job: seatkeeper, severity: page}
            exp_annotations:
              summary: 'Prometheus has no Seatkeeper targets: no other alert can fire.'
              action: 'Add the nodes to targets.yml.'
              runbook_url: 'https://wiki.example/operations#seatkeepernotmonitored'
      - {eval_time: 4m, alertname: SeatkeeperNotMonitored, exp_alerts: []}

  # A node that starts again and again; another that was started once.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'process_start_time_seconds{job="seatkeeper", cluster="main", instance="n1"}'
        values: '1000x3 1240x3 1480x3 1720x60'
      - series: 'process_start_time_seconds{job="seatkeeper", cluster="main", instance="n2"}'
        values: '1000x3 1240x60'
    alert_rule_test:
      - {eval_time: 8m, alertname: SeatkeeperNodeRestarts, exp_alerts: []}
      - eval_time: 15m
        alertname: SeatkeeperNodeRestarts
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, job: seatkeeper, severity: ticket}
            exp_annotations:
              summary: 'Node n1 of main restarted 3 times in 30 minutes.'
              action: 'Check its log for the cause. Drain it if it keeps restarting.'
              runbook_url: 'https://wiki.example/operations#seatkeepernoderestarts'
      - {eval_time: 60m, alertname: SeatkeeperNodeRestarts, exp_alerts: []}

  # A node whose disk failed runs again; another was killed, which is its supervisor's matter. An hour later it is history.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_last_stop{job="seatkeeper", cluster="main", instance="n1", reason="orderly"}'
        values: '1x9 _x120'
      - series: 'seatkeeper_last_stop{job="seatkeeper", cluster="main", instance="n1", reason="disk"}'
        values: '_x10 1x120'
      - series: 'seatkeeper_last_stop{job="seatkeeper", cluster="main", instance="n2", reason="killed"}'
        values: '1x120'
      - series: 'process_start_time_seconds{job="seatkeeper", cluster="main", instance="n1"}'
        values: '-100x9 600x120'
      - series: 'process_start_time_seconds{job="seatkeeper", cluster="main", instance="n2"}'
        values: '0x120'
    alert_rule_test:
      - {eval_time: 9m, alertname: SeatkeeperNodeFailed, exp_alerts: []}
      - eval_time: 11m
        alertname: SeatkeeperNodeFailed
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, reason: disk, severity: ticket}
            exp_annotations:
              summary: 'Node n1 of main restarted after a fatal error. Reason: disk.'
              action: 'Check its disk and its log.'
              runbook_url: 'https://wiki.example/operations#seatkeepernodefailed'
      - {eval_time: 71m, alertname: SeatkeeperNodeFailed, exp_alerts: []}

  # A shard without a leader for longer than an election; the node that came back knows of one first.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_leader_known{cluster="main", instance="n1", shard="s1"}'
        values: '1x4 0x6 0x6 1x10'
      - series: 'seatkeeper_leader_known{cluster="main", instance="n2", shard="s1"}'
        values: '1x4 0x6 1x16'
      - series: 'seatkeeper_leader_known{cluster="main", instance="n1", shard="s2"}'
        values: '1x4 0 1x20'
    alert_rule_test:
      - {eval_time: 20s, alertname: SeatkeeperNoLeader, exp_alerts: []}
      - {eval_time: 25s, alertname: SeatkeeperNoLeader, exp_alerts: []}
      - eval_time: 40s
        alertname: SeatkeeperNoLeader
        exp_alerts:
          - exp_labels: {cluster: main, shard: s1, severity: page}
            exp_annotations:
              summary: 'Shard s1 of main has no leader: its sales have stopped.'
              action: 'Restore quorum: start its voters, or repair the network between them.'
              runbook_url: 'https://wiki.example/operations#seatkeepernoleader'
      - {eval_time: 65s, alertname: SeatkeeperNoLeader, exp_alerts: []}

  # Of three voters one is missing, which is the last that may; of five one more may.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_voters{cluster="main", instance="n1", shard="s1"}'
        values: '3x40'
      - series: 'seatkeeper_voters_reachable{cluster="main", instance="n1", shard="s1"}'
        values: '3x4 2x15 3x20'
      - series: 'seatkeeper_voters{cluster="main", instance="n1", shard="s5"}'
        values: '5x40'
      - series: 'seatkeeper_voters_reachable{cluster="main", instance="n1", shard="s5"}'
        values: '5x4 4x36'
      - series: 'seatkeeper_voters{cluster="main", instance="n1", shard="alone"}'
        values: '1x40'
      - series: 'seatkeeper_voters_reachable{cluster="main", instance="n1", shard="alone"}'
        values: '1x40'
    alert_rule_test:
      - {eval_time: 20s, alertname: SeatkeeperQuorumAtRisk, exp_alerts: []}
      - {eval_time: 30s, alertname: SeatkeeperQuorumAtRisk, exp_alerts: []}
      - eval_time: 60s
        alertname: SeatkeeperQuorumAtRisk
        exp_alerts:
          - exp_labels: {cluster: main, shard: s1, severity: page}
            exp_annotations:
              summary: 'Shard s1 of main is one failure from losing quorum: 2 voters are reachable.'
              action: 'Stop no other node. Restart the missing node, or add a spare one.'
              runbook_url: 'https://wiki.example/operations#seatkeeperquorumatrisk'
      - {eval_time: 130s, alertname: SeatkeeperQuorumAtRisk, exp_alerts: []}

  # A replica that stays behind; another that catches up within a minute.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_replica_lag_entries{cluster="main", instance="n1", shard="s1", node="n2"}'
        values: '0x4 9000x8 10x10'
      - series: 'seatkeeper_replica_lag_entries{cluster="main", instance="n1", shard="s1", node="n3"}'
        values: '0x4 9000x2 10x16'
    alert_rule_test:
      - {eval_time: 60s, alertname: SeatkeeperReplicaLagging, exp_alerts: []}
      - {eval_time: 90s, alertname: SeatkeeperReplicaLagging, exp_alerts: []}
      - eval_time: 150s
        alertname: SeatkeeperReplicaLagging
        exp_alerts:
          - exp_labels: {cluster: main, shard: s1, node: n2, severity: ticket}
            exp_annotations:
              summary: 'Node n2 is 9000 log entries behind in shard s1 of main.'
              action: 'Check its CPU, disk and network. Do not make it leader or stop another node.'
              runbook_url: 'https://wiki.example/operations#seatkeeperreplicalagging'
      - {eval_time: 240s, alertname: SeatkeeperReplicaLagging, exp_alerts: []}

  # A replica that does not become ready; another that starts as usual.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_ready{cluster="main", instance="n1", shard="s1"}'
        values: '1x4 0x16 1x10'
      - series: 'seatkeeper_ready{cluster="main", instance="n2", shard="s1"}'
        values: '1x4 0x4 1x22'
    alert_rule_test:
      - {eval_time: 60s, alertname: SeatkeeperReplicaNotReady, exp_alerts: []}
      - {eval_time: 120s, alertname: SeatkeeperReplicaNotReady, exp_alerts: []}
      - eval_time: 210s
        alertname: SeatkeeperReplicaNotReady
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, shard: s1, severity: ticket}
            exp_annotations:
              summary: 'Node n1 of main is running, but its replica of shard s1 has not been ready for two minutes.'
              action: 'Check whether it is catching up.'
              runbook_url: 'https://wiki.example/operations#seatkeeperreplicanotready'
      - {eval_time: 6m, alertname: SeatkeeperReplicaNotReady, exp_alerts: []}

  # A node that was drained and forgotten; another that was upgraded.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_draining{cluster="main", instance="n1"}'
        values: '0x4 1x15 0x10'
      - series: 'seatkeeper_draining{cluster="main", instance="n2"}'
        values: '0x4 1x2 0x23'
    alert_rule_test:
      - {eval_time: 4m, alertname: SeatkeeperNodeDrained, exp_alerts: []}
      - {eval_time: 14m, alertname: SeatkeeperNodeDrained, exp_alerts: []}
      - eval_time: 16m
        alertname: SeatkeeperNodeDrained
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: ticket}
            exp_annotations:
              summary: 'Node n1 of main has been drained for ten minutes.'
              action: 'If maintenance is over, run `seatkeeper admin drain --config FILE --node n1 --end`.'
              runbook_url: 'https://wiki.example/operations#seatkeepernodedrained'
      - {eval_time: 22m, alertname: SeatkeeperNodeDrained, exp_alerts: []}

  # A gateway that reaches no node; another that loses them for a moment.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_gateway_nodes_ready{cluster="main", instance="g1"}'
        values: '3x4 0x6 3x10'
      - series: 'seatkeeper_gateway_nodes_ready{cluster="main", instance="g2"}'
        values: '3x4 0x1 2x15'
    alert_rule_test:
      - {eval_time: 20s, alertname: SeatkeeperGatewayWithoutNodes, exp_alerts: []}
      - {eval_time: 35s, alertname: SeatkeeperGatewayWithoutNodes, exp_alerts: []}
      - eval_time: 40s
        alertname: SeatkeeperGatewayWithoutNodes
        exp_alerts:
          - exp_labels: {cluster: main, instance: g1, node: g1, severity: page}
            exp_annotations:
              summary: 'Gateway g1 of main cannot reach a ready data node and is rejecting requests.'
              action: 'Check that the nodes are ready, then their gateway ports, the certificates and the network.'
              runbook_url: 'https://wiki.example/operations#seatkeepergatewaywithoutnodes'
      - {eval_time: 60s, alertname: SeatkeeperGatewayWithoutNodes, exp_alerts: []}

  # A clock that no majority agrees with. Another node hears nobody, and has measured nothing.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_clock_offset_millis{cluster="main", instance="n1", node="n2"}'
        values: '0x4 -1200x10 3x10'
      - series: 'seatkeeper_clock_trusted{cluster="main", instance="n3"}'
        values: '1x4 0x10 1x10'
      - series: 'seatkeeper_clock_offset_millis{cluster="main", instance="n3", node="n2"}'
        values: '4x4 stale'
      - series: 'seatkeeper_clock_trusted{cluster="main", instance="n1"}'
        values: '1x4 0x10 1x10'
      - series: 'seatkeeper_clock_trusted{cluster="main", instance="n2"}'
        values: '1x24'
    alert_rule_test:
      - {eval_time: 60s, alertname: SeatkeeperClockOffset, exp_alerts: []}
      - {eval_time: 90s, alertname: SeatkeeperClockOffset, exp_alerts: []}
      - eval_time: 150s
        alertname: SeatkeeperClockOffset
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: page}
            exp_annotations:
              summary: 'The clock of node n1 of main is out of sync with the majority.'
              action: 'Synchronise its clock with NTP before the next scheduled on-sale.'
              runbook_url: 'https://wiki.example/operations#seatkeeperclockoffset'
          - exp_labels: {cluster: main, node: n2, severity: ticket}
            exp_annotations:
              summary: 'The clock of node n2 of main is offset by 1200 ms from another node.'
              action: 'Check that NTP runs on each node, and which servers it uses.'
              runbook_url: 'https://wiki.example/operations#seatkeeperclockoffset'
      - {eval_time: 5m, alertname: SeatkeeperClockOffset, exp_alerts: []}

  # A clock that is behind, as another node measured it, and set right again.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_clock_offset_millis{cluster="main", instance="n2", node="n1"}'
        values: '0x4 -800x10 -3x10'
      - series: 'seatkeeper_clock_offset_millis{cluster="main", instance="n1", node="n2"}'
        values: '400x24'
    alert_rule_test:
      - {eval_time: 60s, alertname: SeatkeeperClockOffset, exp_alerts: []}
      - {eval_time: 90s, alertname: SeatkeeperClockOffset, exp_alerts: []}
      - eval_time: 150s
        alertname: SeatkeeperClockOffset
        exp_alerts:
          - exp_labels: {cluster: main, node: n1, severity: ticket}
            exp_annotations:
              summary: 'The clock of node n1 of main is offset by 800 ms from another node.'
              action: 'Check that NTP runs on each node, and which servers it uses.'
              runbook_url: 'https://wiki.example/operations#seatkeeperclockoffset'
      - {eval_time: 5m, alertname: SeatkeeperClockOffset, exp_alerts: []}

  # A node that finds its state to be wrong, is scraped before it ends, and does not come back.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_state_hash_mismatch{cluster="main", instance="n1"}'
        values: '0x4 1 stale'
      - series: 'seatkeeper_state_hash_mismatch{cluster="main", instance="n2"}'
        values: '0x20'
    alert_rule_test:
      - {eval_time: 20s, alertname: SeatkeeperStateHashMismatch, exp_alerts: []}
      - eval_time: 25s
        alertname: SeatkeeperStateHashMismatch
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: page}
            exp_annotations:
              summary: 'Node n1 of main stopped because its state hash did not match the log''s checkpoint.'
              action: 'Preserve its data directory and its log. Check that the other nodes are healthy, and that it recovers.'
              runbook_url: 'https://wiki.example/operations#seatkeeperstatehashmismatch'
      - eval_time: 14m
        alertname: SeatkeeperStateHashMismatch
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: page}
            exp_annotations:
              summary: 'Node n1 of main stopped because its state hash did not match the log''s checkpoint.'
              action: 'Preserve its data directory and its log. Check that the other nodes are healthy, and that it recovers.'
              runbook_url: 'https://wiki.example/operations#seatkeeperstatehashmismatch'
      - {eval_time: 16m, alertname: SeatkeeperStateHashMismatch, exp_alerts: []}

  # The same, seen only once its supervisor has started it again.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_last_stop{cluster="main", instance="n1", reason="orderly"}'
        values: '1x9 _x120'
      - series: 'seatkeeper_last_stop{cluster="main", instance="n1", reason="hash-mismatch"}'
        values: '_x10 1x120'
      - series: 'process_start_time_seconds{cluster="main", instance="n1"}'
        values: '-100x9 600x120'
    alert_rule_test:
      - {eval_time: 9m, alertname: SeatkeeperStateHashMismatch, exp_alerts: []}
      - eval_time: 11m
        alertname: SeatkeeperStateHashMismatch
        exp_alerts:
          - exp_labels: {cluster: main, instance: n1, node: n1, severity: page}
            exp_annotations:
              summary: 'Node n1 of main stopped because its state hash did not match the log''s checkpoint.'
              action: 'Preserve its data directory and its log. Check that the other nodes are healthy, and that it recovers.'
              runbook_url: 'https://wiki.example/operations#seatkeeperstatehashmismatch'
      - {eval_time: 71m, alertname: SeatkeeperStateHashMismatch, exp_alerts: []}

  # Clusters that were founded with one node and with two: nothing is missing.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_voters{cluster="one", instance="n1", shard="main"}'
        values: '1x60'
      - series: 'seatkeeper_voters_reachable{cluster="one", instance="n1", shard="main"}'
        values: '1x60'
      - series: 'seatkeeper_voters{cluster="two", instance="n1", shard="main"}'
        values: '2x60'
      - series: 'seatkeeper_voters_reachable{cluster="two", instance="n1", shard="main"}'
        values: '2x60'
    alert_rule_test:
      - {eval_time: 4m, alertname: SeatkeeperQuorumAtRisk, exp_alerts: []}

  # A node has its vote after a repair, another one waits for it.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_vote_awaited{cluster="main", instance="n4", shard="s1"}'
        values: '0x4 1x6 0x30'
      - series: 'seatkeeper_vote_awaited{cluster="main", instance="n3", shard="s1"}'
        values: '0x4 1x19 0x20'
    alert_rule_test:
      - {eval_time: 19m, alertname: SeatkeeperVoteAwaited, exp_alerts: []}
      - eval_time: 21m
        alertname: SeatkeeperVoteAwaited
        exp_alerts:
          - exp_labels: {cluster: main, instance: n3, node: n3, shard: s1, severity: ticket}
            exp_annotations:
              summary: 'Node n3 of main has waited 15 minutes to become a voter in shard s1.'
              action: 'Check the reason: curl http://n3:8080/health/ready. Do not stop or replace another node.'
              runbook_url: 'https://wiki.example/operations#seatkeepervoteawaited'
      - {eval_time: 30m, alertname: SeatkeeperVoteAwaited, exp_alerts: []}

  # A third region is added, and the voters stay where they are for 20 minutes. A partitioned node sees no peers.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_fault_tolerance{cluster="main", instance="n1"}'
        values: '1x24 3x30'
      - series: 'seatkeeper_fault_tolerance{cluster="main", instance="n2"}'
        values: '0x55'
      - series: 'seatkeeper_fault_tolerance_attainable{cluster="main", instance="n1"}'
        values: '1x4 3x50'
    alert_rule_test:
      - {eval_time: 19m, alertname: SeatkeeperFaultToleranceReduced, exp_alerts: []}
      - eval_time: 21m
        alertname: SeatkeeperFaultToleranceReduced
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'Cluster main survives fewer failures than its nodes would allow.'
              action: 'Run admin members. Finish any upgrade, and end any drain.'
              runbook_url: 'https://wiki.example/operations#seatkeeperfaulttolerancereduced'
      - {eval_time: 50m, alertname: SeatkeeperFaultToleranceReduced, exp_alerts: []}
