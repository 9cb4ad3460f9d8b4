package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.server.api.inventory.seats.SeatsFeature;
import io.seatkeeper.server.api.inventory.shows.EventDetailsFeature;
import io.seatkeeper.server.api.inventory.watch.PendingSaleFilter;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutFeature;
import io.seatkeeper.server.api.shop.checkout.EnabledMethods;
import io.seatkeeper.server.api.shop.checkout.LateBookingRule;
import io.seatkeeper.server.api.shop.orders.OrdersFeature;
import io.seatkeeper.server.api.shop.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.shop.tickets.TicketsFeature;
import io.seatkeeper.server.payment.PaymentReconciler;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.ProviderEventHandler;
import io.seatkeeper.server.payment.UnpaidOrderExpiry;
import java.time.Duration;

/** Payments, refunds, disputes and tills. */
public final class PaymentsFeature extends ApiFeature {
  private final PaymentMethods paymentMethods;
  private final TillStore tills;
  private final DisputeStore disputes;

  public PaymentsFeature(
      ApiContext context,
      SeatsFeature seats,
      EventDetailsFeature details,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      TicketsFeature tickets,
      CheckoutFeature checkout) {
    PaymentSettings settings = context.payments();
    paymentMethods =
        new PaymentMethods(
            context.stores().of(PaymentMethods.KIND),
            context.stores().of(EnabledMethods.KIND),
            details.store(),
            context.pageSale());
    OnlineBookingRule onlineRule =
        new OnlineBookingRule(checkout.settings(), details.store(), paymentMethods);
    seats.onlineSale().setRule(onlineRule::closureAt, onlineRule::changeCount);
    orders
        .service()
        .hooks()
        .setLateBookingRule(
            new LateBookingRule(
                    orders.service(),
                    context.personalData(),
                    checkout.checkoutGuard(),
                    seats.onlineSale(),
                    context.time())
                ::allows);
    tills =
        new TillStore(
            context.shards(),
            context.cells(),
            context.orderIndex(),
            context.stores(),
            context.time());
    addRoutes(
        new EventCancellationEndpoints(context.events(), details.cancellations(), context.time())
            .routes());
    addRoutes(
        new PaymentEndpoints(
                orders.service(),
                orders.operations(),
                orders.paymentProcessor(),
                settings.providers(),
                paymentMethods,
                checkout.checkoutGuard(),
                tickets.resalePolicy())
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
                orders.service(),
                paymentMethods,
                receipts.sellers(),
                event ->
                    checkout.checkoutGuard().needsAddress(event)
                        || (context.mail().isEnabled()
                            && !orders
                                .requiredDetails()
                                .get(event.workspace(), event.key())
                                .record()
                                .mailOptional()),
                context.time())
            .routes());
    addRoutes(new TillEndpoints(orders.service(), orders.operations(), tills).routes());
    ProviderEventHandler handler =
        new ProviderEventHandler(
            orders.paymentOrders(),
            settings,
            orders.paymentProcessor()::reconcileLater,
            disputes,
            context.time());
    onClose(handler::close);
    PaymentReconciler paymentReconciler =
        new PaymentReconciler(
            context.shards(), orders.paymentProcessor(), settings.settleAfter(), context.time());
    onStart(paymentReconciler::start);
    onClose(paymentReconciler::close);
    UnpaidOrderExpiry expiry =
        new UnpaidOrderExpiry(
            context.shards(), orders.paymentOrders(), Duration.ofSeconds(1), context.time());
    onStart(expiry::start);
    onClose(expiry::close);
    schedule(
        new LegacyDisputeBackfill(context.catalogue(), disputes, handler, context.decisions())
            ::start);
    PendingSaleFilter pendingSales = new PendingSaleFilter(context.decisions(), context.time());
    AutomaticRefunds refunds =
        new AutomaticRefunds(
            context.shards(), orders.paymentProcessor(), pendingSales, context.time());
    schedule(refunds::start);
    schedule(
        new EventCancellationTask(
                context.shards(), details.cancellations(), refunds, pendingSales, context.time())
            ::start);
    PaymentMetrics.register(context.metrics(), orders.paymentProcessor(), paymentReconciler);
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
