package io.seatkeeper.server.api.buyers;

import io.seatkeeper.server.api.checkout.CheckoutFeature;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.tickets.TicketsFeature;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;

/** The routes and tasks for buyers' personal data. */
public final class BuyersFeature extends ApiFeature {
  public BuyersFeature(
      ApiContext context,
      OrdersFeature feature,
      ReceiptsFeature receipts,
      TicketsFeature tickets,
      MailsFeature mails,
      CheckoutFeature checkout) {
    OrderService orders = feature.orders;
    PersonalDataStore people = context.personalData();
    addRoutes(
        new BuyerEndpoints(orders, people, feature.times, mails.desk, checkout, mails.guard)
            .routes());
    addRoutes(new EmailVerificationEndpoint(orders, people, mails.desk).route());
    addRoutes(
        new LostOrderEndpoint(
                mails.lost, mails.desk, context.proxies(), context.time(), mails.guard)
            .route());
    OrderCheckIns ins = new OrderCheckIns(context.archive(), tickets.scans);
    addRoutes(new PersonalDataExportEndpoint(people, orders, receipts.receipts, ins).route());
    schedule(
        new BuyerRetentionTask(
                context.shards(), orders, people, feature.times, checkout.guard, context.time())
            ::start);
  }
}
