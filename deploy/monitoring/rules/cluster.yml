# Alerts about nodes and what they keep together. Each has a test in ../tests and a runbook in docs/OPERATIONS.md;
# docs/operators/monitoring.md says where its address comes from.
groups:
  - name: seatkeeper-cluster
    rules:
      - alert: SeatkeeperNodeDown
        # Gateways come and go; they have an alert of their own. Only they show how many nodes they were told of.
        expr: |
          up{job="seatkeeper"} == 0
          unless on (cluster, instance) last_over_time(seatkeeper_gateway_nodes[1d])
        # Two scrapes in a row without an answer.
        for: 5s
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }} does not answer.'
          action: 'See whether its supervisor starts it again. Until it is back, let nothing else be stopped.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernodedown'

      - alert: SeatkeeperNotMonitored
        expr: absent(up{job="seatkeeper"})
        for: 1m
        labels:
          severity: page
        annotations:
          summary: 'Prometheus knows no Seatkeeper node: no other alert can fire.'
          action: 'Put the nodes into targets.yml.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernotmonitored'

      - alert: SeatkeeperNodeRestarts
        expr: changes(process_start_time_seconds{job="seatkeeper"}[30m]) >= 3
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }} was started {{ $value }} times within 30 minutes.'
          action: 'Find in its log why it ends. Drain it if it does not stay up.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernoderestarts'

      - alert: SeatkeeperNodeFailed
        # The reason is shown for as long as the next process runs; it is news for an hour.
        expr: |
          max by (cluster, instance, reason) (seatkeeper_last_stop{reason=~"disk|stuck|log"}) == 1
          and on (cluster, instance) time() - process_start_time_seconds < 3600
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }} had ended itself and was started again. Reason: {{ $labels.reason }}.'
          action: 'Look at its disk and its log before it happens again.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernodefailed'

      - alert: SeatkeeperNoLeader
        # An election takes a second or two; no node knows of one for longer than that.
        expr: max by (cluster, shard) (seatkeeper_leader_known) == 0
        for: 5s
        labels:
          severity: page
        annotations:
          summary: 'Nobody leads shard {{ $labels.shard }} of {{ $labels.cluster }}: its events sell nothing.'
          action: 'Bring a majority of its voters back: start nodes, mend the network between them.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernoleader'

      - alert: SeatkeeperQuorumAtRisk
        # As the leader sees them: without one more there is no majority. One node, or two, never had one to lose.
        expr: |
          max by (cluster, shard) (seatkeeper_voters_reachable) < max by (cluster, shard) (seatkeeper_voters)
          and max by (cluster, shard) (seatkeeper_voters_reachable) - 1 <= floor(max by (cluster, shard) (seatkeeper_voters) / 2)
        for: 15s
        labels:
          severity: page
        annotations:
          summary: 'One more loss stops shard {{ $labels.shard }} of {{ $labels.cluster }}: {{ $value }} voters are left.'
          action: 'Stop nothing. Start the missing node again, or give the cluster a spare one.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperquorumatrisk'

      - alert: SeatkeeperFaultToleranceReduced
        # The cluster moves voters by itself, but not during an upgrade or a rush.
        expr: max by (cluster) (seatkeeper_fault_tolerance) < max by (cluster) (seatkeeper_fault_tolerance_attainable)
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: 'Cluster {{ $labels.cluster }} survives fewer failures than its nodes would allow.'
          action: 'Run admin members. Finish any upgrade, and end any drain.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperfaulttolerancereduced'

      - alert: SeatkeeperVoteAwaited
        # A vote is given within seconds, or after repair-after-millis where a voter stays away.
        expr: max by (cluster, instance, shard) (seatkeeper_vote_awaited) == 1
        for: 15m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }} has waited for its vote in shard {{ $labels.shard }} for 15 minutes.'
          action: 'Ask it why: curl http://{{ $labels.instance }}:8080/health/ready. Stop or replace no other node.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepervoteawaited'

      - alert: SeatkeeperReplicaLagging
        expr: max by (cluster, shard, node) (seatkeeper_replica_lag_entries) > 5000
        for: 1m
        labels:
          severity: ticket
        annotations:
          summary: 'Node {{ $labels.node }} is {{ $value }} log entries behind in shard {{ $labels.shard }} of {{ $labels.cluster }}.'
          action: 'Look at its processor, its disk and its network. Do not make it leader, stop no other node.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperreplicalagging'

      - alert: SeatkeeperReplicaNotReady
        expr: min by (cluster, instance, shard) (seatkeeper_ready) == 0
        for: 2m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }} runs and has not been ready in shard {{ $labels.shard }} for two minutes.'
          action: 'See whether it catches up.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperreplicanotready'

      - alert: SeatkeeperNodeDrained
        # An upgrade drains a node for seconds.
        expr: max by (cluster, instance) (seatkeeper_draining) == 1
        for: 10m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Node {{ $labels.instance }} of {{ $labels.cluster }} has been drained for ten minutes: it runs and takes no work.'
          action: 'Was it forgotten: seatkeeper admin drain --config FILE --node {{ $labels.instance }} --end.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepernodedrained'

      - alert: SeatkeeperGatewayDown
        # One that is left does the work of all; none is an outage.
        expr: |
          max by (cluster) (
            up{job="seatkeeper"} and on (cluster, instance) last_over_time(seatkeeper_gateway_nodes[1d])
          ) == 0
        for: 15s
        labels:
          severity: page
        annotations:
          summary: 'No gateway of {{ $labels.cluster }} answers: whoever comes through them is refused.'
          action: 'Start gateways. See why they ended.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepergatewaydown'

      - alert: SeatkeeperGatewayDown
        # One that was scaled in is forgotten by its service discovery long before.
        expr: |
          up{job="seatkeeper"} == 0
          and on (cluster, instance) last_over_time(seatkeeper_gateway_nodes[1d])
        for: 5m
        labels:
          severity: ticket
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Gateway {{ $labels.instance }} of {{ $labels.cluster }} has not answered for five minutes.'
          action: 'Start it again, or take it out of targets.yml.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepergatewaydown'

      - alert: SeatkeeperGatewayWithoutNodes
        expr: max by (cluster, instance) (seatkeeper_gateway_nodes_ready) == 0
        for: 15s
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'Gateway {{ $labels.instance }} of {{ $labels.cluster }} reaches no data node that is ready: whoever comes to it is refused.'
          action: 'See whether the nodes are ready. If so: their gateway ports, the certificates, the network between.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepergatewaywithoutnodes'

      - alert: SeatkeeperClockOffset
        # Nodes that do not answer agree with nobody either: it must have measured an offset.
        expr: |
          min by (cluster, instance) (seatkeeper_clock_trusted) == 0
          and max by (cluster, instance) (abs(seatkeeper_clock_offset_millis)) > 1000
        for: 1m
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'No majority agrees with the wall clock of node {{ $labels.instance }} of {{ $labels.cluster }}.'
          action: 'Set its clock by NTP before the next sale opens at an announced time.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperclockoffset'

      - alert: SeatkeeperClockOffset
        expr: max by (cluster, node) (abs(seatkeeper_clock_offset_millis)) > 500
        for: 1m
        labels:
          severity: ticket
        annotations:
          summary: 'The wall clock of node {{ $labels.node }} of {{ $labels.cluster }} is {{ $value }} ms off another node''s.'
          action: 'See whether NTP runs on each node, and against which servers.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperclockoffset'

      - alert: SeatkeeperStateHashMismatch
        # The node that found it shows it for seconds only; for an hour after its supervisor has started it again.
        expr: |
          max by (cluster, instance) (max_over_time(seatkeeper_state_hash_mismatch[15m])) == 1
          or max by (cluster, instance) (seatkeeper_last_stop{reason="hash-mismatch"}) == 1
          and on (cluster, instance) time() - process_start_time_seconds < 3600
        labels:
          severity: page
          node: '{{ $labels.instance }}'
        annotations:
          summary: 'The state of node {{ $labels.instance }} of {{ $labels.cluster }} differed from the log''s checkpoint; it stopped itself.'
          action: 'Keep its directory and its log. See that the others go on, and how it comes back.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperstatehashmismatch'
