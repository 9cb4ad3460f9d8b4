# What buyers notice. Each alert has a test in ../tests and a runbook in docs/OPERATIONS.md;
# docs/operators/monitoring.md says where its address comes from.
groups:
  # The objective: 99 of 100 requests for a hold are answered within a second. Requests that are refused for overload are
  # quick and would flatter it, so they are left out here and have an alert of their own.
  - name: seatkeeper-holds
    rules:
      - record: cluster:seatkeeper_holds:rate1m
        expr: |
          sum by (cluster) (rate(seatkeeper_http_requests_seconds_count{route=~"/v1/(events/[^/]+/)?holds", method="POST", status!~"429|503"}[1m]))
      - record: cluster:seatkeeper_holds:rate5m
        expr: |
          sum by (cluster) (rate(seatkeeper_http_requests_seconds_count{route=~"/v1/(events/[^/]+/)?holds", method="POST", status!~"429|503"}[5m]))
      - record: cluster:seatkeeper_holds:rate1h
        expr: |
          sum by (cluster) (rate(seatkeeper_http_requests_seconds_count{route=~"/v1/(events/[^/]+/)?holds", method="POST", status!~"429|503"}[1h]))
      - record: cluster:seatkeeper_holds_slow:ratio_rate1m
        expr: |
          1 - sum by (cluster) (rate(seatkeeper_http_requests_seconds_bucket{route=~"/v1/(events/[^/]+/)?holds", method="POST", status!~"429|503", le="1.0"}[1m]))
          / cluster:seatkeeper_holds:rate1m
      - record: cluster:seatkeeper_holds_slow:ratio_rate5m
        expr: |
          1 - sum by (cluster) (rate(seatkeeper_http_requests_seconds_bucket{route=~"/v1/(events/[^/]+/)?holds", method="POST", status!~"429|503", le="1.0"}[5m]))
          / cluster:seatkeeper_holds:rate5m
      - record: cluster:seatkeeper_holds_slow:ratio_rate1h
        expr: |
          1 - sum by (cluster) (rate(seatkeeper_http_requests_seconds_bucket{route=~"/v1/(events/[^/]+/)?holds", method="POST", status!~"429|503", le="1.0"}[1h]))
          / cluster:seatkeeper_holds:rate1h

      # Fast: 14.4 times what the objective allows, over five minutes and still in the last one.
      - alert: SeatkeeperHoldLatency
        expr: |
          cluster:seatkeeper_holds_slow:ratio_rate5m > 14.4 * 0.01
          and cluster:seatkeeper_holds_slow:ratio_rate1m > 14.4 * 0.01
          and cluster:seatkeeper_holds:rate5m > 1
        labels:
          severity: page
        annotations:
          summary: '{{ $value | humanizePercentage }} of the holds in {{ $labels.cluster }} took longer than a second in the last five minutes.'
          action: 'Look at commit latency, disks and processors of the leaders. Are they full: have the shop send fewer at a time.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperholdlatency'

      # Slow: three times what the objective allows, over an hour and still in the last five minutes.
      - alert: SeatkeeperHoldLatency
        expr: |
          cluster:seatkeeper_holds_slow:ratio_rate1h > 3 * 0.01
          and cluster:seatkeeper_holds_slow:ratio_rate5m > 3 * 0.01
          and cluster:seatkeeper_holds:rate1h > 0.1
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value | humanizePercentage }} of the holds in {{ $labels.cluster }} took longer than a second in the last hour.'
          action: 'Find what is slow before the next big sale: disk, processor, network between the nodes.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperholdlatency'

  # People ask for seats, seats are left, and none is sold: whatever the reason, buyers go home without a ticket.
  - name: seatkeeper-standstill
    rules:
      # Each node counts the places held in the whole cluster, hence the maximum; requests are counted by the node that was asked, hence the sums.
      - record: cluster:seatkeeper_event_asked:increase1m
        expr: |
          max by (cluster, event) (increase(seatkeeper_event_holds_total[1m]))
          + sum by (cluster, event) (increase(seatkeeper_event_refusals_total[1m]))
          + sum by (cluster, event) (increase(seatkeeper_event_asked_to_wait_total[1m]))

      # Many held seats with none free are no sold-out event: they come back when their holds end. A few are the end of a good sale.
      # A minute without a sale that lasts for two more: buyers need some time to pay when the sale opens, and a failover takes seconds.
      - alert: SeatkeeperSaleStandsStill
        expr: |
          (
            max by (cluster, event) (seatkeeper_event_on_sale{event!="other", status="free"}) > 0
            or max by (cluster, event) (seatkeeper_event_on_sale{event!="other", status="held"})
              > 0.1 * max by (cluster, event) (seatkeeper_event_objects{event!="other", status="booked"})
          )
          and cluster:seatkeeper_event_asked:increase1m > 60
          and max by (cluster, event) (increase(seatkeeper_event_bookings_total[1m])) == 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: 'The sale of {{ $labels.event }} in {{ $labels.cluster }} stands still: nothing was sold for three minutes, although {{ $value }} seats are left and people ask for them.'
          action: 'Buy a ticket yourself and see which step fails: hold, order or payment.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepersalestandsstill'

      # Every node sees all doors. One that is cut off sees none move, and one that was started again has just begun to look: hence the minimum.
      - alert: SeatkeeperDoorStandsStill
        expr: min by (cluster, event) (seatkeeper_room_door_still_seconds) > 60
        labels:
          severity: page
        annotations:
          summary: 'The waiting room of {{ $labels.event }} in {{ $labels.cluster }} lets nobody in: its door has not moved for {{ $value | humanizeDuration }}, although seats are free and people wait.'
          action: 'See whether holds are answered slowly, and whether the draw has ended.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperdoorstandsstill'

      # A pause is for minutes. Whoever pauses in the hurry of the night may forget it: nothing else shows that nobody can buy.
      - alert: SeatkeeperSalePaused
        expr: max by (cluster, event) (seatkeeper_event_paused) > 0
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: 'The sale of {{ $labels.event }} in {{ $labels.cluster }} has been paused for ten minutes. Buyers could have {{ $value }} places.'
          action: 'Ask who paused it. If nobody needs the pause, put the event on sale again.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepersalepaused'

      # Some calls fail on any good night: these are more than a fifth of the payments that buyers ask for.
      - alert: SeatkeeperPaymentProviderSilent
        expr: |
          sum by (cluster) (increase(seatkeeper_payments_unanswered_total[5m])) > 4
          unless
            sum by (cluster) (increase(seatkeeper_http_requests_seconds_count{route=~"/v1/events/[^/]+/orders/[^/]+/payment", method="POST"}[5m]))
            > 5 * sum by (cluster) (increase(seatkeeper_payments_unanswered_total[5m]))
        labels:
          severity: page
        annotations:
          summary: 'The payment provider of {{ $labels.cluster }} did not answer {{ $value | printf "%.0f" }} times in the last five minutes: buyers cannot pay.'
          action: 'Look at the provider''s status page. If it takes long, pause the sale: orders that are open keep their seats for their time.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperpaymentprovidersilent'

      # Idle nodes ask the provider every quarter of an hour: the alert comes before the first buyer, and ends half an hour after the last refusal.
      - alert: SeatkeeperPaymentProviderRefuses
        expr: sum by (cluster) (increase(seatkeeper_payments_refused_total[30m])) > 0
        labels:
          severity: page
        annotations:
          summary: 'The payment provider refuses the keys or the prices of {{ $labels.cluster }}: buyers cannot pay with a card.'
          action: 'Read in the log of the nodes what it refuses. Correct the file with its keys, or the prices of the event.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperpaymentproviderrefuses'

  - name: seatkeeper-sale
    rules:
      # What a gateway forwards is counted by the node that answers.
      - record: cluster:seatkeeper_refused:ratio_rate1m
        expr: |
          sum by (cluster) (rate(seatkeeper_refused_total[1m]))
          / sum by (cluster) (rate(seatkeeper_http_requests_seconds_count{route!="forwarded"}[1m]))
      - record: cluster:seatkeeper_refused_unplanned:ratio_rate1m
        expr: |
          sum by (cluster) (rate(seatkeeper_refused_total{reason!="admission"}[1m]))
          / sum by (cluster) (rate(seatkeeper_http_requests_seconds_count{route!="forwarded"}[1m]))

      # Admission refuses as many as it was told to: at a big on-sale most of them, and nobody must get up for that.
      - alert: SeatkeeperRefusals
        expr: cluster:seatkeeper_refused_unplanned:ratio_rate1m > 0.25
        for: 2m
        labels:
          severity: page
        annotations:
          summary: '{{ $value | humanizePercentage }} of the requests to {{ $labels.cluster }} are refused for overload.'
          action: 'See which reason it is. If the nodes have room, raise that limit; if not, it protects the sale: slow the crowd down.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperrefusals'

      - alert: SeatkeeperRefusals
        expr: cluster:seatkeeper_refused:ratio_rate1m > 0.05
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value | humanizePercentage }} of the requests to {{ $labels.cluster }} are refused for overload.'
          action: 'Compare the limit that refuses with what the nodes can do.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperrefusals'

      - alert: SeatkeeperRetryMemory
        expr: max by (cluster, shard) (seatkeeper_requests_firm / seatkeeper_requests_capacity) > 0.7
        labels:
          severity: page
        annotations:
          summary: 'Bookings fill {{ $value | humanizePercentage }} of the memory for retries of shard {{ $labels.shard }} of {{ $labels.cluster }}. From 90% on nobody can begin a purchase there.'
          action: 'Raise retries.outcomes on every node and start them again, one by one.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperretrymemory'

      - alert: SeatkeeperOrders
        expr: max by (cluster, shard) (seatkeeper_orders) > 700000
        labels:
          severity: ticket
        annotations:
          summary: 'Shard {{ $labels.shard }} of {{ $labels.cluster }} keeps {{ $value }} orders. With a million it opens no more.'
          action: 'Find out why past events are not archived, or move a group of events to another shard.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperorders'

      # One node sends for the whole cluster; the others tell 0.
      - alert: SeatkeeperMailWaits
        expr: max by (cluster) (seatkeeper_mail_waiting_seconds) > 900
        labels:
          severity: ticket
        annotations:
          summary: 'Buyers of {{ $labels.cluster }} get no mail: the oldest one has waited for {{ $value | humanizeDuration }}.'
          action: 'Read what the mail server says in the log of the nodes. Mails go by themselves once it takes them; buyers have their tickets on the page of their order.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepermailwaits'

      # The other mails go on. A server that only wants to see whether somebody comes again takes a mail within some minutes.
      - alert: SeatkeeperMailPutOff
        expr: max by (cluster) (seatkeeper_mail_put_off) > 0
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: 'The mail server refuses {{ $value }} mails to buyers of {{ $labels.cluster }}, again and again.'
          action: 'Read what it answers in the log of the nodes, or in the orders of these buyers: a full quota or an unverified sender, for one.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepermailputoff'

      # A limit per second lifts by itself, well within this time.
      - alert: SeatkeeperMailThrottled
        expr: max by (cluster) (seatkeeper_mail_throttled) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: 'The mail account of {{ $labels.cluster }} has reached its sending limit, so all email is paused.'
          action: 'Ask the provider for a higher limit, or connect another mail server. No email is lost.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepermailthrottled'

      # Each node counts the orders of the whole cluster, hence the maximum.
      - alert: SeatkeeperRefundFailed
        expr: max by (cluster) (seatkeeper_refunds_failed) > 0
        labels:
          severity: ticket
        annotations:
          summary: 'The refunds of {{ $value }} orders in {{ $labels.cluster }} came back: these buyers have no money yet.'
          action: 'Open Refunds due in the box office. Return the money another way, and note it there.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperrefundfailed'

      - alert: SeatkeeperDispute
        expr: max by (cluster) (seatkeeper_disputes_open) > 0
        labels:
          severity: ticket
        annotations:
          summary: 'Banks take {{ $value }} payments in {{ $labels.cluster }} back, unless the organiser answers in time.'
          action: 'Open Refunds due in the box office, which lists them, and answer in the Dashboard of the payment provider.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeeperdispute'

      - alert: SeatkeeperEventFenced
        expr: max by (cluster, shard) (seatkeeper_events_fenced) > 0
        labels:
          severity: page
        annotations:
          summary: '{{ $value }} events in shard {{ $labels.shard }} of {{ $labels.cluster }} are fenced: they sell nothing until somebody decides.'
          action: 'Find the event (`fenced` in GET /v1/events), tell the shop, keep the logs. All other events go on.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepereventfenced'

      - alert: SeatkeeperSoldTwice
        # Counted since each node's start: it resolves when the nodes were started again.
        expr: max by (cluster) (seatkeeper_sold_twice_total) > 0
        labels:
          severity: page
        annotations:
          summary: '{{ $value }} seats in {{ $labels.cluster }} were sold while another order had them.'
          action: 'Stop the sale of the event for everybody. Read the audit trail before anything is corrected.'
          runbook_url: '{{ with $externalLabels.runbooks }}{{ . }}{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}#seatkeepersoldtwice'
