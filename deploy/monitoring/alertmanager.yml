# Alertmanager (0.25 or newer) for a Seatkeeper cluster: pages go out at once, tickets wait for company.
#
# Alertmanager reads no environment: two URLs are put in before it starts (docs/operators/monitoring.md):
#   SEATKEEPER_PAGE_WEBHOOK     gets what somebody must be woken for
#   SEATKEEPER_TICKET_WEBHOOK   gets what somebody must look at in working hours
#
#   SEATKEEPER_PAGE_WEBHOOK=https://… SEATKEEPER_TICKET_WEBHOOK=https://… envsubst <alertmanager.yml >/etc/prometheus/alertmanager.yml

route:
  receiver: ticket
  group_by: [cluster, cell, alertname]
  group_wait: 1m
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers: ['severity = page']
      receiver: page
      # Long enough that three nodes lost at once are one message.
      group_wait: 5s
      # Also how long it takes at most until somebody hears that it is over.
      group_interval: 15s
      repeat_interval: 30m

receivers:
  - name: page
    webhook_configs:
      - url: '${SEATKEEPER_PAGE_WEBHOOK}'
        send_resolved: true
  - name: ticket
    webhook_configs:
      - url: '${SEATKEEPER_TICKET_WEBHOOK}'
        send_resolved: true

# What follows from something else is not told beside it.
inhibit_rules:
  # A page is not also a ticket.
  - source_matchers: ['severity = page']
    target_matchers: ['severity = ticket']
    equal: [alertname, cluster, cell, node, shard, certificate]
  # A node that is down lags, too.
  - source_matchers: ['alertname = SeatkeeperNodeDown']
    target_matchers: ['alertname =~ "SeatkeeperVoteAwaited|SeatkeeperReplicaLagging|SeatkeeperReplicaNotReady|SeatkeeperClockOffset|SeatkeeperNodeRestarts|SeatkeeperNodeFailed"']
    equal: [cluster, cell, node]
  # Without a leader nothing of the shard can be as it should.
  - source_matchers: ['alertname = SeatkeeperNoLeader']
    target_matchers: ['alertname =~ "SeatkeeperQuorumAtRisk|SeatkeeperVoteAwaited|SeatkeeperReplicaLagging|SeatkeeperReplicaNotReady"']
    equal: [cluster, cell, shard]
  - source_matchers: ['alertname = SeatkeeperNoLeader']
    target_matchers: ['alertname =~ "SeatkeeperHoldLatency|SeatkeeperRefusals|SeatkeeperSaleStandsStill|SeatkeeperDoorStandsStill|SeatkeeperGatewayWithoutNodes"']
    equal: [cluster, cell]
