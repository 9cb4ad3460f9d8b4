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
          "POST /v1/door",
          "POST /v1/events/{event}/messages/previews",
          // The fixture uses them once for each workspace.
          "POST /v1/keys",
          "POST /v1/charts/{chart}",
          // They operate the nodes, and know no orders.
          "DELETE /v1/keys/{name}",
          "POST /admin/session",
          "DELETE /admin/session",
          "POST /admin/account",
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
          "POST /v1/webhooks/{webhook}/deliveries",
          // One engine command each, about places without orders: the simulation has a model of it.
          "DELETE /v1/hold-tokens/{holdToken}",
          "POST /v1/hold-tokens/{holdToken}/extensions",
          "POST /v1/holds",
          "POST /v1/bookings",
          "POST /v1/releases",
          "POST /v1/events/{event}/status-changes",
          "POST /v1/status-changes",
          "PUT /v1/events/{event}/sale/schedule",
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
          // They store texts and pictures that no order or receipt has.
          "PUT /v1/profile",
          "POST /v1/pictures",
          "PUT /v1/texts/{language}/{text}",
          "DELETE /v1/texts/{language}/{text}",
          "PUT /v1/charts/{chart}/drawing",
          "DELETE /v1/charts/{chart}/drawing",
          // The ledger has one price for each event, and no discount codes: CodesTest,
          // OwnCodesTest.
          "PUT /v1/events/{event}/codes/{code}",
          "DELETE /v1/events/{event}/codes/{code}",
          "PUT /v1/events/{event}/code-lists/{list}",
          "DELETE /v1/events/{event}/code-lists/{list}",
          "PUT /v1/events/{event}/code-lists/{list}/codes",
          "PUT /v1/events/{event}/code-lists/{list}/import",
          // The ledger has five events for its whole run: OtherDatesTest, DeletedEventTest.
          "POST /v1/events/{event}/copies",
          "DELETE /v1/deleted-events/{event}",
          // The ledger knows no retention and no mails on request: BuyersTest, MailTest,
          // ReminderTest.
          "PUT /v1/events/{event}/orders/{order}/buyer/confirmation",
          "PUT /v1/events/{event}/orders/{order}/receipt/recipient",
          "PUT /v1/people/rule",
          "POST /v1/mails/orders",
          "POST /v1/events/{event}/orders/{order}/mails",
          "POST /v1/events/{event}/mails",
          "PUT /v1/events/{event}/mails/reminder",
          "DELETE /v1/events/{event}/mails/reminder",
          "PUT /v1/mails/reminder",
          // Phones decide at the door from the list that the test checks: DoorTest,
          // OfflineDoorsTest.
          "POST /v1/door/scans",
          "DELETE /v1/events/{event}/door-passes",
          // It needs Stripe, whose messages PaymentWalkTest walks through.
          "POST /v1/payments/webhook",
          // Other forms of the Seats.io calls that are driven, and its holds: SeatsioWireTest.
          "POST /seatsio/events/actions/create-multiple",
          "POST /seatsio/events/{event}",
          "POST /seatsio/charts/{chart}/version/draft/actions/publish",
          "POST /seatsio/hold-tokens",
          "POST /seatsio/hold-tokens/{token}",
          "POST /seatsio/events/actions/change-object-status",
          "POST /seatsio/events/groups/actions/book",
          "POST /seatsio/events/groups/actions/hold",
          "POST /seatsio/events/groups/actions/release",
          "POST /seatsio/events/groups/actions/change-object-status",
          "POST /seatsio/events/{event}/actions/hold",
          "POST /seatsio/events/{event}/actions/change-object-status",
          "POST /seatsio/events/{event}/actions/update-extra-data",
          "POST /seatsio/events/{event}/objects/{label}/actions/update-extra-data");

  private ExemptRoutes() {}
}
