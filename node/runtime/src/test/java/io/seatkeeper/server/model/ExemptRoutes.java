package io.seatkeeper.server.model;

import java.util.Set;

/** The routes other than GET that the model test does not drive, by reason. */
final class ExemptRoutes {
  static final Set<String> ALL =
      Set.of(
          // They change nothing: the body is a query.
          "POST /v1/people/search",
          "POST /v1/people/copy",
          "POST /v1/events/{event}/kept",
          "POST /v1/events/{event}/labels",
          "POST /v1/events/{event}/prices",
          "POST /v1/drawings/preview",
          "POST /v1/appearance/previews",
          "POST /v1/door",
          "POST /v1/events/{event}/messages/previews",
          // They operate the nodes, and know no orders.

          "DELETE /admin/session",
          "POST /admin/password-resets",
          "PUT /v1/connections/mail",
          "DELETE /v1/connections/mail",
          "PUT /v1/connections/cards",
          "DELETE /v1/connections/cards",
          "PUT /v1/connections/address",
          "POST /v1/connections/mail/tests",
          "POST /v1/connections/cards/tests",
          "POST /v1/cluster/shards/{shard}/transfer",
          "PUT /v1/cluster/nodes/{node}/drain",
          "PUT /v1/cluster/backup",
          "POST /v1/cluster/warm-up",
          "POST /v1/webhooks/{webhook}/deliveries",
          // The waiting room ends with a hold token, before there is an order.
          "POST /v1/events/{event}/line",
          "POST /v1/events/{event}/line/entries",
          "POST /v1/events/{event}/line/registrations",
          "PUT /v1/events/{event}/waiting-room",
          "PUT /v1/events/{event}/waiting-room/door",
          "POST /v1/events/{event}/waiting-room/guests",
          "PUT /v1/events/{event}/waiting-room/message",
          "POST /v1/events/{event}/waiting-room/extensions",
          "POST /v1/events/{event}/waiting-room/calls",
          "PUT /v1/events/{event}/waiting-room/registration",
          "POST /v1/events/{event}/waiting-room/codes",
          // They store pictures and drafts that no order or receipt has.
          "POST /v1/pictures",
          "PUT /v1/charts/{chart}/drawing",
          "DELETE /v1/charts/{chart}/drawing",
          "POST /seatsio/charts/{chart}/version/draft/actions/publish",
          // Staff enter the ledger's addresses, which need no confirmation: FreeOrderMailTest.
          "PUT /v1/events/{event}/orders/{order}/buyer/confirmation",
          // It changes only a list of payments that have no order: UnmatchedPaymentTest.
          "DELETE /v1/unmatched-payments/{payment}",
          // It needs Stripe, whose messages PaymentWalkTest walks through.
          "POST /v1/payments/webhook");

  private ExemptRoutes() {}
}
