package io.seatkeeper.replication;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import java.util.List;

/**
 * Reads and verifies the hash-chained audit logs. A deleted event's audit log is kept.
 *
 * <p>Reads files, so do not call it on an event loop. Sees at least everything applied before the
 * call.
 */
public interface AuditReader {
  /**
   * Reads one page of an audit log.
   *
   * @throws AuditDamagedException when a file is corrupt
   */
  AuditPage read(AuditQuery query);

  /** The events that were changed by the entry with an index, or by a later one. */
  List<LastChange> changedSince(long index);

  /** The index of the last log entry that changed an event. */
  record LastChange(int event, long index) {}

  enum Direction {
    OLDEST_FIRST,
    NEWEST_FIRST
  }

  /** A filter on the changes of an audit log. */
  sealed interface About {
    default boolean matches(Change change) {
      return switch (this) {
        case Everything() -> true;
        case OneObject(int number) ->
            change instanceof ObjectChanged object && object.object() == number;
        case OneOrder(String text) ->
            switch (change) {
              case ObjectChanged object -> text.equals(object.order());
              case OrderChanged order -> text.equals(order.order());
              case EventChanged _ -> false;
            };
      };
    }

    record Everything() implements About {}

    /**
     * The changes of one object.
     *
     * @param object its venue index
     */
    record OneObject(int object) implements About {}

    /**
     * The state changes of one order, and the changes of objects under its reference.
     *
     * @param order the reference
     */
    record OneOrder(String order) implements About {}
  }

  /**
   * A request for one page of an audit log.
   *
   * @param event the event's number
   * @param from the event version to continue from, exclusive; 0 for the first page
   * @param afterIndex only changes of log entries after this index; 0 for all
   * @param limit records at most, 1 to 10,000
   */
  record AuditQuery(
      int event, Direction direction, long from, long afterIndex, About filter, int limit) {
    public static final int MAX_LIMIT = 10_000;

    public AuditQuery {
      if (limit < 1 || limit > MAX_LIMIT || from < 0 || afterIndex < 0) {
        throw new IllegalArgumentException(
            "limit " + limit + ", from " + from + " is out of range");
      }
    }

    /** Queries all of an event's changes after a log index, oldest first. */
    public static AuditQuery afterIndex(int event, long afterIndex, int limit) {
      return new AuditQuery(
          event, Direction.OLDEST_FIRST, 0, afterIndex, new About.Everything(), limit);
    }

    public AuditQuery nextPage(AuditPage page) {
      return new AuditQuery(event, direction, page.next(), afterIndex, filter, limit);
    }
  }

  /**
   * A page of an audit log.
   *
   * @param records may be fewer than the limit, or none, while more follow
   * @param next the event version to continue from; 0 at the current end of the log
   */
  record AuditPage(List<AuditRecord> records, long next) {}

  /** One change with the log entry that made it. */
  record AuditRecord(long index, long logMillis, long wallMillis, Change change) {}
}
