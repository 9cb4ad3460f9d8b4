package io.seatkeeper.server.tickets.checkin;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.TicketHolders;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the check-in lists of events. Building a list reads all of an event's orders and many
 * scanners request it, so it is rebuilt only occasionally and shared.
 */
public final class CheckInListCache {
  private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

  private final TimeSource time;
  private final EventDirectory events;
  private final EventCancellationStore cancellations;
  private final CheckInNames names;
  private final IssuedFactsLookup issued;
  private final TicketHolders holders;
  private final ImportedBarcodeStore barcodes;
  private final Map<String, CachedList> cache = new ConcurrentHashMap<>();

  private record CachedList(int event, long nanos, CheckInList list) {
    boolean isFresh(EventMetadata metadata, long nowNanos) {
      return event == metadata.number() && nowNanos - nanos < FRESH_NANOS;
    }
  }

  public CheckInListCache(
      EventDirectory events,
      EventCancellationStore cancellations,
      CheckInNames names,
      IssuedFactsLookup issued,
      TicketHolders holders,
      ImportedBarcodeStore barcodes,
      TimeSource time) {
    this.events = events;
    this.cancellations = cancellations;
    this.names = names;
    this.issued = issued;
    this.holders = holders;
    this.barcodes = barcodes;
    this.time = time;
  }

  /**
   * The list of an event, at most two seconds old. Not for event loops.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is no such event
   */
  CheckInList get(EventMetadata event) {
    cache.values().removeIf(entry -> time.nanos() - entry.nanos > 10 * FRESH_NANOS);
    return cache.compute(
            event.key(),
            (_, before) ->
                before != null && before.isFresh(event, time.nanos()) ? before : buildList(event))
        .list;
  }

  private CachedList buildList(EventMetadata event) {
    long nanos = time.nanos();
    boolean cancelled = cancellations.isCancelled(event);
    CheckInList.Snapshot snapshot =
        event.shard().read(view -> CheckInList.Snapshot.of(view, event.number(), cancelled));
    if (snapshot == null) {
      // It has moved to another shard, or was deleted.
      EventMetadata existingEvent = events.reload(event);
      snapshot =
          existingEvent
              .shard()
              .read(view -> CheckInList.Snapshot.of(view, existingEvent.number(), cancelled));
    }
    if (snapshot == null) {
      throw Problems.eventUnknown(event.key()).toException();
    }
    CheckInList list =
        CheckInList.of(
            snapshot,
            issued.factsOf(event.shard(), snapshot.changed()),
            order -> holders.ticketsBestEffort(event.shard(), order),
            names.buyerNames(event, snapshot.orderReferences()),
            barcodes.entriesByOrder(event));
    return new CachedList(event.number(), nanos, list);
  }
}
