package io.seatkeeper.replication.backup;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataState;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The backed-up sales after a restore point, which are lost by restoring to that point. */
public final class LostSalesReport {
  private LostSalesReport() {}

  /**
   * Places that an order got after the moment and still had at the end of the copies.
   *
   * @param places how many, by label
   * @param order all that is known of an order with a price; null for a shop's own
   */
  public record Sale(
      String workspace,
      String event,
      String group,
      String reference,
      Map<String, Integer> places,
      @Nullable OrderView order) {}

  /** An order in an event. Another shard may have the event by the end. */
  private record Name(String workspace, String event, String order) {}

  /** The sales, event by event. */
  public static List<Sale> after(RestorePoint point) throws IOException, InterruptedException {
    Map<Name, Map<String, Integer>> before = new HashMap<>();
    Map<Name, Sale> last = new HashMap<>();
    for (Map.Entry<String, BackedUpLog> log : point.copies().entrySet()) {
      if (!log.getKey().equals(NodeIdentity.PEOPLE)) {
        BackedUpLog furthest =
            Objects.requireNonNull(RestorePoint.furthest(point.cluster(), log.getKey())).log();
        soldAt(log.getValue(), point.wallMillis())
            .forEach((name, sale) -> before.put(name, sale.places));
        last.putAll(soldAt(furthest, Long.MAX_VALUE));
      }
    }
    List<Sale> later = new ArrayList<>();
    last.forEach(
        (name, sale) -> {
          Map<String, Integer> more = new TreeMap<>(sale.places);
          before
              .getOrDefault(name, Map.of())
              .forEach((label, had) -> more.computeIfPresent(label, (_, has) -> less(has, had)));
          if (!more.isEmpty()) {
            later.add(
                new Sale(sale.workspace, sale.event, sale.group, sale.reference, more, sale.order));
          }
        });
    later.sort(Comparator.comparing(Sale::event).thenComparing(Sale::reference));
    return later;
  }

  private static @Nullable Integer less(int has, int had) {
    return has > had ? has - had : null;
  }

  private static Map<Name, Sale> soldAt(BackedUpLog copy, long wallMillis)
      throws IOException, InterruptedException {
    try (OfflineState offlineState = copy.replay(SeatEngineStateMachine.FACTORY, null)) {
      copy.each(
          entry -> {
            boolean wanted = entry.wallMillis() <= wallMillis;
            if (wanted) {
              offlineState.apply(entry.place(), entry.bytes());
            }
            return wanted;
          });
      return offlineState.read(LostSalesReport::sold);
    }
  }

  private static Map<Name, Sale> sold(ShardView view) {
    Map<Name, Sale> sold = new HashMap<>();
    // Who deletes an event that is over does not take the places from those who have paid.
    List<EventView> events = new ArrayList<>(view.events());
    events.addAll(view.deletedEvents());
    for (EventView event : events) {
      for (int object = 0; object < event.venue().objectCount(); object++) {
        String label = event.venue().object(object).label();
        if (event.venue().areaOf(object) >= 0) {
          for (AreaShareView share : event.areaShares(object)) {
            note(view, event, share.order(), label, share.quantity(), sold);
          }
        } else {
          note(view, event, event.order(object), label, 1, sold);
        }
      }
    }
    return sold;
  }

  private static void note(
      ShardView view,
      EventView event,
      String order,
      String label,
      int quantity,
      Map<Name, Sale> sold) {
    if (!order.isEmpty()) {
      sold.computeIfAbsent(
              new Name(event.workspace(), event.key(), order),
              _ ->
                  new Sale(
                      event.workspace(),
                      event.key(),
                      event.group(),
                      order,
                      new TreeMap<>(),
                      view.order(event.event(), order)))
          .places
          .merge(label, quantity, Integer::sum);
    }
  }

  /** What was known of people last, of a kind. */
  public static List<PersonalDataRecord> people(RestorePoint point, String workspace, String kind)
      throws IOException, InterruptedException {
    BackedUpLog copy = point.copies().get(NodeIdentity.PEOPLE);
    if (copy == null) {
      return List.of();
    }
    try (OfflineState offlineState = copy.replay(PersonalDataState.FACTORY, null)) {
      copy.each(
          entry -> {
            offlineState.apply(entry.place(), entry.bytes());
            return true;
          });
      return offlineState.readLog(view -> ((PersonalDataView) view).records(workspace, kind, ""));
    }
  }
}
