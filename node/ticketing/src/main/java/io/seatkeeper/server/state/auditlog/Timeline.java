package io.seatkeeper.server.state.auditlog;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import java.util.List;

/**
 * The cluster's past as its users saw it. Normally that is what its logs say. A restore breaks the
 * timeline: it abandons a period in which tickets, receipts and emails had already gone out.
 */
public interface Timeline {
  boolean hasBreak();

  /** Whether something happened before the latest break, or at it. */
  boolean predatesLastBreak(long wallMillis);

  /** Whether something happened in an abandoned period. */
  boolean isAbandoned(long wallMillis);

  /** The number of the last break before a time; 0 for none. */
  int seriesAt(long wallMillis);

  /** Completes an order's audit records to the history that its buyer knows. */
  List<AuditRecord> historyOf(OrderView order, List<AuditRecord> records);
}
