package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An event's audit log across all shards that have hosted it, ordered by event version. Each shard
 * stores the part that was written there.
 */
public record EventAuditLog(ShardRouter shards) {
  /** Reads one page of the merged log. */
  public AuditPage read(AuditQuery query) {
    boolean oldestFirst = query.direction() == Direction.OLDEST_FIRST;
    Comparator<Long> order = oldestFirst ? Comparator.naturalOrder() : Comparator.reverseOrder();
    List<AuditRecord> all = new ArrayList<>();
    // Up to here every part was read; 0 while all were read to their ends.
    long read = 0;
    for (Shard shard : shards.eventShards()) {
      AuditPage page = shard.audit().read(query);
      page.records().stream().filter(record -> !isDeparture(record)).forEach(all::add);
      if (page.next() != 0 && (read == 0 || order.compare(page.next(), read) < 0)) {
        read = page.next();
      }
    }
    all.sort(Comparator.comparing(record -> record.change().eventVersion(), order));
    List<AuditRecord> records = new ArrayList<>();
    for (AuditRecord record : all) {
      long version = record.change().eventVersion();
      if (read != 0 && order.compare(version, read) > 0) {
        break;
      }
      if (records.size() == query.limit()) {
        return new AuditPage(records, records.getLast().change().eventVersion());
      }
      records.add(record);
    }
    return new AuditPage(records, read);
  }

  /** The arrival on the other shard has the same version, and already records the move. */
  private static boolean isDeparture(AuditRecord record) {
    return record.change() instanceof EventChanged event && event.fact() == EventFact.MOVED_AWAY;
  }
}
