package io.seatkeeper.server.state.auditlog;

import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.ShardRouter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An event's audit log across all shards that have hosted it, ordered by event version. Each shard
 * stores the part that was written there, and the catalogue that of other cells.
 */
public record EventAuditLog(ShardRouter shards) {
  /** Reads one page of the merged log. */
  public AuditPage read(AuditQuery query) {
    boolean oldestFirst = query.direction() == Direction.OLDEST_FIRST;
    Comparator<Long> order = oldestFirst ? Comparator.naturalOrder() : Comparator.reverseOrder();
    // An event that has returned from another cell has some versions twice.
    SortedMap<Long, AuditRecord> result = new TreeMap<>(order);
    List<AuditPage> pages =
        new ArrayList<>(List.of(new ImportedHistory(shards.catalogue()).read(query)));
    shards.eventShards().forEach(shard -> pages.add(shard.audit().read(query)));
    // Up to here every part was read; 0 while all were read to their ends.
    long readUntil = 0;
    for (AuditPage page : pages) {
      page.records().stream()
          .filter(record -> !isDeparture(record))
          .forEach(record -> result.putIfAbsent(record.change().eventVersion(), record));
      if (page.next() != 0 && (readUntil == 0 || order.compare(page.next(), readUntil) < 0)) {
        readUntil = page.next();
      }
    }

    List<AuditRecord> records = new ArrayList<>();
    for (AuditRecord record : result.values()) {
      long version = record.change().eventVersion();
      if (readUntil != 0 && order.compare(version, readUntil) > 0) {
        break;
      }
      if (records.size() == query.limit()) {
        return new AuditPage(records, records.getLast().change().eventVersion());
      }
      records.add(record);
    }
    return new AuditPage(records, readUntil);
  }

  /** The arrival on the other shard has the same version, and already records the move. */
  private static boolean isDeparture(AuditRecord record) {
    return record.change() instanceof EventChanged event && event.fact() == EventFact.MOVED_AWAY;
  }
}
