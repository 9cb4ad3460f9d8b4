package io.seatkeeper.server.api.checkout;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.orders.OrderOperations;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.api.orders.OrderService.Found;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.List;
import java.util.stream.Stream;

/**
 * The purchase limit by email address. Addresses must not reach the sales log, so each order takes
 * the next numbered record of its address in the personal data log. Of two concurrent orders only
 * one gets a number; the other counts again. Whether an order still counts is read from the engine.
 */
final class AddressLimit {
  static final String KIND = "purchase";

  private static final JsonType<Purchase> PURCHASE = Json.lenient(Purchase.class);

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

  /** The events of an order that have a purchase limit. */
  static List<Limited> limited(Found order) {
    return order
        .event()
        .shard()
        .read(
            view ->
                order.order().events().stream()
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

  /** Counts an order towards an address, or rejects it. A repeat changes nothing. */
  void count(Found order, Limited event, String mail) throws InterruptedException {
    String workspace = order.event().workspace();
    String prefix =
        order.keys().addressId(event.number + "/" + event.key, MailAddress.mailbox(mail)) + "/";
    byte[] purchase = PURCHASE.toJsonBytes(new Purchase(mail, order.order().reference()));
    while (true) {
      List<PersonalDataRecord> records = people.records(workspace, KIND, prefix);
      List<String> earlier =
          records.stream()
              .map(record -> PURCHASE.fromJson(record.bytes().toArray()).reference)
              .toList();
      if (earlier.contains(order.order().reference())) {
        return;
      }
      int others =
          earlier.stream().mapToInt(reference -> peopleIn(workspace, event, reference)).sum();
      if (others + event.peopleIn(order.order()) > event.limit) {
        throw Problem.of(Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(event.limit))
            .naming(List.of(Integer.toString(event.limit)))
            .thrown();
      }
      int next =
          records.isEmpty()
              ? 1
              : Integer.parseInt(records.getLast().key().substring(prefix.length())) + 1;
      if (store(workspace, prefix + "%07d".formatted(next), event, purchase)) {
        return;
      }
      people.catchUp(workspace);
    }
  }

  private boolean store(String workspace, String key, Limited event, byte[] purchase)
      throws InterruptedException {
    return OrderOperations.tolerating(
        () ->
            people.store(
                workspace,
                KIND,
                key,
                0,
                retention.endWallMillis(workspace, event.key, true),
                purchase),
        Rejection.PAPER_CHANGED);
  }

  private int peopleIn(String workspace, Limited event, String reference) {
    try {
      return event.peopleIn(
          orders.find(WorkspaceScope.of(workspace), event.key, reference).order());
    } catch (ProblemException e) {
      // A restore can remove an order.
      if (e.problem().is(Rejection.ORDER_UNKNOWN)) {
        return 0;
      }
      throw e;
    }
  }
}
