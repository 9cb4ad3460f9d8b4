package io.seatkeeper.server.api.shop.checkout;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutQuestion;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.api.shop.receipts.SellerEndpoints;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.CheckoutRecord;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Enforces an event's checkout settings before a buyer pays. Not for event loops. */
public final class CheckoutGuard {
  private final DocumentStore<CheckoutSettings> settings;
  private final SellerEndpoints sellers;
  private final PersonalDataStore people;
  private final AddressLimit limit;

  CheckoutGuard(
      DocumentStore<CheckoutSettings> settings,
      SellerEndpoints sellers,
      PersonalDataStore people,
      AddressLimit limit) {
    this.settings = settings;
    this.sellers = sellers;
    this.people = people;
    this.limit = limit;
  }

  /** Whether an event's purchase limit needs the buyer's address. */
  public boolean needsAddress(EventMetadata event) {
    return limitsByMail(event.workspace(), event.key())
        && event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen != null && seen.settings().purchaseLimit() > 0;
                });
  }

  private boolean limitsByMail(String workspace, String event) {
    return Boolean.TRUE.equals(settings.of(workspace, event).record().limitByMail());
  }

  /**
   * Lets an open order be paid, and counts it towards its address's purchase limit.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when something is missing, or the limit
   *     is exceeded
   */
  public void admit(Found order) throws InterruptedException {
    EventMetadata event = order.event();
    List<CheckoutSettings> asked =
        order.eventKeys().stream()
            .map(key -> settings.of(event.workspace(), key).record())
            .toList();
    List<AddressLimit.Limited> limited = limited(order);
    String terms = Objects.requireNonNullElse(sellers.of(event.workspace()).terms(), "");
    Required required =
        new Required(
            !limited.isEmpty(),
            asked.stream().anyMatch(each -> Boolean.TRUE.equals(each.requiresTerms()))
                && !terms.isEmpty(),
            asked.stream()
                .flatMap(each -> each.questionsAsked().stream())
                .filter(each -> Boolean.TRUE.equals(each.required()))
                .toList());
    if (required.missing(null) == null) {
      return;
    }
    Buyer buyer = buyerOf(order);
    if (required.missing(buyer) != null) {
      // Another node may have stored the buyer a moment ago.
      people.catchUp(event.workspace());
      buyer = buyerOf(order);
    }
    String missing = required.missing(buyer);
    if (missing != null) {
      throw Problem.of(
              ProblemCode.CHECKOUT_INCOMPLETE,
              "The order needs " + missing + ". Send it with PUT …/buyer, then pay.")
          .thrown();
    }
    for (AddressLimit.Limited each : limited) {
      limit.count(order, each, Objects.requireNonNull(buyer).mail(), true);
    }
  }

  private List<AddressLimit.Limited> limited(Found order) {
    return AddressLimit.limited(order.event(), order.order().events()).stream()
        .filter(each -> limitsByMail(order.event().workspace(), each.key()))
        .toList();
  }

  /** Whether an address can still buy so many tickets for an event. */
  public boolean allows(EventMetadata event, String mail, int tickets) {
    return !limitsByMail(event.workspace(), event.key())
        || AddressLimit.limited(event, List.of(event.number())).stream()
            .allMatch(each -> limit.used(event, each, mail) + tickets <= each.limit());
  }

  /**
   * Counts an order towards its corrected address instead of the earlier one.
   *
   * @param enforced whether the new address must be within the limit
   */
  public void readdress(Found order, String before, String mail, boolean enforced)
      throws InterruptedException {
    List<AddressLimit.Limited> limited = limited(order);
    if (!order.order().state().isPastCheckout()
        && limited.stream().noneMatch(event -> limit.has(order, event, before))) {
      return;
    }
    if (mail.isEmpty() && enforced) {
      limit.noteRemoval(order.event().workspace(), order.order().reference(), before);
      return;
    }
    for (AddressLimit.Limited event : mail.isEmpty() ? List.<AddressLimit.Limited>of() : limited) {
      limit.count(order, event, mail, enforced);
    }
    String earlier = limit.counted(order.event().workspace(), order.order().reference(), before);
    if (!earlier.equalsIgnoreCase(mail)) {
      limit.forget(order.event().workspace(), order.order().reference(), earlier);
    }
  }

  /** Counts a booked order in the events that it has now. */
  void recount(Found order) throws InterruptedException {
    count(order, false);
  }

  /** Keeps a counted order's records for as long as the dates of its events now require. */
  public void renew(Found order) throws InterruptedException {
    count(order, true);
  }

  private void count(Found order, boolean onlyIfCounted) throws InterruptedException {
    for (AddressLimit.Limited event : limited(order)) {
      Buyer buyer = buyerOf(order);
      if (buyer != null
          && !buyer.mail().isEmpty()
          && (!onlyIfCounted || limit.has(order, event, buyer.mail()))) {
        limit.count(order, event, buyer.mail(), false);
      }
    }
  }

  /** Erases the record that an address has placed an order. */
  public void forget(String workspace, String reference, String mail) throws InterruptedException {
    limit.forget(workspace, reference, limit.counted(workspace, reference, mail));
  }

  private @Nullable Buyer buyerOf(Found order) {
    PersonalDataStore.Kept kept =
        people.buyer(order.event().workspace(), order.event().group(), order.order().reference());
    return kept == null ? null : kept.buyer();
  }

  private record Required(boolean address, boolean terms, List<CheckoutQuestion> questions) {
    /** The first thing that a buyer has not given; null for none. */
    @Nullable String missing(@Nullable Buyer buyer) {
      CheckoutRecord given = buyer == null ? CheckoutRecord.NONE : buyer.checkoutOrNone();
      if (address && (buyer == null || buyer.mail().isEmpty())) {
        return "the buyer's email address";
      }
      if (terms && given.terms() == null) {
        return "the buyer's acceptance of the terms";
      }
      return questions.stream()
          .filter(question -> given.answerTo(question.key()).isEmpty())
          .map(question -> "an answer to " + question.key())
          .findFirst()
          .orElse(null);
    }
  }
}
