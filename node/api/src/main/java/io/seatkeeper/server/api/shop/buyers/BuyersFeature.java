package io.seatkeeper.server.api.shop.buyers;

import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutForm;
import io.seatkeeper.server.api.shop.checkout.CheckoutGuard;
import io.seatkeeper.server.api.shop.checkout.MarketingConsents;
import io.seatkeeper.server.api.shop.mailguard.MailGuard;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.mails.OrderLinkRecovery;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.payments.DisputeStore;
import io.seatkeeper.server.api.shop.receipts.ReceiptService;
import io.seatkeeper.server.api.shop.tickets.ScanStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;

/** The routes and tasks for buyers' personal data. */
public final class BuyersFeature extends ApiFeature {
  private final OrderReissuer reissuer;

  public BuyersFeature(
      ApiContext context,
      OrderService orders,
      BuyerRetentionPolicy retention,
      ReceiptService receipts,
      ScanStore scans,
      NotificationService notifications,
      MailGuard mailGuard,
      OrderLinkRecovery linkRecovery,
      CheckoutForm checkoutForm,
      CheckoutGuard checkoutGuard,
      MarketingConsents consents,
      EventDetailsStore eventDetails,
      OrderReissuer.Recipients recipients,
      DisputeStore disputes) {
    PersonalDataStore personalData = context.personalData();
    reissuer = new OrderReissuer(orders, personalData, notifications, recipients, context.time());
    schedule(
        new EndedKeyTask(
                context.shards(),
                orders,
                reissuer,
                eventDetails,
                context.background().newShare("reissue"),
                context.time())
            ::start);
    InvoiceRetention invoices =
        new InvoiceRetention(personalData, retention, context.orderIndex(), context.archive());
    if (!context.cells().isStandalone()) {
      schedule(
          new CellErasures(
                  context.cells(), context.catalogue(), personalData, invoices, context.time())
              ::start);
    }
    OpenClaims claims =
        new OpenClaims(retention, disputes, context.restores().laterSales(), context.time());
    BuyerEndpoints buyers =
        new BuyerEndpoints(
            orders,
            personalData,
            retention,
            notifications,
            checkoutForm,
            checkoutGuard,
            consents,
            mailGuard,
            reissuer,
            new BuyerErasure(personalData, invoices),
            new ErasureGuard(orders, personalData, claims, context.cells()));
    addRoutes(buyers.routes());
    addRoutes(new ReissueEndpoint(orders, reissuer).route());
    checkoutGuard.setBuyerWriter(buyers::update);
    addRoutes(new EmailVerificationEndpoint(orders, personalData, notifications).route());
    addRoutes(
        new LostOrderEndpoint(
                linkRecovery, notifications, context.proxies(), context.time(), mailGuard)
            .route());
    OrderCheckIns checkIns = new OrderCheckIns(context.archive(), scans);
    addRoutes(new PersonalDataExportEndpoint(personalData, orders, receipts, checkIns).route());
    schedule(
        new BuyerRetentionTask(
                context.shards(),
                orders,
                personalData,
                retention,
                checkoutGuard,
                claims,
                invoices,
                new EventRecordRetention(
                    personalData, retention, context.events(), context.archive(), context.time()),
                context.time(),
                context.cells().moves(),
                context.background())
            ::start);
    schedule(
        new RetentionReview(
                context.shards(),
                context.orderIndex(),
                personalData,
                retention,
                claims,
                invoices,
                checkoutGuard,
                context.background(),
                context.time())
            ::start);
  }

  public OrderReissuer reissuer() {
    return reissuer;
  }
}
