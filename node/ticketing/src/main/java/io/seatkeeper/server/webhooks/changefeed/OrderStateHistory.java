package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Reports whether an order had already been in a given state before a change. Reads each event's
 * audit log once, then incrementally.
 */
final class OrderStateHistory {
  private final EventAuditLog auditLog;
  private final int event;
  private final Map<String, OrderState> states = new HashMap<>();
  private final Set<Long> repeats = new HashSet<>();
  private long readVersion;

  OrderStateHistory(EventAuditLog auditLog, int event) {
    this.auditLog = auditLog;
    this.event = event;
  }

  /** Whether the change with a version left its order in the state that it had. */
  synchronized boolean isStateUnchanged(long version) {
    readUpToVersion(version);
    return repeats.contains(version);
  }

  /** Whether an order with a reference was opened up to a version. */
  synchronized boolean hasOrder(String reference, long version) {
    readUpToVersion(version);
    return states.containsKey(reference);
  }

  private void readUpToVersion(long version) {
    while (readVersion < version) {
      AuditPage page =
          auditLog.read(
              new AuditQuery(
                  event,
                  Direction.OLDEST_FIRST,
                  readVersion,
                  0,
                  new About.Everything(),
                  AuditQuery.MAX_LIMIT));
      for (AuditRecord record : page.records()) {
        readVersion = record.change().eventVersion();
        if (record.change() instanceof OrderChanged order
            && states.put(order.order(), order.state()) == order.state()) {
          repeats.add(readVersion);
        }
      }
      if (page.next() == 0) {
        return;
      }
      readVersion = page.next();
    }
  }

  synchronized Set<Long> allRepeats() {
    readUpToVersion(Long.MAX_VALUE);
    return Set.copyOf(repeats);
  }
}
