package io.seatkeeper.server.orders.routes;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.orders.OrderMetadataStore;
import io.seatkeeper.server.orders.OrderOpener;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.orders.conversion.OrderConverter;
import io.seatkeeper.server.orders.search.OrderLists;
import io.seatkeeper.server.orders.search.OrderPages;
import io.seatkeeper.server.orders.search.OrderSearch;
import io.seatkeeper.server.orders.search.UnpaidOrderSearch;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess;
import io.seatkeeper.server.payment.processing.PaymentOrderAdapter;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.payment.processing.ProviderPollTrigger;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.AskedOfBuyers;
import io.seatkeeper.server.sales.prices.PricesFeature;
import io.seatkeeper.server.sales.seats.SeatsFeature;
import io.seatkeeper.server.state.documents.DocumentStore;

/** The routes for orders and their payment steps. */
public final class OrdersFeature extends ApiFeature {
  private final OrderService orders;
  private final OrderOpener opener;
  private final IssuedFactsLookup issued;
  private final PaymentOrderAccess paymentOrders;
  private final OrderSearch orderSearch;
  private final UnpaidOrderSearch unpaidSearch;
  private final PaymentProcessor paymentProcessor;
  private final RequestedRefunds requestedRefunds;
  private final OrderOperations operations;
  private final BuyerRetentionPolicy retention;
  private final DocumentStore<AskedOfBuyers> requiredDetails;

  public OrdersFeature(
      ApiContext context, PricesFeature prices, SeatsFeature seats, EventDetailsFeature details) {
    orders =
        new OrderService(
            context.events(),
            context.archive(),
            context.dispatcher(),
            context.keyring(),
            new OrderMetadataStore(context.catalogue(), context.personalData(), context.time()));
    paymentOrders =
        new PaymentOrderAdapter(
            orders,
            context.decisions(),
            context.timeline(),
            context.homes(),
            prices.codeValidator());
    ProviderPollTrigger trigger =
        new ProviderPollTrigger(
            () -> context.catalogue().status().leader() && context.decisions().mayContactOutside(),
            context.shards(),
            context.time());
    onClose(trigger::close);
    context.payments().providers().follow(trigger);
    paymentProcessor = new PaymentProcessor(paymentOrders, context.payments(), context.time());
    onClose(paymentProcessor::close);
    issued = new IssuedFactsLookup(context.archive(), context.auditLog(), context.timeline());
    OrderConverter converter =
        new OrderConverter(
            context.shards(),
            issued,
            context.dispatcher(),
            context.background().newShare("order-conversion"),
            context.time());
    schedule(converter::start);
    requestedRefunds =
        new RequestedRefunds(
            paymentProcessor, paymentOrders, context.stores().of(RequestedRefunds.KIND));
    operations =
        new OrderOperations(
            orders,
            paymentProcessor,
            requestedRefunds,
            new ReturnedTickets(orders, issued, converter));
    retention =
        new BuyerRetentionPolicy(
            context.personalData(), details.store(), details.undecided(), context.time());
    requiredDetails = context.stores().of(PersonalDataRequests.REQUIRED_DETAILS);
    opener = new OrderOpener(orders, prices.codeValidator());
    PaymentQueueStatus queueStatus = new PaymentQueueStatus(paymentProcessor);
    addRoutes(
        new PurchaseEndpoint(seats.holds(), seats.tokens(), orders, opener, queueStatus).route());
    addRoutes(new OrderEndpoints(orders, opener, operations, queueStatus).routes());
    OrderPages pages = new OrderPages(context.orderIndex(), context.personalData(), orders);
    orderSearch = new OrderSearch(context.orderIndex(), context.events(), pages, orders.metadata());
    context.orderIndex().register(orderSearch);
    addRoutes(orderSearch.routes());
    addRoutes(
        new OrderLists(
                orders,
                context.shards(),
                context.personalData(),
                context.archive(),
                details.store())
            .routes());
    addRoutes(new CorrectionEndpoints(orders, operations, retention).routes());
    addRoutes(new OrderStepEndpoints(orders, operations).routes());
    unpaidSearch = new UnpaidOrderSearch(context.orderIndex(), pages);
    context.orderIndex().register(unpaidSearch);
    addRoutes(unpaidSearch.route());
  }

  public OrderService service() {
    return orders;
  }

  public IssuedFactsLookup issued() {
    return issued;
  }

  public PaymentOrderAccess paymentOrders() {
    return paymentOrders;
  }

  public OrderSearch orderSearch() {
    return orderSearch;
  }

  public UnpaidOrderSearch unpaidSearch() {
    return unpaidSearch;
  }

  public PaymentProcessor paymentProcessor() {
    return paymentProcessor;
  }

  public RequestedRefunds requestedRefunds() {
    return requestedRefunds;
  }

  public OrderOperations operations() {
    return operations;
  }

  public BuyerRetentionPolicy retention() {
    return retention;
  }

  public DocumentStore<AskedOfBuyers> requiredDetails() {
    return requiredDetails;
  }

  public OrderOpener opener() {
    return opener;
  }
}
