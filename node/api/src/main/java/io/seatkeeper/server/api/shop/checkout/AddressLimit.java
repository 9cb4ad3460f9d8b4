package io.seatkeeper.server.api.shop.checkout;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.lifecycle.PersonalDataKind;
import io.seatkeeper.server.lifecycle.PersonalDataKind.BelongsTo;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The purchase limit by email address. Addresses must not reach the sales log, so each order takes
 * the next numbered record of its address in the personal data log. Of two concurrent orders only
 * one gets a number; the other counts again. Whether an order still counts is read from the engine.
 */
public final class AddressLimit {

  public static final PersonalDataKind<Purchase> KIND =
      new PersonalDataKind<>("purchase", Purchase.class, BelongsTo.ORDER, OnGoLive.SKIP_SALES);

  private static final String REMOVED = "removed/";

  private final OrderService orders;
  private final PersonalDataStore people;
  private final BuyerRetentionPolicy retention;

  /** An order that was placed with an address. */
  @io.avaje.jsonb.Json
  record Purchase(String mail, String reference) {}

  /** An event that has a purchase limit. */
  record Limited(int number, String key, int limit, Venue venue) {
    int peopleIn(OrderView order) {
      boolean active = order.state() == OrderState.OPEN || order.state().isBooked();
      return order.lines().stream()
          .filter(line -> active && line.event() == number)
          .mapToInt(
              line ->
                  venue.areaOf(line.object()) < 0
                      ? venue.object(line.object()).capacity()
                      : line.quantity())
          .sum();
    }
  }

  AddressLimit(OrderService orders, PersonalDataStore people, BuyerRetentionPolicy retention) {
    this.orders = orders;
    this.people = people;
    this.retention = retention;
  }

  static List<Limited> limited(EventMetadata near, List<Integer> events) {
    return near.shard()
        .read(
            view ->
                events.stream()
                    .flatMap(number -> Stream.ofNullable(view.event(number)))
                    .filter(event -> event.settings().purchaseLimit() > 0)
                    .map(
                        event ->
                            new Limited(
                                event.event(),
                                event.key(),
                                event.settings().purchaseLimit(),
                                event.venue()))
                    .toList());
  }

  /**
   * Counts an order towards an address. A repeat only renews its record.
   *
   * @param enforced whether an order above the limit is rejected
   */
  void count(Found order, Limited event, String mail, boolean enforced)
      throws InterruptedException {
    String workspace = order.event().workspace();
    String reference = order.order().reference();
    String prefix = prefix(order.event(), event, mail);
    Purchase purchase = new Purchase(mail, reference);
    long ends = retention.endWallMillis(workspace, event.key, true);
    while (true) {
      List<PersonalDataRecord> records = people.records(workspace, KIND, prefix);
      PersonalDataRecord own =
          records.stream()
              .filter(record -> referenceIn(record).equals(reference))
              .findFirst()
              .orElse(null);
      if (own == null
          && enforced
          && peopleIn(records, event) + event.peopleIn(order.order()) > event.limit) {
        throw exceeded(event.limit);
      }
      int next =
          records.isEmpty()
              ? 1
              : Integer.parseInt(records.getLast().key().substring(prefix.length())) + 1;
      String key = own == null ? prefix + "%07d".formatted(next) : own.key();
      if (OrderOperations.tolerating(
          () ->
              people.store(workspace, KIND, key, own == null ? 0 : own.revision(), ends, purchase),
          Rejection.PAPER_CHANGED)) {
        return;
      }
      people.catchUp(workspace);
    }
  }

  private static ProblemException exceeded(int limit) {
    return Problem.of(Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(limit))
        .naming(List.of(Integer.toString(limit)))
        .thrown();
  }

  /** Returns the number of people in an address's orders. */
  int used(EventMetadata near, Limited event, String mail) {
    return peopleIn(people.records(near.workspace(), KIND, prefix(near, event, mail)), event);
  }

  boolean has(Found order, Limited event, String mail) {
    return !mail.isEmpty()
        && people
            .records(order.event().workspace(), KIND, prefix(order.event(), event, mail))
            .stream()
            .anyMatch(record -> referenceIn(record).equals(order.order().reference()));
  }

  void forget(String workspace, String reference, String mail) throws InterruptedException {
    people.change(
        recordsOf(workspace, reference, mail).stream()
            .map(record -> KIND.erase(workspace, record.key()))
            .toList());
  }

  /**
   * An order still counts for an address that its buyer removes, so corrections and erasure must
   * find it.
   */
  void noteRemoval(String workspace, String reference, String mail) throws InterruptedException {
    OptionalLong ends =
        recordsOf(workspace, reference, mail).stream()
            .mapToLong(PersonalDataRecord::endsWallMillis)
            .max();
    if (ends.isPresent()) {
      people.store(
          workspace,
          KIND,
          REMOVED + reference,
          PersonalDataChange.ANY_REVISION,
          ends.getAsLong(),
          new Purchase(mail, reference));
    }
  }

  /**
   * Returns the address that an order counts towards: the buyer's, or else the one that was
   * removed.
   */
  String counted(String workspace, String reference, String mail) {
    PersonalDataRecord removed =
        mail.isEmpty() ? people.record(workspace, KIND, REMOVED + reference) : null;
    return removed == null ? mail : KIND.parse(removed).mail;
  }

  /** Searches by address, because the order or its limit may be gone. */
  private List<PersonalDataRecord> recordsOf(String workspace, String reference, String mail) {
    return mail.isEmpty()
        ? List.of()
        : people.index().about(workspace, mail).stream()
            .filter(record -> KIND.matches(record) && referenceIn(record).equals(reference))
            .toList();
  }

  private String prefix(EventMetadata near, Limited event, String mail) {
    return orders.keysOf(near).addressId(event.number + "/" + event.key, MailAddress.mailbox(mail))
        + "/";
  }

  private static String referenceIn(PersonalDataRecord record) {
    return KIND.parse(record).reference;
  }

  /** A restore can remove an order. */
  private int peopleIn(List<PersonalDataRecord> records, Limited event) {
    return records.stream()
        .flatMap(
            record ->
                Stream.ofNullable(
                    orders.findOrNull(record.workspace(), event.key, referenceIn(record))))
        .mapToInt(found -> event.peopleIn(found.order()))
        .sum();
  }
}
