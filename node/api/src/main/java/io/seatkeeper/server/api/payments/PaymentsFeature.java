package io.seatkeeper.server.api.payments;

import io.seatkeeper.server.api.checkout.CheckoutFeature;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.tickets.ResalePolicy;
import io.seatkeeper.server.payment.PaymentProcessor;
import io.seatkeeper.server.payment.PaymentReconciler;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.ProviderEventHandler;
import io.seatkeeper.server.payment.UnpaidOrderExpiry;
import java.time.Duration;

/** Payments, refunds, disputes and tills. */
public final class PaymentsFeature extends ApiFeature {
  public final PaymentMethods ways;
  public final TillStore tills;
  public final DisputeStore disputes;

  public PaymentsFeature(
      ApiContext context,
      SalesRulesFeature terms,
      EventDetailsFeature shows,
      OrdersFeature feature,
      ReceiptsFeature receipts,
      CheckoutFeature checkout,
      ResalePolicy resale) {
    OrderService orders = feature.orders;
    PaymentProcessor payments = feature.payments;
    PaymentSettings money = context.payments();
    ways =
        new PaymentMethods(
            context.stores().of(PaymentMethods.KIND), shows.book, context.pageSale());
    OnlineBookingRule online = new OnlineBookingRule(terms.checkout, shows.book, ways);
    terms.onlineSale.follow(online::at, online::changes);
    tills = new TillStore(context);
    addRoutes(
        new EventCancellationEndpoints(context.events(), shows.calledOff, context.time()).routes());
    addRoutes(
        new PaymentEndpoints(
                orders,
                feature.operations,
                payments,
                money.providers(),
                ways,
                checkout.guard,
                resale)
            .routes());
    disputes =
        new DisputeStore(
            context.shards(),
            context.events(),
            context.archive(),
            context.stores(),
            context.time());
    addRoutes(disputes.route());
    addRoutes(new PaymentWebhookEndpoint(money.providers()).route());
    addRoutes(
        new PaymentMethodEndpoints(
                orders,
                ways,
                receipts.sellers,
                event ->
                    checkout.guard.needsAddress(event)
                        || (context.mail().sends()
                            && !feature
                                .asked
                                .of(event.workspace(), event.key())
                                .record()
                                .mailOptional()),
                context.time())
            .routes());
    addRoutes(new TillEndpoints(orders, feature.operations, tills).routes());
    ProviderEventHandler handler =
        new ProviderEventHandler(orders, money, payments::lookAfter, disputes, context.time());
    onClose(handler::close);
    PaymentReconciler paymentReconciler =
        new PaymentReconciler(context.shards(), payments, money.settleAfter(), context.time());
    onStart(paymentReconciler::start);
    onClose(paymentReconciler::close);
    UnpaidOrderExpiry unpaid =
        new UnpaidOrderExpiry(context.shards(), orders, Duration.ofSeconds(1), context.time());
    onStart(unpaid::start);
    onClose(unpaid::close);
    schedule(new LostDisputeBackfill(context.catalogue(), disputes, handler)::start);
    AutomaticRefunds refunds = new AutomaticRefunds(context.shards(), payments, context.time());
    schedule(refunds::start);
    schedule(new EventCancellationTask(context.shards(), shows.calledOff, refunds)::start);
    PaymentMetrics.watch(context.metrics(), payments, paymentReconciler);
    PaymentMetrics.watch(context.metrics(), context.shards(), disputes);
  }
}
