package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.quarantine.LaterSales;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.inventory.salesrules.OnlineSaleGate;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.watch.PendingSaleFilter;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutGuard;
import io.seatkeeper.server.api.shop.checkout.EnabledMethods;
import io.seatkeeper.server.api.shop.checkout.LateBookingRule;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.receipts.SellerEndpoints;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.payment.PaymentOrderAccess;
import io.seatkeeper.server.payment.PaymentProcessor;
import io.seatkeeper.server.payment.PaymentReconciler;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.ProviderEventHandler;
import io.seatkeeper.server.payment.UnpaidOrderExpiry;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.AskedOfBuyers;
import java.time.Duration;

/** Payments, refunds, disputes and tills. */
public final class PaymentsFeature extends ApiFeature {
  private final PaymentMethods paymentMethods;
  private final TillStore tills;
  private final DisputeStore disputes;

  public PaymentsFeature(
      ApiContext context,
      DocumentStore<CheckoutSettings> checkoutSettings,
      OnlineSaleGate onlineSale,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      OrderService orders,
      PaymentOrderAccess paymentOrders,
      PaymentProcessor payments,
      OrderOperations operations,
      DocumentStore<AskedOfBuyers> requiredDetails,
      SellerEndpoints sellers,
      CheckoutGuard checkoutGuard,
      ResalePolicy resale) {
    PaymentSettings settings = context.payments();
    paymentMethods =
        new PaymentMethods(
            context.stores().of(PaymentMethods.KIND),
            context.stores().of(EnabledMethods.KIND),
            eventDetails,
            context.pageSale());
    OnlineBookingRule online =
        new OnlineBookingRule(checkoutSettings, eventDetails, paymentMethods);
    onlineSale.setRule(online::closureAt, online::changeCount);
    orders
        .hooks()
        .setLateBookingRule(
            new LateBookingRule(
                    orders, context.personalData(), checkoutGuard, onlineSale, context.time())
                ::allows);
    tills =
        new TillStore(
            context.shards(),
            context.cells(),
            context.orderIndex(),
            context.stores(),
            context.time());
    addRoutes(
        new EventCancellationEndpoints(context.events(), cancellations, context.time()).routes());
    addRoutes(
        new PaymentEndpoints(
                orders,
                operations,
                payments,
                settings.providers(),
                paymentMethods,
                checkoutGuard,
                resale)
            .routes());
    disputes =
        new DisputeStore(
            context.shards(),
            context.events(),
            context.archive(),
            context.stores(),
            context.time(),
            context.cells().moves());
    addRoutes(disputes.route());
    addRoutes(new PaymentWebhookEndpoint(settings.providers()).route());
    addRoutes(
        new PaymentMethodEndpoints(
                orders,
                paymentMethods,
                sellers,
                event ->
                    checkoutGuard.needsAddress(event)
                        || (context.mail().isEnabled()
                            && !requiredDetails
                                .get(event.workspace(), event.key())
                                .record()
                                .mailOptional()),
                context.time())
            .routes());
    addRoutes(new TillEndpoints(orders, operations, tills).routes());
    ProviderEventHandler handler =
        new ProviderEventHandler(
            paymentOrders, settings, payments::reconcileLater, disputes, context.time());
    onClose(handler::close);
    PaymentReconciler paymentReconciler =
        new PaymentReconciler(context.shards(), payments, settings.settleAfter(), context.time());
    onStart(paymentReconciler::start);
    onClose(paymentReconciler::close);
    UnpaidOrderExpiry unpaid =
        new UnpaidOrderExpiry(
            context.shards(), paymentOrders, Duration.ofSeconds(1), context.time());
    onStart(unpaid::start);
    onClose(unpaid::close);
    LaterSales laterSales = context.restores().laterSales();
    schedule(new LegacyDisputeBackfill(context.catalogue(), disputes, handler, laterSales)::start);
    PendingSaleFilter pendingSales = new PendingSaleFilter(laterSales, context.time());
    AutomaticRefunds refunds =
        new AutomaticRefunds(context.shards(), payments, pendingSales, context.time());
    schedule(refunds::start);
    schedule(
        new EventCancellationTask(
                context.shards(), cancellations, refunds, pendingSales, context.time())
            ::start);
    PaymentMetrics.register(context.metrics(), payments, paymentReconciler);
    PaymentMetrics.register(context.metrics(), context.shards(), disputes);
  }

  public PaymentMethods paymentMethods() {
    return paymentMethods;
  }

  public TillStore tills() {
    return tills;
  }

  public DisputeStore disputes() {
    return disputes;
  }
}
