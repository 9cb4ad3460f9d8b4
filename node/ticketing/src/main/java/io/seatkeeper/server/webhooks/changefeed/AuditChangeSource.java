package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeedCursor.Position;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The audit logs of one shard's events, merged in log order. */
final class AuditChangeSource implements ChangeSource {
  private static final int PAGE_SIZE = 2000;

  private final Shard shard;
  private final ChangeFilter filter;
  private final ChangeMapper mapper;
  private final Map<Integer, Gap> gaps;
  private final long lastIndex;
  private final FeedIndex.@Nullable Spans unopened;
  private final PriorityQueue<EventLogReader> readers =
      new PriorityQueue<>(Comparator.comparing(source -> source.next));
  private Position position;

  /**
   * A range in which an event's audit log has no changes. It saves opening every audit log for
   * every page.
   */
  record Gap(Position after, Position next) {}

  private final class EventLogReader {
    private final ChangeFeedEvent event;
    private final Deque<AuditRecord> buffered = new ArrayDeque<>();
    private AuditQuery query;
    private boolean ended;

    /** A lower bound for the position of the next change. */
    private Position next;

    EventLogReader(ChangeFeedEvent event, long firstIndex) {
      this.event = event;
      long afterIndex = Math.max(0, position.index() - 1);
      this.query = AuditQuery.afterIndex(event.number(), afterIndex, PAGE_SIZE);
      Gap gap = gaps.get(event.number());
      Position earliest = gap != null && !gap.after.isAfter(position) ? gap.next : position;
      this.next = earliest.max(Position.before(firstIndex));
    }

    /** Finds its next change; false when there is none. */
    boolean advance() {
      while (buffered.isEmpty() && !ended) {
        AuditPage page = shard.audit().read(query);
        page.records().stream()
            .filter(record -> positionOf(record).isAfter(position))
            .forEach(buffered::add);
        ended = page.next() == 0;
        query = query.nextPage(page);
      }
      if (buffered.isEmpty() || buffered.getFirst().index() > lastIndex) {
        return false;
      }
      next = positionOf(buffered.getFirst());
      return true;
    }
  }

  /**
   * Reads the changes after a position.
   *
   * @param gaps by event, as found by earlier readers of this shard
   */
  AuditChangeSource(
      Shard shard,
      Position after,
      ChangeFilter filter,
      ChangeMapper mapper,
      FeedIndex index,
      Map<Integer, Gap> gaps) {
    this.shard = shard;
    this.position = after;
    this.filter = filter;
    this.mapper = mapper;
    this.gaps = gaps;
    this.lastIndex = shard.read(ShardView::index);
    this.unopened = lastIndex < after.index() ? null : index.auditLogSpans(shard, after.index());
  }

  /** The source that can have the next change. Adds those that begin no later than it. */
  private @Nullable EventLogReader earliestReader() {
    while (unopened != null) {
      EventLogReader first = readers.peek();
      FeedIndex.Span span = unopened.takeUpTo(first == null ? lastIndex : first.next.index());
      if (span == null) {
        break;
      }
      ChangeFeedEvent event = mapper.findEvent(shard, Integer.parseInt(span.name()));
      if (event != null
          && (isFollowed(event) || filter.canShareOrderWith(event.workspace(), event.key()))) {
        readers.add(new EventLogReader(event, span.first()));
      }
    }
    return readers.peek();
  }

  private boolean isFollowed(ChangeFeedEvent event) {
    return filter.includesEvent(event.workspace(), event.key());
  }

  private static Position positionOf(AuditRecord record) {
    return new Position(record.index(), record.change().event(), record.change().eventVersion());
  }

  /** The next change; null when there is none. */
  @Nullable AuditRecord peekRecord() {
    for (EventLogReader first = earliestReader(); first != null; first = earliestReader()) {
      if (!first.buffered.isEmpty()) {
        return first.buffered.getFirst();
      }
      advanceEarliestReader();
    }
    position = position.max(Position.before(lastIndex + 1));
    return null;
  }

  private void advanceEarliestReader() {
    EventLogReader first = readers.remove();
    if (first.advance()) {
      gaps.put(first.event.number(), new Gap(position, first.next));
      readers.add(first);
    }
  }

  @Override
  public long nextWallMillis() {
    AuditRecord next = peekRecord();
    return next == null ? NEVER : next.wallMillis();
  }

  @Override
  public @Nullable WorkspaceChange takeNext() {
    EventLogReader first = readers.element();
    AuditRecord record = first.buffered.removeFirst();
    position = positionOf(record);
    advanceEarliestReader();
    // An order's changes are in the audit log of its first event only.
    boolean wanted =
        isFollowed(first.event)
            || (record.change() instanceof OrderChanged order
                && mapper.eventsOfOrder(shard, order).anyMatch(this::isFollowed));
    return wanted ? mapper.toChange(shard, first.event, record, filter.types()) : null;
  }

  @Override
  public Position position() {
    return position;
  }

  /** Whether this shard's audit log has a version of an event after the current position. */
  boolean hasUnreadVersion(int event, long version) {
    AuditQuery query =
        new AuditQuery(event, Direction.OLDEST_FIRST, version - 1, 0, new About.Everything(), 1);
    return shard.audit().read(query).records().stream()
        .anyMatch(record ->
            record.change().eventVersion() == version && positionOf(record).isAfter(position));
  }

  String shardName() {
    return shard.name();
  }

  /** Passes the entries before the next record, because another cell may be waiting for that. */
  void skipTo(AuditRecord next) {
    position = position.max(Position.before(next.index()));
  }
}
