package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutQuestion;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.CheckoutRecord;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.NewBuyer;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Enforces an event's checkout settings before a buyer pays. Not for event loops. */
public final class CheckoutGuard {
  private static final int MAX_SAVED_REQUESTS = 50_000;

  private final DocumentStore<CheckoutSettings> settings;
  private final SellerEndpoints sellers;
  private final PersonalDataStore personalData;
  private final AddressLimit limit;
  private final Map<RequestKey, Boolean> savedRequests =
      Collections.synchronizedMap(BoundedMap.fifo(MAX_SAVED_REQUESTS));
  private volatile @Nullable BuyerWriter buyerWriter;

  /** Validates and stores a buyer, which needs features that depend on this one. */
  @FunctionalInterface
  public interface BuyerWriter {
    void update(Exchange exchange, EventMetadata event, String order, NewBuyer buyer)
        throws InterruptedException;
  }

  CheckoutGuard(
      DocumentStore<CheckoutSettings> settings,
      SellerEndpoints sellers,
      PersonalDataStore personalData,
      AddressLimit limit) {
    this.settings = settings;
    this.sellers = sellers;
    this.personalData = personalData;
    this.limit = limit;
  }

  public void setBuyerWriter(BuyerWriter writer) {
    buyerWriter = writer;
  }

  /**
   * Stores the buyer that came with a payment. A retry on this node does not undo later
   * corrections.
   */
  public void saveBuyer(Exchange exchange, RequestKey request, LoadedOrder order, NewBuyer buyer)
      throws InterruptedException {
    if (savedRequests.containsKey(request)) {
      return;
    }
    try {
      Objects.requireNonNull(buyerWriter)
          .update(exchange, order.event(), order.order().reference(), buyer);
      savedRequests.put(request, true);
    } catch (ProblemException e) {
      String pointer = e.problem().pointer();
      throw pointer == null ? e : e.problem().withPointer("/buyer" + pointer).toException();
    }
  }

  /** Whether an event's purchase limit needs the buyer's address. */
  public boolean needsAddress(EventMetadata event) {
    return requiresAddress(event.workspace(), event.key())
        && event.readOr(false, (_, view) -> view.settings().purchaseLimit() > 0);
  }

  private boolean requiresAddress(String workspace, String event) {
    return Boolean.TRUE.equals(settings.get(workspace, event).record().limitByMail());
  }

  /**
   * Lets an open order be paid, and counts it towards its address's purchase limit.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when something is missing, or the limit
   *     is exceeded
   */
  public void admitToPayment(LoadedOrder order) throws InterruptedException {
    EventMetadata event = order.event();
    List<CheckoutSettings> eventSettings =
        order.eventKeys().stream()
            .map(key -> settings.get(event.workspace(), key).record())
            .toList();
    List<AddressLimit.LimitedEvent> limitedEvents = limitedEvents(order);
    String terms = Objects.requireNonNullElse(sellers.sellerOf(event.workspace()).terms(), "");
    Requirements requirements =
        new Requirements(
            limitedEvents.stream()
                .anyMatch(limitedEvent -> requiresAddress(event.workspace(), limitedEvent.key())),
            eventSettings.stream()
                    .anyMatch(settings -> Boolean.TRUE.equals(settings.requiresTerms()))
                && !terms.isEmpty(),
            eventSettings.stream()
                .flatMap(checkout -> checkout.questionsAsked().stream())
                .filter(question -> Boolean.TRUE.equals(question.required()))
                .toList());
    if (limitedEvents.isEmpty() && requirements.firstMissing(null) == null) {
      return;
    }
    Buyer buyer = buyerOf(order);
    if (requirements.firstMissing(buyer) != null
        || (!limitedEvents.isEmpty() && addressOf(buyer).isEmpty())) {
      // Another node may have stored the buyer a moment ago.
      personalData.awaitLatest();
      buyer = buyerOf(order);
    }
    String missingField = requirements.firstMissing(buyer);
    if (missingField != null) {
      throw Problem.of(
              ProblemCode.CHECKOUT_INCOMPLETE,
              "The order needs " + missingField + ". Send it in the payment's buyer.")
          .toException();
    }
    String mail = addressOf(buyer);
    if (!mail.isEmpty()) {
      for (AddressLimit.LimitedEvent limitedEvent : limitedEvents) {
        limit.countOrder(order, limitedEvent, mail, true);
      }
    }
  }

  private static String addressOf(@Nullable Buyer buyer) {
    return buyer == null ? "" : buyer.mail();
  }

  private static List<AddressLimit.LimitedEvent> limitedEvents(LoadedOrder order) {
    return AddressLimit.limitedEvents(order.event(), order.order().events());
  }

  /** Whether an address could also have the tickets of an order that has ended. */
  boolean isWithinLimit(LoadedOrder order, String mail) {
    return limitedEvents(order).stream()
        .allMatch(entry ->
            limit.usedQuantity(order.event(), entry, mail) + entry.orderedIn(order.order())
                <= entry.limit());
  }

  /** Whether an address can still buy so many tickets for an event. */
  public boolean isWithinLimit(EventMetadata event, String mail, int tickets) {
    return AddressLimit.limitedEvents(event, List.of(event.number())).stream()
        .allMatch(entry -> limit.usedQuantity(event, entry, mail) + tickets <= entry.limit());
  }

  /**
   * Counts an order towards its corrected address instead of the earlier one.
   *
   * @param enforced whether the new address must be within the limit
   */
  public void changeAddress(LoadedOrder order, String before, String mail, boolean enforced)
      throws InterruptedException {
    List<AddressLimit.LimitedEvent> limitedEvents = limitedEvents(order);
    if (!order.order().state().isPastCheckout()
        && limitedEvents.stream().noneMatch(event -> limit.isOrderCounted(order, event, before))) {
      return;
    }
    if (mail.isEmpty() && enforced) {
      limit.recordAddressRemoval(order.event().workspace(), order.order().reference(), before);
      return;
    }
    if (enforced) {
      // One event's rejection must not leave the order counted in another.
      limitedEvents.forEach(event -> limit.requireWithin(order, event, mail));
    }
    for (AddressLimit.LimitedEvent event :
        mail.isEmpty() ? List.<AddressLimit.LimitedEvent>of() : limitedEvents) {
      limit.countOrder(order, event, mail, enforced);
    }
    String oldAddress =
        limit.countedAddress(order.event().workspace(), order.order().reference(), before);
    if (!oldAddress.equalsIgnoreCase(mail)) {
      limit.erasePurchases(order.event().workspace(), order.order().reference(), oldAddress);
    }
  }

  /** Counts a booked order in the events that it has now. */
  void recountOrder(LoadedOrder order) throws InterruptedException {
    countOrder(order, false);
  }

  /** Keeps a counted order's records for as long as the dates of its events now require. */
  public void renewRetention(LoadedOrder order) throws InterruptedException {
    countOrder(order, true);
  }

  private void countOrder(LoadedOrder order, boolean onlyIfCounted) throws InterruptedException {
    for (AddressLimit.LimitedEvent event : limitedEvents(order)) {
      Buyer buyer = buyerOf(order);
      if (buyer != null
          && !buyer.mail().isEmpty()
          && (!onlyIfCounted || limit.isOrderCounted(order, event, buyer.mail()))) {
        limit.countOrder(order, event, buyer.mail(), false);
      }
    }
  }

  /** Erases the record that an address has placed an order. */
  public void erasePurchases(String workspace, String reference, String mail)
      throws InterruptedException {
    limit.erasePurchases(workspace, reference, limit.countedAddress(workspace, reference, mail));
  }

  /** The records by which an order counts towards an address. */
  public List<PersonalDataRecord> purchaseRecords(String workspace, String reference, String mail) {
    return limit.purchaseRecords(
        workspace, reference, limit.countedAddress(workspace, reference, mail));
  }

  private @Nullable Buyer buyerOf(LoadedOrder order) {
    PersonalDataStore.StoredBuyer record =
        personalData.buyer(
            order.event().workspace(), order.event().group(), order.order().reference());
    return record == null ? null : record.buyer();
  }

  private record Requirements(boolean address, boolean terms, List<CheckoutQuestion> questions) {
    /** The first thing that a buyer has not given; null for none. */
    @Nullable String firstMissing(@Nullable Buyer buyer) {
      CheckoutRecord checkout = buyer == null ? CheckoutRecord.NONE : buyer.checkoutOrNone();
      if (address && addressOf(buyer).isEmpty()) {
        return "the buyer's email address";
      }
      if (terms && checkout.terms() == null) {
        return "the buyer's acceptance of the terms";
      }
      return questions.stream()
          .filter(question -> checkout.answerTo(question.key()).isEmpty())
          .map(question -> "an answer to " + question.key())
          .findFirst()
          .orElse(null);
    }
  }
}
