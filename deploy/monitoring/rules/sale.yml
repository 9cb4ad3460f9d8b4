# Sales alerts. Each alert has a test in ../tests and a runbook in docs/OPERATIONS.md;
# docs/operators/monitoring.md says where its address comes from.
groups:
  # The objective: 99% of hold requests complete within a second. Overload rejections are fast and would
  # skew the ratio, so they are excluded here and have their own alert.
  - name: seatkeeper-holds
    rules:
      - record: cluster:seatkeeper_holds:rate1m
        expr: |
          sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_count{route=~"/v1/(events/[^/]+/)?(holds|purchases)", method="POST", status!~"429|503"}[1m]))
      - record: cluster:seatkeeper_holds:rate5m
        expr: |
          sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_count{route=~"/v1/(events/[^/]+/)?(holds|purchases)", method="POST", status!~"429|503"}[5m]))
      - record: cluster:seatkeeper_holds:rate1h
        expr: |
          sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_count{route=~"/v1/(events/[^/]+/)?(holds|purchases)", method="POST", status!~"429|503"}[1h]))
      - record: cluster:seatkeeper_holds_slow:ratio_rate1m
        expr: |
          1 - sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_bucket{route=~"/v1/(events/[^/]+/)?(holds|purchases)", method="POST", status!~"429|503", le="1.0"}[1m]))
          / cluster:seatkeeper_holds:rate1m
      - record: cluster:seatkeeper_holds_slow:ratio_rate5m
        expr: |
          1 - sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_bucket{route=~"/v1/(events/[^/]+/)?(holds|purchases)", method="POST", status!~"429|503", le="1.0"}[5m]))
          / cluster:seatkeeper_holds:rate5m
      - record: cluster:seatkeeper_holds_slow:ratio_rate1h
        expr: |
          1 - sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_bucket{route=~"/v1/(events/[^/]+/)?(holds|purchases)", method="POST", status!~"429|503", le="1.0"}[1h]))
          / cluster:seatkeeper_holds:rate1h

      # Fast burn: 14.4 times the error budget, over both five minutes and one minute.
      - alert: SeatkeeperHoldLatency
        expr: |
          cluster:seatkeeper_holds_slow:ratio_rate5m > 14.4 * 0.01
          and cluster:seatkeeper_holds_slow:ratio_rate1m > 14.4 * 0.01
          and cluster:seatkeeper_holds:rate5m > 1
        labels:
          severity: page
        annotations:
          summary: '{{ $value | humanizePercentage }} of the holds in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} took longer than a second in the last five minutes.'
          action: 'Check commit latency, disk and CPU on the leaders. If they are saturated, reduce concurrent requests from the shop.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperholdlatency'

      # Slow burn: three times the error budget, over both an hour and five minutes.
      - alert: SeatkeeperHoldLatency
        expr: |
          cluster:seatkeeper_holds_slow:ratio_rate1h > 3 * 0.01
          and cluster:seatkeeper_holds_slow:ratio_rate5m > 3 * 0.01
          and cluster:seatkeeper_holds:rate1h > 0.1
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value | humanizePercentage }} of the holds in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} took longer than a second in the last hour.'
          action: 'Find the bottleneck before the next large sale: disk, CPU or the network between nodes.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperholdlatency'

  # Stalled sales: there is demand and inventory, but nothing is sold.
  - name: seatkeeper-standstill
    rules:
      # Each node counts the places held in its whole cell, hence the maximum; requests are counted by the node that was asked, hence the sums.
      - record: cluster:seatkeeper_event_asked:increase1m
        expr: |
          max by (cluster, cell, event) (increase(seatkeeper_event_holds_total[1m]))
          + sum by (cluster, cell, event) (increase(seatkeeper_event_refusals_total[1m]))
          + sum by (cluster, cell, event) (increase(seatkeeper_event_asked_to_wait_total[1m]))

      # Many held seats with none free are no sold-out event: they come back when their holds end. A few are the end of a good sale.
      # A minute without a sale that lasts for two more: buyers need some time to pay when the sale opens, and a failover takes seconds.
      - alert: SeatkeeperSaleStandsStill
        expr: |
          (
            max by (cluster, cell, event) (seatkeeper_event_on_sale{event!="other", status="free"}) > 0
            or max by (cluster, cell, event) (seatkeeper_event_on_sale{event!="other", status="held"})
              > 0.1 * max by (cluster, cell, event) (seatkeeper_event_objects{event!="other", status="booked"})
          )
          and cluster:seatkeeper_event_asked:increase1m > 60
          and max by (cluster, cell, event) (increase(seatkeeper_event_bookings_total[1m])) == 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: 'The sale of {{ $labels.event }} in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has stalled: no bookings for three minutes despite demand, with {{ $value }} seats left.'
          action: 'Buy a ticket yourself and see which step fails: hold, order or payment.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepersalestandsstill'

      # Use the minimum: a partitioned node sees no admissions, and a restarted one has only begun measuring.
      - alert: SeatkeeperDoorStandsStill
        expr: min by (cluster, cell, event) (seatkeeper_room_door_still_seconds) > 60
        labels:
          severity: page
        annotations:
          summary: 'The waiting room of {{ $labels.event }} in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has admitted nobody for {{ $value | humanizeDuration }}, although seats are available and visitors are queuing.'
          action: 'Check hold latency, and whether the draw has finished.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperdoorstandsstill'

      # Pauses should last minutes, and no other alert reveals a forgotten one.
      - alert: SeatkeeperSalePaused
        expr: max by (cluster, cell, event) (seatkeeper_event_paused) > 0
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: 'The sale of {{ $labels.event }} in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has been paused for ten minutes, with {{ $value }} seats available.'
          action: 'Find out who paused it. Resume the sale if the pause is no longer needed.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepersalepaused'

      # Occasional failures are normal, so require at least a fifth of the payment requests.
      - alert: SeatkeeperPaymentProviderSilent
        expr: |
          sum by (cluster, cell) (increase(seatkeeper_payments_unanswered_total[5m])) > 4
          unless
            sum by (cluster, cell) (increase(seatkeeper_http_requests_seconds_count{route=~"/v1/events/[^/]+/orders/[^/]+/payment", method="POST"}[5m]))
            > 5 * sum by (cluster, cell) (increase(seatkeeper_payments_unanswered_total[5m]))
        labels:
          severity: page
        annotations:
          summary: 'The payment provider of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} failed to respond {{ $value | printf "%.0f" }} times in the last five minutes: buyers cannot pay.'
          action: 'Check the provider''s status page. If the outage lasts, pause the sale: open orders keep their seats until they expire.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperpaymentprovidersilent'

      # Idle nodes ask the provider every quarter of an hour: the alert comes before the first buyer, and ends half an hour after the last refusal.
      - alert: SeatkeeperPaymentProviderRefuses
        expr: sum by (cluster, cell) (increase(seatkeeper_payments_refused_total[30m])) > 0
        labels:
          severity: page
        annotations:
          summary: 'The payment provider is rejecting the keys, prices or methods of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }}: buyers may be unable to pay.'
          action: 'Check the node logs for the reason. Correct the provider''s keys, the event''s prices or the payment methods.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperpaymentproviderrefuses'

  - name: seatkeeper-sale
    rules:
      # What a gateway forwards is counted by the node that answers.
      - record: cluster:seatkeeper_refused:ratio_rate1m
        expr: |
          sum by (cluster, cell) (rate(seatkeeper_refused_total[1m]))
          / sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_count{route!="forwarded"}[1m]))
      - record: cluster:seatkeeper_refused_unplanned:ratio_rate1m
        expr: |
          sum by (cluster, cell) (rate(seatkeeper_refused_total{reason!="admission"}[1m]))
          / sum by (cluster, cell) (rate(seatkeeper_http_requests_seconds_count{route!="forwarded"}[1m]))

      # Admission control is expected to reject most requests in a large on-sale, so it does not page.
      - alert: SeatkeeperRefusals
        expr: cluster:seatkeeper_refused_unplanned:ratio_rate1m > 0.25
        for: 2m
        labels:
          severity: page
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests to {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} are rejected due to overload.'
          action: 'Check which limit was reached. Raise it if the nodes have spare capacity; otherwise keep it and reduce the traffic.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperrefusals'

      - alert: SeatkeeperRefusals
        expr: cluster:seatkeeper_refused:ratio_rate1m > 0.05
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests to {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} are rejected due to overload.'
          action: 'Compare the limit that was reached with the capacity of the nodes.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperrefusals'

      - alert: SeatkeeperRetryMemory
        expr: max by (cluster, cell, shard) (seatkeeper_requests_firm / seatkeeper_requests_capacity) > 0.7
        labels:
          severity: page
        annotations:
          summary: 'Bookings fill {{ $value | humanizePercentage }} of the idempotency cache of shard {{ $labels.shard }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }}. New purchases are rejected from 90%.'
          action: 'Raise retries.outcomes on every node, and restart them one at a time.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperretrymemory'

      - alert: SeatkeeperOrders
        expr: max by (cluster, cell, shard) (seatkeeper_orders) > 700000
        labels:
          severity: ticket
        annotations:
          summary: 'Shard {{ $labels.shard }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has {{ $value }} orders in memory. New orders are rejected at one million.'
          action: 'Find out why past events are not archived, or move a group of events to another shard.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperorders'

      # One node sends for its whole cell; the others report 0.
      - alert: SeatkeeperMailWaits
        expr: max by (cluster, cell) (seatkeeper_mail_waiting_seconds) > 900
        labels:
          severity: ticket
        annotations:
          summary: 'Email delivery in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has stalled: the oldest email has been queued for {{ $value | humanizeDuration }}.'
          action: 'Check the node logs for the mail server''s response. Delivery is retried automatically, and tickets remain available on the order page.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepermailwaits'

      # Other emails are still sent. Greylisting clears within minutes.
      - alert: SeatkeeperMailPutOff
        expr: max by (cluster, cell) (seatkeeper_mail_put_off) > 0
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: 'The mail server keeps deferring {{ $value }} emails to buyers of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }}.'
          action: 'Check its response in the node logs or the affected orders, such as an exhausted quota or an unverified sender.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepermailputoff'

      # A limit per second lifts by itself, well within this time.
      - alert: SeatkeeperMailThrottled
        expr: max by (cluster, cell) (seatkeeper_mail_throttled) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: 'The mail account of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} has reached its sending limit, so all email is paused.'
          action: 'Ask the provider for a higher limit, or connect another mail server. No email is lost.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepermailthrottled'

      # Each node counts the orders of its whole cell, hence the maximum.
      - alert: SeatkeeperRefundFailed
        expr: max by (cluster, cell) (seatkeeper_refunds_failed) > 0
        labels:
          severity: ticket
        annotations:
          summary: 'Refunds failed for {{ $value }} orders in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }}.'
          action: 'Open Refunds due in the box office. Refund the buyers another way, and record it there.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperrefundfailed'

      - alert: SeatkeeperDispute
        expr: max by (cluster, cell) (seatkeeper_disputes_open) > 0
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value }} disputes in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} await a response.'
          action: 'Find them under Refunds due in the box office, and respond in the payment provider''s dashboard before the deadline.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperdispute'

      - alert: SeatkeeperEventFenced
        expr: max by (cluster, cell, shard) (seatkeeper_events_fenced) > 0
        labels:
          severity: page
        annotations:
          summary: '{{ $value }} events in shard {{ $labels.shard }} of {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} are fenced: their sales have stopped until an operator intervenes.'
          action: 'Find the event (`fenced` in GET /v1/events), notify the shop and preserve the logs. Other events are unaffected.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepereventfenced'

      - alert: SeatkeeperSoldTwice
        # Counted since each node's start: it resolves when the nodes were started again.
        expr: max by (cluster, cell) (seatkeeper_sold_twice_total) > 0
        labels:
          severity: page
        annotations:
          summary: '{{ $value }} seats in {{ $labels.cluster }}{{ with $labels.cell }}/{{ . }}{{ end }} were sold twice.'
          action: 'Stop all sales of the event. Read the audit log before correcting anything.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepersoldtwice'
