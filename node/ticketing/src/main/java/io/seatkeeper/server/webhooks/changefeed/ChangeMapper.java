package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangeData;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangedPlace;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import java.time.Instant;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps audit records to the changes that shops receive. The mapping is deterministic across nodes.
 */
public final class ChangeMapper {
  private static final int MAX_CACHED_EVENTS = 16;
  private static final int MAX_CACHED_VENUES = 256;

  private final EventArchive archive;
  private final Map<Integer, Departure> departures = BoundedCache.of(MAX_CACHED_VENUES);
  private final CellMoves moves;
  private final EventAuditLog auditLog;
  private final Map<Integer, ChangeFeedEvent> events = new ConcurrentHashMap<>();
  private final Map<Integer, Venue> venues = BoundedCache.of(MAX_CACHED_VENUES);

  /** A miss rereads an event's whole audit log, so the newest entries must stay. */
  private final Map<Integer, OrderStateHistory> histories =
      Collections.synchronizedMap(BoundedMap.lru(MAX_CACHED_EVENTS));

  public ChangeMapper(EventArchive archive, EventAuditLog auditLog, CellMoves moves) {
    this.moves = moves;
    this.archive = archive;
    this.auditLog = auditLog;
  }

  /** Returns null if nothing is stored about the event any more. */
  @Nullable ChangeFeedEvent findEvent(Shard likelyShard, int number) {
    ChangeFeedEvent cachedEvent = events.get(number);
    if (cachedEvent == null) {
      DepartedEvent departedEvent = findDeparted(number);
      cachedEvent =
          departedEvent == null
              ? readEvent(likelyShard, number, ChangeFeedEvent::of)
              : new ChangeFeedEvent(number, departedEvent.workspace(), departedEvent.key());
      if (cachedEvent != null) {
        events.put(number, cachedEvent);
      }
    }
    return cachedEvent;
  }

  private <T> @Nullable T readEvent(Shard likelyShard, int event, Function<EventView, T> query) {
    T result = archive.readUnpurged(likelyShard, event, query);
    return result == null ? archive.readPurged(event, query) : result;
  }

  /** Returns null if the filter excludes the record's type. */
  @Nullable WorkspaceChange toChange(
      Shard shard, ChangeFeedEvent event, AuditRecord record, ChangeTypeFilter filter) {
    Change change = record.change();
    String type = changeType(shard, change);
    if (!filter.includes(type)) {
      return null;
    }
    String actor = emptyToNull(change.by());
    long version = change.eventVersion();
    ChangeData data =
        switch (change) {
          case OrderChanged order ->
              new ChangeData(
                  event.key(),
                  version,
                  actor,
                  order.order(),
                  describeOrder(shard, change, order.order())
                      .map(DepartedEvent.Order::shopReference)
                      .orElse(null),
                  ApiNames.of(order.state()),
                  order.total(),
                  null,
                  null,
                  order.action() == TicketAction.RESELL ? true : null,
                  null);
          case ObjectChanged object -> toPlaceChange(shard, event, object);
          case EventChanged fact when fact.fact() == Change.EventFact.WAITING_LIST_ENTRY -> {
            String[] idAndStatus = fact.detail().toLowerCase(Locale.ROOT).split(" ", 2);
            yield new ChangeData(
                event.key(),
                version,
                actor,
                null,
                null,
                idAndStatus[1],
                null,
                null,
                null,
                null,
                idAndStatus[0]);
          }
          case EventChanged fact ->
              new ChangeData(
                  event.key(), version, actor, null, null, saleState(fact), null, null, null);
        };
    // With the time: after a restore from a backup, versions are given out again.
    String id =
        "chg_%d_%d_%s".formatted(event.number(), version, Long.toString(record.wallMillis(), 36));
    return new WorkspaceChange(
        id, type, Instant.ofEpochMilli(record.wallMillis()).toString(), data);
  }

  /** The events of which an order has or had places. */
  Stream<ChangeFeedEvent> eventsOfOrder(Shard shard, OrderChanged change) {
    return describeOrder(shard, change, change.order()).stream()
        .flatMap(order -> order.events().stream())
        .flatMap(number -> Stream.ofNullable(findEvent(shard, number)));
  }

  /** Returns an empty string for changes that concern only operators. */
  private String changeType(Shard shard, Change change) {
    return switch (change) {
      case OrderChanged order ->
          switch (order.action()) {
            case OFFER_RETURN -> "order.return-offered";
            case WITHDRAW_RETURN, EXPIRE_RETURN -> "order.return-withdrawn";
            case TRANSFER -> "order.ticket-transferred";
            case REISSUE -> "order.changed";
            case ERASE_RECIPIENT -> "";
            case NONE, RESELL, END_BY_RESALE, NUMBER ->
                "order."
                    + (isStateUnchanged(shard, order) ? "changed" : orderTypeSuffix(order.state()));
          };
      case ObjectChanged object ->
          switch (object.reason()) {
            case HELD -> "hold.begun";
            case EXPIRED -> "hold.ended";
            case RELEASED -> object.token() == 0 ? "place.released" : "hold.ended";
            case BOOKED -> "place.booked";
            case STATUS_CHANGED -> "place.status-changed";
            case UPDATED -> object.blocked() ? "place.blocked" : "place.updated";
          };
      case EventChanged event ->
          switch (event.fact()) {
            case CREATED -> "event.created";
            case UPDATED -> "event.updated";
            case PRICED -> "event.priced";
            case SALE_CHANGED, SALE_OPENED -> "event.sale-changed";
            case CHART_CHANGED -> "event.chart-changed";
            case DELETED -> "event.deleted";
            case WAITING_LIST_CHANGED -> "waiting-list.changed";
            case WAITING_LIST_ENTRY -> "waiting-list.entry-changed";
            case BROUGHT_BACK -> "event.brought-back";
            case FENCED, MOVED_AWAY, MOVED_HERE, ROOM_CHANGED, DRAW_CLOSED, FORGOTTEN -> "";
          };
    };
  }

  private static String orderTypeSuffix(OrderState state) {
    return switch (state) {
      case OPEN -> "opened";
      case CAPTURED -> "paid";
      case CONFIRMED, FAILED, EXPIRED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED ->
          ApiNames.of(state);
    };
  }

  private static @Nullable String saleState(EventChanged change) {
    return switch (change.fact()) {
      case SALE_OPENED -> "on-sale";
      case SALE_CHANGED, WAITING_LIST_CHANGED ->
          change.detail().toLowerCase(Locale.ROOT).replace('_', '-');
      default -> null;
    };
  }

  /** Reads the audit log only for the few orders that can have been in a state twice. */
  private boolean isStateUnchanged(Shard shard, OrderChanged change) {
    OrderView order = findOrder(shard, change, change.order());
    DepartedEvent departedEvent = order == null ? findDeparted(change.event()) : null;
    if (departedEvent != null) {
      return departedEvent.repeats().contains(change.eventVersion());
    }
    return (order == null || !changesOnlyItsState(order))
        && stateHistory(change.event()).isStateUnchanged(change.eventVersion());
  }

  static boolean changesOnlyItsState(OrderView order) {
    return order.ledger().isEmpty()
        && !order.annotations().prolonged()
        && order.annotations().attempt().isNone()
        && order.annotations().extendedUntilWallMillis() == 0;
  }

  private OrderStateHistory stateHistory(int event) {
    return histories.computeIfAbsent(event, _ -> new OrderStateHistory(auditLog, event));
  }

  private ChangeData toPlaceChange(Shard shard, ChangeFeedEvent event, ObjectChanged change) {
    String reference = change.order();
    Optional<DepartedEvent.Order> order =
        reference.isEmpty() ? Optional.empty() : describeOrder(shard, change, reference);
    DepartedEvent departedEvent = findDeparted(event.number());
    boolean ordered =
        order.isPresent()
            || (!reference.isEmpty()
                && departedEvent == null
                && archive.readUnpurged(shard, event.number(), EventView::event) == null
                && stateHistory(event.number()).hasOrder(reference, change.eventVersion()));
    int object = change.object();
    boolean area =
        departedEvent == null
            ? venueObject(shard, event.number(), object).kind() == ObjectKind.AREA
            : departedEvent.areas().contains(object);
    ChangedPlace place =
        new ChangedPlace(
            departedEvent == null
                ? venueObject(shard, event.number(), object).label()
                : departedEvent.labels().get(object),
            change.quantity(),
            area ? null : change.status(),
            change.blocked(),
            change.forSale(),
            ordered ? null : emptyToNull(reference));
    return new ChangeData(
        event.key(),
        change.eventVersion(),
        emptyToNull(change.by()),
        ordered ? reference : null,
        order.map(DepartedEvent.Order::shopReference).orElse(null),
        null,
        null,
        place,
        null);
  }

  /** Places keep their indexes: a venue is read again only for a place that it does not have. */
  private VenueObject venueObject(Shard shard, int event, int object) {
    Venue venue = venues.get(event);
    if (venue == null || object >= venue.objectCount()) {
      venue = Objects.requireNonNull(readEvent(shard, event, EventView::venue));
      venues.put(event, venue);
    }
    return venue.object(object);
  }

  /** The order as it is now, wherever its event has moved; null when there is none any more. */
  private @Nullable OrderView findOrder(Shard likelyShard, Change change, String reference) {
    return Stream.concat(
            Stream.of(likelyShard),
            auditLog.shards().eventShards().stream().filter(shard -> !shard.equals(likelyShard)))
        .flatMap(
            shard -> Stream.ofNullable(shard.read(view -> view.order(change.event(), reference))))
        .findFirst()
        .orElse(null);
  }

  /** The shop's own reference of an order; null for none. */
  static @Nullable String shopReference(@Nullable OrderView order) {
    return order == null ? null : emptyToNull(order.annotations().note().reference());
  }

  private static @Nullable String emptyToNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private Optional<DepartedEvent.Order> describeOrder(
      Shard likelyShard, Change change, String reference) {
    return Optional.ofNullable(findOrder(likelyShard, change, reference))
        .map(DepartedEvent.Order::of)
        .or(() ->
            Optional.ofNullable(findDeparted(change.event()))
                .map(event -> event.orders().get(reference)));
  }

  /** Valid until any move enters another phase. */
  private record Departure(long phaseChanges, @Nullable DepartedEvent event) {}

  /** Null unless the event has moved to another cell. */
  private @Nullable DepartedEvent findDeparted(int event) {
    if (moves.all().isEmpty() || auditLog.shards().shardWithEvent(event) != null) {
      return null;
    }
    long phaseChanges = moves.phaseChanges();
    Departure departure = departures.get(event);
    if (departure == null || departure.phaseChanges != phaseChanges) {
      departure =
          new Departure(
              phaseChanges,
              archive.purgedEvent(event) == null
                  ? DepartedEvent.readFrom(auditLog.shards().catalogue(), event)
                  : null);
      departures.put(event, departure);
    }
    return departure.event;
  }
}
