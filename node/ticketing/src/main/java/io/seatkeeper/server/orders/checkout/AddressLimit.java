package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.Erasure;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The purchase limit by email address. Addresses must not reach the sales log, so each order takes
 * the next numbered record of its address in the personal data log. Of two concurrent orders only
 * one gets a number; the other counts again. Whether an order still counts is read from the engine.
 */
public final class AddressLimit {

  public static final PersonalDataKind<Purchase> KIND =
      new PersonalDataKind<>(
          Erasure.PURCHASE,
          Purchase.class,
          (_, content) -> Json.lenientType(Purchase.class).fromJson(content.toArray()).group,
          Location.CELL,
          OnGoLive.SKIP_SALES);

  private static final String REMOVED = "removed/";
  private static final int BATCH = 200;

  private final OrderService orders;
  private final PersonalDataStore personalData;
  private final BuyerRetentionPolicy retention;

  /** An order that was placed with an address. */
  @io.avaje.jsonb.Json
  record Purchase(String mail, String reference, @Nullable String group) {}

  /** An event that has a purchase limit. */
  record LimitedEvent(int number, String key, int limit, Venue venue) {
    int quantityIn(OrderView order) {
      boolean active = order.state() == OrderState.OPEN || order.state().isBooked();
      return active ? orderedIn(order) : 0;
    }

    int orderedIn(OrderView order) {
      return order.lines().stream()
          .filter(line -> line.event() == number)
          .mapToInt(line ->
              venue.areaOf(line.object()) < 0
                  ? venue.object(line.object()).capacity()
                  : line.quantity())
          .sum();
    }
  }

  AddressLimit(
      OrderService orders, PersonalDataStore personalData, BuyerRetentionPolicy retention) {
    this.orders = orders;
    this.personalData = personalData;
    this.retention = retention;
  }

  static List<LimitedEvent> limitedEvents(EventMetadata home, List<Integer> events) {
    return home.shard().read(view -> limitedEvents(view, events));
  }

  static List<LimitedEvent> limitedEvents(ShardView view, List<Integer> events) {
    return events.stream()
        .flatMap(number -> Stream.ofNullable(view.event(number)))
        .filter(event -> event.settings().purchaseLimit() > 0)
        .map(event ->
            new LimitedEvent(
                event.event(), event.key(), event.settings().purchaseLimit(), event.venue()))
        .toList();
  }

  /**
   * Counts an order towards an address. A repeat only renews its record.
   *
   * @param enforced whether an order above the limit is rejected
   */
  void countOrder(LoadedOrder order, LimitedEvent event, String mail, boolean enforced)
      throws InterruptedException {
    String workspace = order.event().workspace();
    String reference = order.order().reference();
    String prefix = keyPrefix(order.event(), event, mail);
    Purchase purchase = new Purchase(mail, reference, order.event().group());
    long ends = retention.endWallMillis(workspace, event.key, true);
    while (true) {
      List<PersonalDataRecord> records = personalData.records(workspace, KIND, prefix);
      PersonalDataRecord record = findOwn(records, reference);
      if (enforced) {
        requireWithin(order, event, records);
      }
      String key = record == null ? recordKey(prefix, nextNumber(prefix, records)) : record.key();
      if (CommandDispatcher.tryRun(
          () ->
              personalData.store(
                  workspace, KIND, key, record == null ? 0 : record.revision(), ends, purchase),
          Rejection.PAPER_CHANGED)) {
        return;
      }
      personalData.catchUp(workspace);
    }
  }

  /** Rejects an order that would take an address above an event's limit, and stores nothing. */
  void requireWithin(LoadedOrder order, LimitedEvent event, String mail) {
    String prefix = keyPrefix(order.event(), event, mail);
    requireWithin(order, event, personalData.records(order.event().workspace(), KIND, prefix));
  }

  private void requireWithin(
      LoadedOrder order, LimitedEvent event, List<PersonalDataRecord> records) {
    if (findOwn(records, order.order().reference()) == null
        && totalQuantity(records, event) + event.quantityIn(order.order()) > event.limit) {
      throw limitExceeded(event.limit);
    }
  }

  private static @Nullable PersonalDataRecord findOwn(
      List<PersonalDataRecord> records, String reference) {
    return records.stream()
        .filter(record -> orderReference(record).equals(reference))
        .findFirst()
        .orElse(null);
  }

  /** Counts those orders that have an address but no record yet, even above the limit. */
  void countMissing(EventMetadata home, LimitedEvent event, List<OrderView> orders)
      throws InterruptedException {
    for (List<OrderView> batch : orders.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      while (!CommandDispatcher.tryRun(
          () -> personalData.apply(missingRecords(home, event, batch)), Rejection.PAPER_CHANGED)) {
        personalData.catchUp(home.workspace());
      }
    }
  }

  private List<PersonalDataChange> missingRecords(
      EventMetadata home, LimitedEvent event, List<OrderView> batch) {
    String workspace = home.workspace();
    Map<String, Integer> lastNumbers = new HashMap<>();
    Map<String, Set<String>> references = new HashMap<>();
    List<PersonalDataChange> changes = new ArrayList<>();
    for (OrderView order : batch) {
      String reference = order.reference();
      PersonalDataStore.StoredBuyer record = personalData.buyer(workspace, home.group(), reference);
      String mail = record == null ? "" : record.buyer().mail();
      if (mail.isEmpty()) {
        continue;
      }
      String prefix = keyPrefix(home, event, mail);
      List<PersonalDataRecord> records = personalData.records(workspace, KIND, prefix);
      if (!references.computeIfAbsent(prefix, _ -> orderReferences(records)).contains(reference)) {
        int number = lastNumbers.merge(prefix, nextNumber(prefix, records), (last, _) -> last + 1);
        changes.add(
            KIND.put(
                workspace,
                recordKey(prefix, number),
                0,
                retention.endWallMillis(workspace, event.key, true),
                new Purchase(mail, reference, home.group())));
      }
    }
    return changes;
  }

  private static Set<String> orderReferences(List<PersonalDataRecord> records) {
    return records.stream().map(AddressLimit::orderReference).collect(Collectors.toSet());
  }

  private static int nextNumber(String prefix, List<PersonalDataRecord> records) {
    return records.isEmpty()
        ? 1
        : Integer.parseInt(records.getLast().key().substring(prefix.length())) + 1;
  }

  private static String recordKey(String prefix, int number) {
    return prefix + "%07d".formatted(number);
  }

  private static ProblemException limitExceeded(int limit) {
    return Problem.of(Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(limit))
        .withObjects(List.of(Integer.toString(limit)))
        .toException();
  }

  /** Returns the number of people in an address's orders. */
  int usedQuantity(EventMetadata home, LimitedEvent event, String mail) {
    return totalQuantity(
        personalData.records(home.workspace(), KIND, keyPrefix(home, event, mail)), event);
  }

  boolean isOrderCounted(LoadedOrder order, LimitedEvent event, String mail) {
    return !mail.isEmpty()
        && personalData
            .records(order.event().workspace(), KIND, keyPrefix(order.event(), event, mail))
            .stream()
            .anyMatch(record -> orderReference(record).equals(order.order().reference()));
  }

  void erasePurchases(String workspace, String reference, String mail) throws InterruptedException {
    personalData.eraseOnRequest(purchaseRecords(workspace, reference, mail), List.of());
  }

  /**
   * An order still counts for an address that its buyer removes, so corrections and erasure must
   * find it.
   */
  void recordAddressRemoval(String workspace, String reference, String mail)
      throws InterruptedException {
    PersonalDataRecord last =
        purchaseRecords(workspace, reference, mail).stream()
            .max(Comparator.comparingLong(PersonalDataRecord::endsWallMillis))
            .orElse(null);
    if (last != null) {
      personalData.store(
          workspace,
          KIND,
          REMOVED + reference,
          PersonalDataChange.ANY_REVISION,
          last.endsWallMillis(),
          new Purchase(mail, reference, KIND.parse(last).group));
    }
  }

  /**
   * Returns the address that an order counts towards: the buyer's, or else the one that was
   * removed.
   */
  String countedAddress(String workspace, String reference, String mail) {
    PersonalDataRecord removal =
        mail.isEmpty() ? personalData.record(workspace, KIND, REMOVED + reference) : null;
    return removal == null ? mail : KIND.parse(removal).mail;
  }

  /** Searches by address, because the order or its limit may be gone. */
  List<PersonalDataRecord> purchaseRecords(String workspace, String reference, String mail) {
    return mail.isEmpty()
        ? List.of()
        : personalData.index().recordsWithAddress(workspace, KIND, mail).stream()
            .filter(record -> orderReference(record).equals(reference))
            .toList();
  }

  private String keyPrefix(EventMetadata home, LimitedEvent event, String mail) {
    return orders.keysOf(home).addressId(event.number + "/" + event.key, MailAddress.mailbox(mail))
        + "/";
  }

  private static String orderReference(PersonalDataRecord record) {
    return KIND.parse(record).reference;
  }

  /** A restore can remove an order. */
  private int totalQuantity(List<PersonalDataRecord> records, LimitedEvent event) {
    return records.stream()
        .flatMap(record ->
            Stream.ofNullable(
                orders.findOrNull(record.workspace(), event.key, orderReference(record))))
        .mapToInt(order -> event.quantityIn(order.order()))
        .sum();
  }
}
