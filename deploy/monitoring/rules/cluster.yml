# Node and replication alerts. Each has a test in ../tests and a runbook in docs/OPERATIONS.md;
# docs/operators/monitoring.md says where its address comes from.
groups:
  - name: seatkeeper-cluster
    rules:
      - alert: SeatkeeperNodeDown
        # Gateways have their own alert. Only they export seatkeeper_gateway_nodes.
        expr: |
          up{job="seatkeeper"} == 0
          unless on (cluster, cell, instance) last_over_time(seatkeeper_gateway_nodes[1d])
        # Two consecutive failed scrapes.
        for: 5s
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} is down.'
          action: 'Check that its supervisor restarts it. Stop no other node until it is back.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernodedown'

      - alert: SeatkeeperNotMonitored
        expr: absent(up{job="seatkeeper"})
        for: 1m
        labels:
          severity: page
        annotations:
          summary: 'Prometheus has no Seatkeeper targets: no other alert can fire.'
          action: 'Add the nodes to targets.yml.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernotmonitored'

      - alert: SeatkeeperNodeRestarts
        expr: changes(process_start_time_seconds{job="seatkeeper"}[30m]) >= 3
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} restarted {{ $value }} times in 30 minutes.'
          action: 'Check its log for the cause. Drain it if it keeps restarting.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernoderestarts'

      - alert: SeatkeeperNodeFailed
        # The reason is exported for the life of the next process, so alert only in its first hour.
        expr: |
          max by (cluster, cell, instance, reason) (seatkeeper_last_stop{reason=~"disk|stuck|log"}) == 1
          and on (cluster, cell, instance) time() - process_start_time_seconds < 3600
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} restarted after a fatal error. Reason: {{ $labels.reason }}.'
          action: 'Check its disk and its log.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernodefailed'

      - alert: SeatkeeperNoLeader
        # An election normally takes one or two seconds.
        expr: max by (cluster, cell, shard) (seatkeeper_leader_known) == 0
        for: 5s
        labels:
          severity: page
        annotations:
          summary: 'Shard {{ $labels.shard }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has no leader: its sales have stopped.'
          action: 'Restore quorum: start its voters, or repair the network between them.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernoleader'

      - alert: SeatkeeperQuorumAtRisk
        # Requires an unreachable voter, because clusters of one or two nodes never tolerate a failure.
        expr: |
          max by (cluster, cell, shard) (seatkeeper_voters_reachable) < max by (cluster, cell, shard) (seatkeeper_voters)
          and max by (cluster, cell, shard) (seatkeeper_voters_reachable) - 1 <= floor(max by (cluster, cell, shard) (seatkeeper_voters) / 2)
        for: 15s
        labels:
          severity: page
        annotations:
          summary: 'Shard {{ $labels.shard }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} is one failure from losing quorum: {{ $value }} voters are reachable.'
          action: 'Stop no other node. Restart the missing node, or add a spare one.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperquorumatrisk'

      - alert: SeatkeeperFaultToleranceReduced
        # The cluster moves voters by itself, but not during an upgrade or a rush.
        expr: max by (cluster, cell) (seatkeeper_fault_tolerance) < max by (cluster, cell) (seatkeeper_fault_tolerance_attainable)
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: 'Cluster {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} survives fewer failures than its nodes would allow.'
          action: 'Run admin members. Finish any upgrade, and end any drain.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperfaulttolerancereduced'

      - alert: SeatkeeperVoteAwaited
        # Promotion takes seconds, or repair-after-millis when replacing an unreachable voter.
        expr: max by (cluster, cell, instance, shard) (seatkeeper_vote_awaited) == 1
        for: 15m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has waited 15 minutes to become a voter in shard {{ $labels.shard }}.'
          action: 'Check the reason: curl http://{{ $labels.instance }}:8080/health/ready. Do not stop or replace another node.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepervoteawaited'

      - alert: SeatkeeperReplicaLagging
        expr: max by (cluster, cell, shard, node) (seatkeeper_replica_lag_entries) > 5000
        for: 1m
        labels:
          severity: ticket
        annotations:
          summary: 'Node {{ $labels.node }} is {{ $value }} log entries behind in shard {{ $labels.shard }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }}.'
          action: 'Check its CPU, disk and network. Do not make it leader or stop another node.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperreplicalagging'

      - alert: SeatkeeperReplicaNotReady
        expr: min by (cluster, cell, instance, shard) (seatkeeper_ready) == 0
        for: 2m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} is running, but its replica of shard {{ $labels.shard }} has not been ready for two minutes.'
          action: 'Check whether it is catching up.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperreplicanotready'

      - alert: SeatkeeperNodeDrained
        # An upgrade drains a node for seconds.
        expr: max by (cluster, cell, instance) (seatkeeper_draining) == 1
        for: 10m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has been drained for ten minutes.'
          action: 'If maintenance is over, run `seatkeeper admin drain --config FILE --node {{ $labels.instance }} --end`.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernodedrained'

      - alert: SeatkeeperGatewayDown
        # The remaining gateways take over, so only losing all of them is an outage.
        expr: |
          max by (cluster, cell) (
            up{job="seatkeeper"} and on (cluster, cell, instance) last_over_time(seatkeeper_gateway_nodes[1d])
          ) == 0
        for: 15s
        labels:
          severity: page
        annotations:
          summary: 'All gateways of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} are down: requests through them fail.'
          action: 'Start the gateways, and check why they exited.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepergatewaydown'

      - alert: SeatkeeperGatewayDown
        # Service discovery drops a scaled-in gateway well within this time.
        expr: |
          up{job="seatkeeper"} == 0
          and on (cluster, cell, instance) last_over_time(seatkeeper_gateway_nodes[1d])
        for: 5m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Gateway {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has been down for five minutes.'
          action: 'Restart it, or remove it from targets.yml.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepergatewaydown'

      - alert: SeatkeeperGatewayWithoutNodes
        expr: max by (cluster, cell, instance) (seatkeeper_gateway_nodes_ready) == 0
        for: 15s
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Gateway {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} cannot reach a ready data node and is rejecting requests.'
          action: 'Check that the nodes are ready, then their gateway ports, the certificates and the network.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepergatewaywithoutnodes'

      - alert: SeatkeeperClockOffset
        # Unreachable peers also make a clock untrusted, so require a measured offset.
        expr: |
          min by (cluster, cell, instance) (seatkeeper_clock_trusted) == 0
          and max by (cluster, cell, instance) (abs(seatkeeper_clock_offset_millis)) > 1000
        for: 1m
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'The clock of node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} is out of sync with the majority.'
          action: 'Synchronise its clock with NTP before the next scheduled on-sale.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperclockoffset'

      - alert: SeatkeeperClockOffset
        expr: max by (cluster, cell, node) (abs(seatkeeper_clock_offset_millis)) > 500
        for: 1m
        labels:
          severity: ticket
        annotations:
          summary: 'The clock of node {{ $labels.node }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} is offset by {{ $value }} ms from another node.'
          action: 'Check that NTP runs on each node, and which servers it uses.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperclockoffset'

      - alert: SeatkeeperStateHashMismatch
        # The mismatch is exported for only seconds before the node exits. The exit reason covers the hour after its restart.
        expr: |
          max by (cluster, cell, instance) (max_over_time(seatkeeper_state_hash_mismatch[15m])) == 1
          or max by (cluster, cell, instance) (seatkeeper_last_stop{reason="hash-mismatch"}) == 1
          and on (cluster, cell, instance) time() - process_start_time_seconds < 3600
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} stopped because its state hash did not match the log''s checkpoint.'
          action: 'Preserve its data directory and its log. Check that the other nodes are healthy, and that it recovers.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperstatehashmismatch'

      - alert: SeatkeeperCellUnreachable
        # Use the maximum: requests fail through any node that cannot reach the cell.
        expr: max by (cluster, cell) (seatkeeper_cells_unreachable) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: '{{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} cannot reach {{ $value }} of the other cells: requests that need them fail.'
          action: 'Find the cell on the cluster page. Start its nodes, or repair the network between the cells.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepercellunreachable'

      - alert: SeatkeeperGlobalDataStale
        # The catalogue's leader copies it every second; the other nodes report 0.
        expr: max by (cluster, cell) (seatkeeper_global_data_lag_seconds) > 120
        labels:
          severity: ticket
        annotations:
          summary: 'The keys and settings of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} are {{ $value | humanizeDuration }} old: it may accept revoked keys.'
          action: 'Check that the primary cell is reachable and has a leader, then the log of the leader of main in this cell.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperglobaldatastale'

      - alert: SeatkeeperCellMovePaused
        # If the link fails at the commit, the group stays paused until it is back.
        expr: max by (cluster, cell) (seatkeeper_cell_move_paused_seconds) > 30
        labels:
          severity: page
        annotations:
          summary: 'A move between cells has paused sales of a group in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} for {{ $value | humanizeDuration }}.'
          action: 'Reconnect the two cells. Do not remove or restore either of them.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepercellmovepaused'

      - alert: SeatkeeperCellLabelMissing
        # Every cell has a shard main. Without the label, a healthy cell hides the failures of another.
        expr: sum by (cluster, cell) (seatkeeper_leader{shard="main"}) > 1
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: '{{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has {{ $value }} leaders of main: several cells have the same labels, so alerts can miss failures.'
          action: 'Give every node and gateway the label cell in targets.yml.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepercelllabelmissing'
