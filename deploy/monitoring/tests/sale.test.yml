# promtool test rules deploy/monitoring/tests/sale.test.yml
# Each alert of ../rules/sale.yml: before, while it fires, after. `5x3` is four samples of 5.
rule_files: [../rules/sale.yml]
evaluation_interval: 15s

tests:
  # A fifth of the holds is slow for some minutes. Quick refusals do not hide it.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200"}'
        values: '0+1500x20 31500+1500x20 63000+1500x40'
      - series: 'seatkeeper_http_requests_seconds_bucket{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200", le="1.0"}'
        values: '0+1500x20 31200+1200x20 56700+1500x40'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="503"}'
        values: '0+60000x80'
      - series: 'seatkeeper_http_requests_seconds_bucket{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="503", le="1.0"}'
        values: '0+60000x80'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperHoldLatency, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperHoldLatency
        exp_alerts:
          - exp_labels: {cluster: main, severity: page}
            exp_annotations:
              summary: '20% of the holds in main took longer than a second in the last five minutes.'
              action: 'Check commit latency, disk and CPU on the leaders. If they are saturated, reduce concurrent requests from the shop.'
              runbook_url: 'https://wiki.example/operations#seatkeeperholdlatency'
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: '10% of the holds in main took longer than a second in the last hour.'
              action: 'Find the bottleneck before the next large sale: disk, CPU or the network between nodes.'
              runbook_url: 'https://wiki.example/operations#seatkeeperholdlatency'
      - eval_time: 13m
        alertname: SeatkeeperHoldLatency
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: '8.077% of the holds in main took longer than a second in the last hour.'
              action: 'Find the bottleneck before the next large sale: disk, CPU or the network between nodes.'
              runbook_url: 'https://wiki.example/operations#seatkeeperholdlatency'

  # A single slow hold of few is no reason to wake somebody.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200"}'
        values: '0x19 1x19 2x40'
      - series: 'seatkeeper_http_requests_seconds_bucket{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200", le="1.0"}'
        values: '0x19 0x59'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperHoldLatency, exp_alerts: []}
      - {eval_time: 6m, alertname: SeatkeeperHoldLatency, exp_alerts: []}

  # One hold of twenty is slow for an hour, then none.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200"}'
        values: '0+600x100'
      - series: 'seatkeeper_http_requests_seconds_bucket{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200", le="1.0"}'
        values: '0+600x20 12570+570x60 47370+600x18'
    alert_rule_test:
      - {eval_time: 20m, alertname: SeatkeeperHoldLatency, exp_alerts: []}
      - eval_time: 79m
        alertname: SeatkeeperHoldLatency
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: '4.917% of the holds in main took longer than a second in the last hour.'
              action: 'Find the bottleneck before the next large sale: disk, CPU or the network between nodes.'
              runbook_url: 'https://wiki.example/operations#seatkeeperholdlatency'
      - {eval_time: 90m, alertname: SeatkeeperHoldLatency, exp_alerts: []}

  # Seats are held and end unpaid for five minutes; then people can pay again. Each node counts all places, one of them late.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="free"}'
        values: '6214x60'
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="held"}'
        values: '300x60'
      - series: 'seatkeeper_event_objects{cluster="main", instance="n1", event="show", status="booked"}'
        values: '5000x60'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n1", event="show"}'
        values: '0+60x60'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n2", event="show"}'
        values: '0+50x60'
      - series: 'seatkeeper_event_refusals_total{cluster="main", instance="n1", event="show"}'
        values: '0+5x60'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n1", event="show"}'
        values: '0x60'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n1", event="show"}'
        values: '0+40x20 800x20 800+40x20'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n2", event="show"}'
        values: '0+30x20 600x20 600+30x20'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}
      - {eval_time: 7m30s, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}
      - eval_time: 9m
        alertname: SeatkeeperSaleStandsStill
        exp_alerts:
          - exp_labels: {cluster: main, event: show, severity: page}
            exp_annotations:
              summary: 'The sale of show in main has stalled: no bookings for three minutes despite demand, with 6214 seats left.'
              action: 'Buy a ticket yourself and see which step fails: hold, order or payment.'
              runbook_url: 'https://wiki.example/operations#seatkeepersalestandsstill'
      - {eval_time: 12m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}

  # Nobody is let in: all are asked to wait, at two nodes, and nothing is held.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="free"}'
        values: '20000x40'
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="held"}'
        values: '0x40'
      - series: 'seatkeeper_event_objects{cluster="main", instance="n1", event="show", status="booked"}'
        values: '0x40'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_refusals_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n1", event="show"}'
        values: '0x8 0+10x32'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n2", event="show"}'
        values: '0x8 0+10x32'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
    alert_rule_test:
      - {eval_time: 3m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}
      - eval_time: 7m
        alertname: SeatkeeperSaleStandsStill
        exp_alerts:
          - exp_labels: {cluster: main, event: show, severity: page}
            exp_annotations:
              summary: 'The sale of show in main has stalled: no bookings for three minutes despite demand, with 20000 seats left.'
              action: 'Buy a ticket yourself and see which step fails: hold, order or payment.'
              runbook_url: 'https://wiki.example/operations#seatkeepersalestandsstill'

  # Everything is in baskets, and nobody gets to pay.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="free"}'
        values: '0x40'
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="held"}'
        values: '19000x40'
      - series: 'seatkeeper_event_objects{cluster="main", instance="n1", event="show", status="booked"}'
        values: '1000x40'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_refusals_total{cluster="main", instance="n1", event="show"}'
        values: '0+100x40'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
    alert_rule_test:
      - eval_time: 7m
        alertname: SeatkeeperSaleStandsStill
        exp_alerts:
          - exp_labels: {cluster: main, event: show, severity: page}
            exp_annotations:
              summary: 'The sale of show in main has stalled: no bookings for three minutes despite demand, with 19000 seats left.'
              action: 'Buy a ticket yourself and see which step fails: hold, order or payment.'
              runbook_url: 'https://wiki.example/operations#seatkeepersalestandsstill'

  # Nobody comes, or a few who look around.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="free"}'
        values: '6214x40'
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="held"}'
        values: '300x40'
      - series: 'seatkeeper_event_objects{cluster="main", instance="n1", event="show", status="booked"}'
        values: '5000x40'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n1", event="show"}'
        values: '0+2x40'
      - series: 'seatkeeper_event_refusals_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}
      - {eval_time: 9m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}

  # The sale is paused, and people go on asking.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="free"}'
        values: '0x40'
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="held"}'
        values: '0x40'
      - series: 'seatkeeper_event_objects{cluster="main", instance="n1", event="show", status="booked"}'
        values: '5000x40'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_refusals_total{cluster="main", instance="n1", event="show"}'
        values: '0+500x40'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n1", event="show"}'
        values: '0+500x40'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}
      - {eval_time: 9m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}

  # Sold out but for the last baskets, and a crowd still asks.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="free"}'
        values: '0x40'
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="held"}'
        values: '40x40'
      - series: 'seatkeeper_event_objects{cluster="main", instance="n1", event="show", status="booked"}'
        values: '19960x40'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_refusals_total{cluster="main", instance="n1", event="show"}'
        values: '0+500x40'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n1", event="show"}'
        values: '0+500x40'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}
      - {eval_time: 9m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}

  # A new leader is elected: nothing is sold for three quarters of a minute.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="free"}'
        values: '6214x40'
      - series: 'seatkeeper_event_on_sale{cluster="main", instance="n1", event="show", status="held"}'
        values: '300x40'
      - series: 'seatkeeper_event_objects{cluster="main", instance="n1", event="show", status="booked"}'
        values: '5000x40'
      - series: 'seatkeeper_event_holds_total{cluster="main", instance="n1", event="show"}'
        values: '0+60x40'
      - series: 'seatkeeper_event_refusals_total{cluster="main", instance="n1", event="show"}'
        values: '0+5x40'
      - series: 'seatkeeper_event_asked_to_wait_total{cluster="main", instance="n1", event="show"}'
        values: '0x40'
      - series: 'seatkeeper_event_bookings_total{cluster="main", instance="n1", event="show"}'
        values: '0+40x17 680x3 680+40x20'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}
      - {eval_time: 9m, alertname: SeatkeeperSaleStandsStill, exp_alerts: []}

  # Admission lets in as many as it was told to, at nodes and at a gateway: a ticket, however many come.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_refused_total{cluster="main", instance="n1", reason="admission"}'
        values: '0x20 0+500x20 10000x20'
      - series: 'seatkeeper_refused_total{cluster="main", instance="g1", reason="admission"}'
        values: '0x20 0+500x20 10000x20'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="503"}'
        values: '0x20 0+500x20 10000x20'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200"}'
        values: '0+1000x60'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="g1", route="none", method="POST", status="503"}'
        values: '0x20 0+500x20 10000x20'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="g1", route="forwarded", method="POST", status="200"}'
        values: '0+1000x60'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperRefusals, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperRefusals
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: '50% of requests to main are rejected due to overload.'
              action: 'Compare the limit that was reached with the capacity of the nodes.'
              runbook_url: 'https://wiki.example/operations#seatkeeperrefusals'
      - {eval_time: 13m, alertname: SeatkeeperRefusals, exp_alerts: []}

  # A third of the requests is refused for some minutes: a page, and the ticket it inhibits.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_refused_total{cluster="main", instance="n1", reason="requests-in-progress"}'
        values: '0x20 0+500x20 10000x20'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="503"}'
        values: '0x20 0+500x20 10000x20'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200"}'
        values: '0+1000x60'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperRefusals, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperRefusals
        exp_alerts:
          - exp_labels: {cluster: main, severity: page}
            exp_annotations:
              summary: '33.33% of requests to main are rejected due to overload.'
              action: 'Check which limit was reached. Raise it if the nodes have spare capacity; otherwise keep it and reduce the traffic.'
              runbook_url: 'https://wiki.example/operations#seatkeeperrefusals'
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: '33.33% of requests to main are rejected due to overload.'
              action: 'Compare the limit that was reached with the capacity of the nodes.'
              runbook_url: 'https://wiki.example/operations#seatkeeperrefusals'
      - {eval_time: 13m, alertname: SeatkeeperRefusals, exp_alerts: []}

  # A tenth is refused: a ticket.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_refused_total{cluster="main", instance="n1", reason="queue"}'
        values: '0x20 0+100x20 2000x20'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/holds", method="POST", status="200"}'
        values: '0+1000x60'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperRefusals, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperRefusals
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: '10% of requests to main are rejected due to overload.'
              action: 'Compare the limit that was reached with the capacity of the nodes.'
              runbook_url: 'https://wiki.example/operations#seatkeeperrefusals'
      - {eval_time: 13m, alertname: SeatkeeperRefusals, exp_alerts: []}

  # A shard's memory for retries fills, and is made larger.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_requests_firm{cluster="main", instance="n1", shard="s1"}'
        values: '1000000+100000x9 1900000x10'
      - series: 'seatkeeper_requests_capacity{cluster="main", instance="n1", shard="s1"}'
        values: '2000000x9 4000000x10'
      - series: 'seatkeeper_requests_firm{cluster="main", instance="n1", shard="s2"}'
        values: '1000000x20'
      - series: 'seatkeeper_requests_capacity{cluster="main", instance="n1", shard="s2"}'
        values: '2000000x20'
    alert_rule_test:
      - {eval_time: 4m, alertname: SeatkeeperRetryMemory, exp_alerts: []}
      - eval_time: 5m
        alertname: SeatkeeperRetryMemory
        exp_alerts:
          - exp_labels: {cluster: main, shard: s1, severity: page}
            exp_annotations:
              summary: 'Bookings fill 75% of the idempotency cache of shard s1 of main. New purchases are rejected from 90%.'
              action: 'Raise retries.outcomes on every node, and restart them one at a time.'
              runbook_url: 'https://wiki.example/operations#seatkeeperretrymemory'
      - {eval_time: 12m, alertname: SeatkeeperRetryMemory, exp_alerts: []}

  # Orders pile up in one shard until an old event is deleted.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_orders{cluster="main", instance="n1", shard="s1"}'
        values: '500000+50000x7 100000x10'
      - series: 'seatkeeper_orders{cluster="main", instance="n1", shard="s2"}'
        values: '600000x20'
    alert_rule_test:
      - {eval_time: 4m, alertname: SeatkeeperOrders, exp_alerts: []}
      - eval_time: 5m
        alertname: SeatkeeperOrders
        exp_alerts:
          - exp_labels: {cluster: main, shard: s1, severity: ticket}
            exp_annotations:
              summary: 'Shard s1 of main has 750000 orders in memory. New orders are rejected at one million.'
              action: 'Find out why past events are not archived, or move a group of events to another shard.'
              runbook_url: 'https://wiki.example/operations#seatkeeperorders'
      - {eval_time: 8m, alertname: SeatkeeperOrders, exp_alerts: []}

  # The mail server is away for half an hour; the other node sends no mail.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_mail_waiting_seconds{cluster="main", instance="n1"}'
        values: '0+60x30 0x10'
      - series: 'seatkeeper_mail_waiting_seconds{cluster="main", instance="n2"}'
        values: '0x40'
    alert_rule_test:
      - {eval_time: 15m, alertname: SeatkeeperMailWaits, exp_alerts: []}
      - eval_time: 20m
        alertname: SeatkeeperMailWaits
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'Email delivery in main has stalled: the oldest email has been queued for 20m 0s.'
              action: 'Check the node logs for the mail server''s response. Delivery is retried automatically, and tickets remain available on the order page.'
              runbook_url: 'https://wiki.example/operations#seatkeepermailwaits'
      - {eval_time: 32m, alertname: SeatkeeperMailWaits, exp_alerts: []}

  # The mail account's quota is full for an hour. Before, one mail had to come twice.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_mail_put_off{cluster="main", instance="n1"}'
        values: '1x5 0x5 7x60 0x20'
      - series: 'seatkeeper_mail_put_off{cluster="main", instance="n2"}'
        values: '0x90'
    alert_rule_test:
      - {eval_time: 35m, alertname: SeatkeeperMailPutOff, exp_alerts: []}
      - eval_time: 50m
        alertname: SeatkeeperMailPutOff
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'The mail server keeps deferring 7 emails to buyers of main.'
              action: 'Check its response in the node logs or the affected orders, such as an exhausted quota or an unverified sender.'
              runbook_url: 'https://wiki.example/operations#seatkeepermailputoff'
      - {eval_time: 80m, alertname: SeatkeeperMailPutOff, exp_alerts: []}

  # A brief rate limit, and later the daily quota.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_mail_throttled{cluster="main", instance="n1"}'
        values: '1x2 0x5 1x20 0x5'
    alert_rule_test:
      - {eval_time: 10m, alertname: SeatkeeperMailThrottled, exp_alerts: []}
      - eval_time: 20m
        alertname: SeatkeeperMailThrottled
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'The mail account of main has reached its sending limit, so all email is paused.'
              action: 'Ask the provider for a higher limit, or connect another mail server. No email is lost.'
              runbook_url: 'https://wiki.example/operations#seatkeepermailthrottled'
      - {eval_time: 33m, alertname: SeatkeeperMailThrottled, exp_alerts: []}

  # Two refunds come back, and a person returns the money otherwise. One node hears of it later.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_refunds_failed{cluster="main", instance="n1"}'
        values: '0x4 2x10 0x10'
      - series: 'seatkeeper_refunds_failed{cluster="main", instance="n2"}'
        values: '0x5 2x10 0x10'
    alert_rule_test:
      - {eval_time: 3m, alertname: SeatkeeperRefundFailed, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperRefundFailed
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: 'Refunds failed for 2 orders in main.'
              action: 'Open Refunds due in the box office. Refund the buyers another way, and record it there.'
              runbook_url: 'https://wiki.example/operations#seatkeeperrefundfailed'
      - {eval_time: 20m, alertname: SeatkeeperRefundFailed, exp_alerts: []}

  # A bank takes a payment back, and the organiser answers.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_disputes_open{cluster="main", instance="n1"}'
        values: '0x4 1x10 0x10'
      - series: 'seatkeeper_disputes_open{cluster="main", instance="n2"}'
        values: '0x4 1x10 0x10'
    alert_rule_test:
      - {eval_time: 3m, alertname: SeatkeeperDispute, exp_alerts: []}
      - eval_time: 10m
        alertname: SeatkeeperDispute
        exp_alerts:
          - exp_labels: {cluster: main, severity: ticket}
            exp_annotations:
              summary: '1 disputes in main await a response.'
              action: 'Find them under Refunds due in the box office, and respond in the payment provider''s dashboard before the deadline.'
              runbook_url: 'https://wiki.example/operations#seatkeeperdispute'
      - {eval_time: 20m, alertname: SeatkeeperDispute, exp_alerts: []}

  # An event is fenced on all replicas, and deleted later.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_events_fenced{cluster="main", instance="n1", shard="s1"}'
        values: '0x4 1x10 0x10'
      - series: 'seatkeeper_events_fenced{cluster="main", instance="n2", shard="s1"}'
        values: '0x4 1x10 0x10'
      - series: 'seatkeeper_events_fenced{cluster="main", instance="n1", shard="s2"}'
        values: '0x24'
    alert_rule_test:
      - {eval_time: 15s, alertname: SeatkeeperEventFenced, exp_alerts: []}
      - eval_time: 30s
        alertname: SeatkeeperEventFenced
        exp_alerts:
          - exp_labels: {cluster: main, shard: s1, severity: page}
            exp_annotations:
              summary: '1 events in shard s1 of main are fenced: their sales have stopped until an operator intervenes.'
              action: 'Find the event (`fenced` in GET /v1/events), notify the shop and preserve the logs. Other events are unaffected.'
              runbook_url: 'https://wiki.example/operations#seatkeepereventfenced'
      - {eval_time: 90s, alertname: SeatkeeperEventFenced, exp_alerts: []}

  # A seat is sold twice; the count begins anew when the node is started again.
  - interval: 5s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_sold_twice_total{cluster="main", instance="n1"}'
        values: '0x4 1x10 0x10'
      - series: 'seatkeeper_sold_twice_total{cluster="main", instance="n2"}'
        values: '0x24'
    alert_rule_test:
      - {eval_time: 15s, alertname: SeatkeeperSoldTwice, exp_alerts: []}
      - eval_time: 30s
        alertname: SeatkeeperSoldTwice
        exp_alerts:
          - exp_labels: {cluster: main, severity: page}
            exp_annotations:
              summary: '1 seats in main were sold twice.'
              action: 'Stop all sales of the event. Read the audit log before correcting anything.'
              runbook_url: 'https://wiki.example/operations#seatkeepersoldtwice'
      - {eval_time: 90s, alertname: SeatkeeperSoldTwice, exp_alerts: []}

  # The door of a waiting room stands still for three minutes; a node that was started again in between notices later.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_room_door_still_seconds{cluster="main", instance="n1", event="show"}'
        values: '0x4 0+15x12 0x20'
      - series: 'seatkeeper_room_door_still_seconds{cluster="main", instance="n2", event="show"}'
        values: '0x6 0+15x10 0x20'
    alert_rule_test:
      - {eval_time: 2m15s, alertname: SeatkeeperDoorStandsStill, exp_alerts: []}
      - eval_time: 3m
        alertname: SeatkeeperDoorStandsStill
        exp_alerts:
          - exp_labels: {cluster: main, event: show, severity: page}
            exp_annotations:
              summary: 'The waiting room of show in main has admitted nobody for 1m 15s, although seats are available and visitors are queuing.'
              action: 'Check hold latency, and whether the draw has finished.'
              runbook_url: 'https://wiki.example/operations#seatkeeperdoorstandsstill'
      - {eval_time: 6m, alertname: SeatkeeperDoorStandsStill, exp_alerts: []}

  # One node is cut off and sees no door move. The others do.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_room_door_still_seconds{cluster="main", instance="n1", event="show"}'
        values: '0+15x40'
      - series: 'seatkeeper_room_door_still_seconds{cluster="main", instance="n2", event="show"}'
        values: '0x40'
    alert_rule_test:
      - {eval_time: 5m, alertname: SeatkeeperDoorStandsStill, exp_alerts: []}

  # A sale is paused for a quarter of an hour, another one for five minutes.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_event_paused{cluster="main", instance="n1", event="gala"}'
        values: '0x4 412x14 0x10'
      - series: 'seatkeeper_event_paused{cluster="main", instance="n2", event="gala"}'
        values: '0x4 412x14 0x10'
      - series: 'seatkeeper_event_paused{cluster="main", instance="n1", event="show"}'
        values: '0x4 90x4 0x20'
    alert_rule_test:
      - {eval_time: 14m, alertname: SeatkeeperSalePaused, exp_alerts: []}
      - eval_time: 16m
        alertname: SeatkeeperSalePaused
        exp_alerts:
          - exp_labels: {cluster: main, event: gala, severity: ticket}
            exp_annotations:
              summary: 'The sale of gala in main has been paused for ten minutes, with 412 seats available.'
              action: 'Find out who paused it. Resume the sale if the pause is no longer needed.'
              runbook_url: 'https://wiki.example/operations#seatkeepersalepaused'
      - {eval_time: 21m, alertname: SeatkeeperSalePaused, exp_alerts: []}

  # The provider answers nobody for six minutes: neither the few who pay at one node nor the other node, which looks after them.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_payments_unanswered_total{cluster="main", instance="n1"}'
        values: '0x8 0+1x24 24x40'
      - series: 'seatkeeper_payments_unanswered_total{cluster="main", instance="n2"}'
        values: '0x8 0+1x24 24x40'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/orders/{order}/payment", method="POST", status="202"}'
        values: '0+1x74'
    alert_rule_test:
      - {eval_time: 2m, alertname: SeatkeeperPaymentProviderSilent, exp_alerts: []}
      - eval_time: 8m
        alertname: SeatkeeperPaymentProviderSilent
        exp_alerts:
          - exp_labels: {cluster: main, severity: page}
            exp_annotations:
              summary: 'The payment provider of main failed to respond 40 times in the last five minutes: buyers cannot pay.'
              action: 'Check the provider''s status page. If the outage lasts, pause the sale: open orders keep their seats until they expire.'
              runbook_url: 'https://wiki.example/operations#seatkeeperpaymentprovidersilent'
      - {eval_time: 15m, alertname: SeatkeeperPaymentProviderSilent, exp_alerts: []}

  # Somebody rolled the provider's key: one node hears so every quarter of an hour, until it has the new one.
  - interval: 1m
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_payments_refused_total{cluster="main", instance="n1"}'
        values: '0x10 1x15 2x60'
      - series: 'seatkeeper_payments_refused_total{cluster="main", instance="n2"}'
        values: '0x85'
    alert_rule_test:
      - {eval_time: 8m, alertname: SeatkeeperPaymentProviderRefuses, exp_alerts: []}
      - eval_time: 20m
        alertname: SeatkeeperPaymentProviderRefuses
        exp_alerts:
          - exp_labels: {cluster: main, severity: page}
            exp_annotations:
              summary: 'The payment provider is rejecting the keys, prices or methods of main: buyers may be unable to pay.'
              action: 'Check the node logs for the reason. Correct the provider''s keys, the event''s prices or the payment methods.'
              runbook_url: 'https://wiki.example/operations#seatkeeperpaymentproviderrefuses'
      - {eval_time: 75m, alertname: SeatkeeperPaymentProviderRefuses, exp_alerts: []}

  # One call in ten is lost in the rush of an opening; all others are answered.
  - interval: 15s
    external_labels: {runbooks: 'https://wiki.example/operations'}
    input_series:
      - series: 'seatkeeper_payments_unanswered_total{cluster="main", instance="n1"}'
        values: '0+10x40'
      - series: 'seatkeeper_http_requests_seconds_count{cluster="main", instance="n1", route="/v1/events/{event}/orders/{order}/payment", method="POST", status="200"}'
        values: '0+100x40'
    alert_rule_test:
      - {eval_time: 8m, alertname: SeatkeeperPaymentProviderSilent, exp_alerts: []}
