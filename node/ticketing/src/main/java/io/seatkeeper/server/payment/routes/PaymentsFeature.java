package io.seatkeeper.server.payment.routes;

import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.cancellation.EventCancellationEndpoints;
import io.seatkeeper.server.events.cancellation.EventCancellationTask;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.orders.checkout.CheckoutFeature;
import io.seatkeeper.server.orders.checkout.LateBookingRule;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.automaticrefunds.AutomaticRefunds;
import io.seatkeeper.server.payment.automaticrefunds.RefundRetryTask;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.payment.disputes.LegacyDisputeBackfill;
import io.seatkeeper.server.payment.method.EnabledMethods;
import io.seatkeeper.server.payment.paylater.OnlineBookingRule;
import io.seatkeeper.server.payment.paylater.PaymentMethodEndpoints;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.payment.processing.PaymentReconciler;
import io.seatkeeper.server.payment.processing.ProviderEventHandler;
import io.seatkeeper.server.payment.processing.UnpaidOrderExpiry;
import io.seatkeeper.server.payment.tills.TillEndpoints;
import io.seatkeeper.server.payment.tills.TillStore;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentEndpoints;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentRecorder;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentStore;
import io.seatkeeper.server.sales.seats.SeatsFeature;
import io.seatkeeper.server.state.watch.PendingSaleFilter;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;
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
                orders.requestedRefunds(),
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
    UnmatchedPaymentStore unmatched =
        new UnmatchedPaymentStore(context.stores().of(UnmatchedPaymentStore.KIND), context.time());
    addRoutes(new UnmatchedPaymentEndpoints(unmatched, context.events()).routes());
    UnmatchedPaymentRecorder recorder =
        new UnmatchedPaymentRecorder(
            orders.paymentOrders(),
            context.events(),
            context.archive(),
            unmatched,
            settings.providers(),
            context.time());
    onClose(recorder::close);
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
        new RefundRetryTask(
                context.shards(), orders.requestedRefunds(), refunds, pendingSales, context.time())
            ::start);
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
