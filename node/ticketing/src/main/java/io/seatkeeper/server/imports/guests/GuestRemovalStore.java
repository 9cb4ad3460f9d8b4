package io.seatkeeper.server.imports.guests;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores which places imports took out of their orders. A later list may give those back, but not
 * the places that staff removed, and an order does not record who changed it. Not for event loops.
 */
public final class GuestRemovalStore {
  public static final DocumentKind<Removals> KIND =
      new DocumentKind<>(
          "guestremovals/",
          Removals.class,
          new Removals(Map.of()),
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /** Each is one log entry; together they hold the tickets of the largest venue. */
  private static final int PARTS = 16;

  private final DocumentStore<Removals> documents;

  /**
   * One part of an event's removals.
   *
   * @param orders the removals of each order, as {@link Removal#encode()}
   */
  @Json
  public record Removals(Map<String, List<String>> orders) {}

  /**
   * A removal is stored before it is made, so that an interruption cannot lose it.
   *
   * @param correction how many corrections the order had before it
   */
  record Removal(int correction, int object, int quantity) {
    static final Removal CANCELLATION = new Removal(-1, -1, 0);

    static Removal parse(String text) {
      String[] parts = text.split(" ", -1);
      return new Removal(
          Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    }

    String encode() {
      return correction + " " + object + " " + quantity;
    }

    boolean wasMadeIn(OrderView order) {
      return equals(CANCELLATION)
          ? !order.state().isBooked()
          : correction < order.corrections().count();
    }
  }

  GuestRemovalStore(DocumentStores stores) {
    this.documents = stores.of(KIND);
  }

  private static String documentName(EventMetadata event, int part) {
    return event.key() + ArchiveDocuments.PART + part;
  }

  private static int partOf(String order) {
    return Math.floorMod(order.hashCode(), PARTS);
  }

  /** The removals that imports have made in an order. */
  List<Removal> madeIn(EventMetadata event, OrderView order) {
    if (order.state().isBooked() && !order.isCorrected()) {
      return List.of();
    }
    return documents
        .get(event.workspace(), documentName(event, partOf(order.reference())))
        .record()
        .orders()
        .getOrDefault(order.reference(), List.of())
        .stream()
        .map(Removal::parse)
        .filter(removal -> removal.wasMadeIn(order))
        .toList();
  }

  /** Replaces the removals of some orders. */
  void store(EventMetadata event, Map<String, List<Removal>> byOrder) throws InterruptedException {
    Map<Integer, Map<String, List<String>>> parts = new HashMap<>();
    byOrder.forEach((order, removals) ->
        parts
            .computeIfAbsent(partOf(order), _ -> new HashMap<>())
            .put(order, removals.stream().map(Removal::encode).toList()));
    for (Map.Entry<Integer, Map<String, List<String>>> part : parts.entrySet()) {
      documents.update(
          event.workspace(),
          documentName(event, part.getKey()),
          before -> {
            Map<String, List<String>> orders = new TreeMap<>(before.orders());
            orders.putAll(part.getValue());
            return new Removals(orders);
          });
    }
  }
}
