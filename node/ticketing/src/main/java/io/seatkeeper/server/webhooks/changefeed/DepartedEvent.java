package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.cellcalls.ChunkedDocument;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the change feed needs to know of an event that has moved to another cell, to report its
 * earlier changes. It has no buyers' data.
 *
 * @param labels by object
 * @param areas the objects that are areas
 * @param repeats the versions at which an order changed but kept its state
 */
@io.avaje.jsonb.Json
public record DepartedEvent(
    String workspace,
    String key,
    List<String> labels,
    Set<Integer> areas,
    Map<String, Order> orders,
    Set<Long> repeats) {
  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "departed/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP,
          OnRestore.KEEP_LATEST,
          Archiving.IMMEDIATELY,
          QuotaClass.NORMAL);

  /** The facts that changes report about an order. */
  @io.avaje.jsonb.Json
  public record Order(@Nullable String shopReference, List<Integer> events) {
    static Order of(OrderView order) {
      return new Order(ChangeMapper.shopReference(order), List.copyOf(order.events()));
    }
  }

  static DepartedEvent of(Shard shard, DeletedEvents.Name event, EventAuditLog auditLog) {
    Venue venue = shard.read(view -> Objects.requireNonNull(view.event(event.number())).venue());
    List<OrderView> orders = shard.read(view -> view.orders(event.number()));
    return new DepartedEvent(
        event.workspace(),
        event.key(),
        IntStream.range(0, venue.objectCount())
            .mapToObj(object -> venue.object(object).label())
            .toList(),
        IntStream.range(0, venue.objectCount())
            .filter(object -> venue.object(object).kind() == ObjectKind.AREA)
            .boxed()
            .collect(Collectors.toSet()),
        orders.stream().collect(Collectors.toMap(OrderView::reference, Order::of)),
        orders.stream().allMatch(ChangeMapper::changesOnlyItsState)
            ? Set.of()
            : new OrderStateHistory(auditLog, event.number()).allRepeats());
  }

  /** A later departure overwrites them. Decompression ignores any parts that are left over. */
  List<StoredDocument> toDocuments(int event) {
    return documentOf(workspace, event).split(Json.type(DepartedEvent.class).toJsonBytes(this));
  }

  static @Nullable DepartedEvent readFrom(Shard catalogue, int event) {
    return catalogue.read(ShardView::workspaces).stream()
        .flatMap(workspace -> documentOf(workspace.workspace(), event).read(catalogue).stream())
        .findFirst()
        .map(content -> Json.lenientType(DepartedEvent.class).fromJson(content))
        .orElse(null);
  }

  private static ChunkedDocument documentOf(String workspace, int event) {
    return new ChunkedDocument(workspace, KIND.prefix() + event + ".D");
  }
}
