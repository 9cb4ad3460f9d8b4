package io.seatkeeper.server.imports.guests;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.orders.ExternallyPaidOrders;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The orders that earlier imports booked for an event, to be matched with a list's parties. */
final class ImportedOrders {
  /** Bounds the work where many guests share a name, such as "Press", or an address. */
  private static final int MAX_NAMESAKES = 200;

  private final Map<String, ImportedOrder> byOrder = new LinkedHashMap<>();
  private final Map<String, List<ImportedOrder>> byReference = new HashMap<>();
  private final Map<String, List<ImportedOrder>> byName = new HashMap<>();
  private final Map<String, List<ImportedOrder>> byMail = new HashMap<>();

  /** Reads the orders, which takes far less memory than indexing them. */
  static List<OrderView> listOrders(EventMetadata event) {
    return event
        .shard()
        .read(view ->
            view.orders(event.number()).stream()
                .filter(order ->
                    isImported(order)
                        && order.state() != OrderState.OPEN
                        && order.state() != OrderState.EXPIRED)
                .toList());
  }

  /** Complimentary tickets from the counter have the same code, but a hold token as their buyer. */
  static boolean isImported(OrderView order) {
    return ExternallyPaidOrders.includes(order) && order.buyer().isEmpty();
  }

  /**
   * @param orders the result of {@link #listOrders}
   */
  ImportedOrders(
      EventMetadata event,
      List<OrderView> orders,
      PersonalDataStore people,
      GuestRemovalStore removals) {
    for (OrderView order : orders) {
      ImportedOrder importedOrder =
          new ImportedOrder(
              order,
              event.number(),
              people.buyer(event.workspace(), event.group(), order.reference()),
              removals.madeIn(event, order));
      byOrder.put(order.reference(), importedOrder);
      addToIndex(byReference, importedOrder.shopReference(), importedOrder);
      addToIndex(byName, importedOrder.name, importedOrder);
      addToIndex(byMail, importedOrder.mail, importedOrder);
    }
  }

  private static void addToIndex(
      Map<String, List<ImportedOrder>> index, String key, ImportedOrder importedOrder) {
    if (!key.isEmpty()) {
      index.computeIfAbsent(key, _ -> new ArrayList<>()).add(importedOrder);
    }
  }

  Collection<ImportedOrder> all() {
    return byOrder.values();
  }

  @Nullable ImportedOrder find(String order) {
    return byOrder.get(order);
  }

  /** The orders with a party's order number, or else with its very name and address. */
  List<ImportedOrder> exactMatches(GuestParty party) {
    List<ImportedOrder> matches = byReference.get(party.reference());
    return matches != null
        ? matches
        : matchByNameAndMail(party, (name, mail) -> name == Match.SAME && mail == Match.SAME);
  }

  /** The orders with a party's name or address, where one side lacks the other. */
  List<ImportedOrder> partialMatches(GuestParty party) {
    return matchByNameAndMail(
        party, (name, mail) -> name == Match.MISSING || mail == Match.MISSING);
  }

  /** The objects that earlier imports gave a party, those of booked orders first. */
  Stream<Integer> objectsOf(GuestParty party) {
    List<ImportedOrder> matches = exactMatches(party);
    return (matches.isEmpty() ? partialMatches(party) : matches)
        .stream()
            .sorted(Comparator.comparing(order -> !order.isBooked()))
            .flatMap(ImportedOrder::objects);
  }

  /** The orders that share only the name, or only the address. */
  List<ImportedOrder> similarMatches(GuestParty party) {
    return matchByNameAndMail(party, (name, mail) -> name == Match.OTHER || mail == Match.OTHER);
  }

  private enum Match {
    SAME,
    MISSING,
    OTHER;

    static Match of(String first, String other) {
      return first.equals(other) ? SAME : first.isEmpty() || other.isEmpty() ? MISSING : OTHER;
    }
  }

  private List<ImportedOrder> matchByNameAndMail(
      GuestParty party, BiPredicate<Match, Match> filter) {
    String name = NormalizedText.fold(party.name());
    String mail = NormalizedText.fold(party.mail());
    return Stream.of(byName.get(name), byMail.get(mail))
        .filter(Objects::nonNull)
        .flatMap(namesakes -> namesakes.stream().limit(MAX_NAMESAKES))
        .filter(order -> party.reference().isEmpty() || order.shopReference().isEmpty())
        .filter(order -> filter.test(Match.of(name, order.name), Match.of(mail, order.mail)))
        .distinct()
        .toList();
  }
}
