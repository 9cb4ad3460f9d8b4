package io.seatkeeper.server.api.orders;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.documents.DocumentStore;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.payment.PaymentProcessor;
import io.seatkeeper.server.payment.ProviderPollTrigger;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.AskedOfBuyers;

/** The routes for orders and their payment steps. */
public final class OrdersFeature extends ApiFeature {
  public final OrderService orders;
  public final OrderSearch search;
  public final UnpaidOrderSearch unpaid;
  public final PaymentProcessor payments;
  public final OrderOperations operations;
  public final BuyerRetentionPolicy times;
  public final DocumentStore<AskedOfBuyers> asked;

  public OrdersFeature(ApiContext context, SalesRulesFeature terms, EventDetailsFeature shows) {
    orders =
        new OrderService(
            context.shards(),
            context.events(),
            context.archive(),
            context.dispatcher(),
            context.restores());
    ProviderPollTrigger trigger =
        new ProviderPollTrigger(
            () -> context.catalogue().status().leader() && context.restores().isReleased(),
            context.shards(),
            context.time());
    onClose(trigger::close);
    context.payments().providers().follow(trigger);
    payments = new PaymentProcessor(orders, context.payments(), context.time());
    onClose(payments::close);
    operations = new OrderOperations(orders, payments);
    times = new BuyerRetentionPolicy(context.personalData(), shows.book, context.time());
    asked = context.stores().of(PersonalDataRequests.REQUIRED_DETAILS);
    OrderOpener opener = new OrderOpener(orders, terms.codeDesk);
    addRoutes(
        new OrderEndpoints(orders, opener, operations, new PaymentQueueStatus(payments)).routes());
    addRoutes(
        new BasketEndpoints(
                context,
                new BasketService(context.shards(), orders),
                new BasketOperations(orders, operations),
                opener)
            .routes());
    OrderPages pages = new OrderPages(context, orders);
    search = new OrderSearch(context, pages);
    context.orderIndex().add(search);
    addRoutes(search.routes());
    addRoutes(new OrderLists(orders, context, shows.book).routes());
    addRoutes(new CorrectionEndpoints(orders, operations, times).route());
    addRoutes(new OrderStepEndpoints(orders, operations).routes());
    unpaid = new UnpaidOrderSearch(context.orderIndex(), pages);
    context.orderIndex().add(unpaid);
    addRoutes(unpaid.route());
  }
}
