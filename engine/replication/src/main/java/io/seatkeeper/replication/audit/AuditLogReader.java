package io.seatkeeper.replication.audit;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.AuditReader;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.LastChange;
import io.seatkeeper.replication.ShardUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads pages of audit logs. Each page scans a bounded number of segments. */
final class AuditLogReader implements AuditReader {
  private static final int MAX_SEGMENTS = 32;
  private static final long WAIT_NANOS = Duration.ofSeconds(5).toNanos();

  private final Path root;
  private final ShardAuditLogs logs;
  private final LongSupplier changedIndex;

  AuditLogReader(Path root, ShardAuditLogs logs, LongSupplier changedIndex) {
    this.changedIndex = changedIndex;
    this.root = root;
    this.logs = logs;
  }

  @Override
  public AuditPage read(AuditQuery query) {
    awaitWritten();
    try {
      AuditHead head = logs.head(query.event());
      if (head == null || head.length() == Long.MAX_VALUE) {
        return new AuditPage(List.of(), 0);
      }
      return query.direction() == Direction.OLDEST_FIRST
          ? readOldestFirst(query, head)
          : readNewestFirst(query, head);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the audit log of event " + query.event() + " cannot be read", e);
    }
  }

  @Override
  public List<LastChange> changedSince(long index) {
    awaitWritten();
    return logs.changedSince(index);
  }

  void awaitWritten() {
    try {
      if (!logs.awaitWritten(changedIndex.getAsLong(), WAIT_NANOS)) {
        throw new ShardUnavailableException(
            "The audit log is still being written. Try again in a second.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ShardUnavailableException("The read was interrupted.");
    }
  }

  private AuditPage readOldestFirst(AuditQuery query, AuditHead head) throws IOException {
    List<AuditRecord> records = new ArrayList<>();
    int segment = firstSegment(query, head);
    long position = query.from();
    HashChainLink link = null;
    for (int segmentCount = 0; segment <= head.segment(); segment++, segmentCount++) {
      if (segmentCount == MAX_SEGMENTS) {
        return new AuditPage(records, position);
      }
      AuditSegment.BlockReader walk = openSegment(head, segment, link);
      if (segmentCount == 0) {
        walk.skipTo(query.from(), query.afterIndex());
      }
      AuditBlock block;
      while ((block = walk.nextBlock()) != null) {
        for (Change change : block.changes()) {
          if (change.eventVersion() > query.from() && block.index() > query.afterIndex()) {
            if (records.size() == query.limit()) {
              return new AuditPage(records, position);
            }
            addIfMatching(records, query, block, change);
            position = change.eventVersion();
          }
        }
      }
      link = walk.lastLink();
    }
    return new AuditPage(records, 0);
  }

  private AuditPage readNewestFirst(AuditQuery query, AuditHead head) throws IOException {
    long before = query.from() == 0 ? Long.MAX_VALUE : query.from();
    List<AuditRecord> records = new ArrayList<>();
    int oldest = oldestSegment(head);
    int segment = lastSegmentWhere(head, oldest, header -> header.versionBefore() + 1 < before);
    HashChainLink end = null;
    for (int segmentCount = 0; segment >= oldest; segment--, segmentCount++) {
      AuditSegment.BlockReader walk = openSegment(head, segment, null);
      List<AuditRecord> matches = new ArrayList<>();
      AuditBlock block;
      while ((block = walk.nextBlock()) != null) {
        for (Change change : block.changes()) {
          if (change.eventVersion() < before && block.index() > query.afterIndex()) {
            addIfMatching(matches, query, block, change);
          }
        }
      }
      if (end != null && !end.equals(walk.lastLink())) {
        throw brokenChainError(head, segment + 1);
      }
      end = walk.header().previous();
      Collections.reverse(matches);
      for (AuditRecord record : matches) {
        if (records.size() == query.limit()) {
          return new AuditPage(records, records.getLast().change().eventVersion());
        }
        records.add(record);
      }
      AuditSegment.Header header = walk.header();
      if (header.indexBefore() <= query.afterIndex() || header.versionBefore() == 0) {
        return new AuditPage(records, 0);
      }
      if (segmentCount == MAX_SEGMENTS) {
        return new AuditPage(records, header.versionBefore() + 1);
      }
    }
    return new AuditPage(records, 0);
  }

  private static void addIfMatching(
      List<AuditRecord> records, AuditQuery query, AuditBlock block, Change change) {
    if (query.filter().matches(change)) {
      records.add(new AuditRecord(block.index(), block.logMillis(), block.wallMillis(), change));
    }
  }

  /** Opens a segment, which must continue where the one before it ended. */
  private AuditSegment.BlockReader openSegment(
      AuditHead head, int segment, @Nullable HashChainLink previous) throws IOException {
    long length = segment == head.segment() ? head.length() : AuditSegment.WHOLE;
    AuditSegment.BlockReader walk =
        new AuditSegment.BlockReader(root, head.event(), segment, length);
    if (previous != null && !walk.header().previous().equals(previous)) {
      throw brokenChainError(head, segment);
    }
    return walk;
  }

  private AuditDamagedException brokenChainError(AuditHead head, int segment) {
    return new AuditDamagedException(
        AuditSegment.file(root, head.event(), segment)
            + " is damaged at byte 0: it does not continue from the previous segment."
            + AuditSegment.repairAdvice(root, head.event()));
  }

  /** The segment in which the first wanted change is. */
  private int firstSegment(AuditQuery query, AuditHead head) throws IOException {
    return lastSegmentWhere(
        head,
        oldestSegment(head),
        header ->
            header.versionBefore() <= query.from() || header.indexBefore() <= query.afterIndex());
  }

  /** Finds the last segment whose header meets a condition, by bisection; else the oldest. */
  private int lastSegmentWhere(AuditHead head, int oldest, Predicate<AuditSegment.Header> condition)
      throws IOException {
    int low = oldest;
    int high = head.segment();
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (condition.test(AuditSegment.readHeader(root, head.event(), middle))) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Returns 1, unless an operator has set the older segments aside. */
  private int oldestSegment(AuditHead head) {
    if (!AuditLogRecovery.wasSetAside(root, head.event())) {
      return 1;
    }
    int oldest = head.segment();
    while (oldest > 1 && Files.exists(AuditSegment.file(root, head.event(), oldest - 1))) {
      oldest--;
    }
    return oldest;
  }
}
