package io.seatkeeper.server.personaldata.buyers;

import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.mail.notifications.LostOrderEndpoint;
import io.seatkeeper.server.mail.wiring.MailsFeature;
import io.seatkeeper.server.orders.checkout.CheckoutFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.personaldata.retention.BuyerRetentionTask;
import io.seatkeeper.server.personaldata.retention.EventRecordRetention;
import io.seatkeeper.server.personaldata.retention.InvoiceRetention;
import io.seatkeeper.server.personaldata.retention.OpenClaims;
import io.seatkeeper.server.personaldata.retention.RetentionReview;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.tickets.reissue.EndedKeyTask;
import io.seatkeeper.server.tickets.reissue.OrderReissuer;
import io.seatkeeper.server.tickets.reissue.ReissueEndpoint;
import io.seatkeeper.server.tickets.resale.ResaleFeature;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;

/** The routes and tasks for buyers' personal data. */
public final class BuyersFeature extends ApiFeature {
  private final OrderReissuer reissuer;
  private final InvoiceRetention invoices;

  public BuyersFeature(
      ApiContext context,
      EventDetailsFeature details,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      TicketsFeature tickets,
      CheckoutFeature checkout,
      PaymentsFeature payments,
      MailsFeature mails,
      ResaleFeature resale) {
    PersonalDataStore personalData = context.personalData();
    reissuer =
        new OrderReissuer(
            orders.service(),
            personalData,
            mails.notifications(),
            resale::resendTickets,
            context.time());
    schedule(
        new EndedKeyTask(
                context.shards(),
                orders.service(),
                reissuer,
                details.store(),
                context.background().newShare("reissue"),
                context.time())
            ::start);
    invoices =
        new InvoiceRetention(
            personalData, orders.retention(), context.orderIndex(), context.archive());
    OpenClaims claims =
        new OpenClaims(
            orders.retention(), payments.disputes(), context.decisions(), context.time());
    BuyerEndpoints buyers =
        new BuyerEndpoints(
            orders.service(),
            personalData,
            orders.retention(),
            mails.notifications(),
            checkout.checkoutForm(),
            checkout.checkoutGuard(),
            checkout.consents(),
            mails.mailGuard(),
            reissuer,
            new BuyerErasure(personalData, invoices),
            new ErasureGuard(orders.service(), personalData, claims, context.cells()));
    addRoutes(buyers.routes());
    addRoutes(new ReissueEndpoint(orders.service(), reissuer).route());
    checkout.checkoutGuard().setBuyerWriter(buyers::update);
    addRoutes(
        new EmailVerificationEndpoint(orders.service(), personalData, mails.notifications())
            .route());
    addRoutes(
        new LostOrderEndpoint(
                mails.linkRecovery(),
                mails.notifications(),
                context.proxies(),
                context.time(),
                mails.mailGuard())
            .route());
    OrderCheckIns checkIns = new OrderCheckIns(context.archive(), tickets.scans());
    addRoutes(
        new PersonalDataExportEndpoint(personalData, orders.service(), receipts.service(), checkIns)
            .route());
    schedule(
        new BuyerRetentionTask(
                context.shards(),
                orders.service(),
                personalData,
                orders.retention(),
                checkout.checkoutGuard(),
                claims,
                invoices,
                new EventRecordRetention(
                    personalData,
                    orders.retention(),
                    context.events(),
                    context.archive(),
                    context.time()),
                context.time(),
                context.cells().moves(),
                context.background())
            ::start);
    schedule(
        new RetentionReview(
                context.shards(),
                context.orderIndex(),
                personalData,
                orders.retention(),
                claims,
                invoices,
                checkout.checkoutGuard(),
                context.background(),
                context.time())
            ::start);
  }

  public OrderReissuer reissuer() {
    return reissuer;
  }

  public InvoiceRetention invoices() {
    return invoices;
  }
}
