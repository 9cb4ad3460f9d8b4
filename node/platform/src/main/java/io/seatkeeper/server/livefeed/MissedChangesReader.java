package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CausalTokenException;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardStatus;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the changes that a reconnecting watcher missed from the audit log. */
final class MissedChangesReader {
  private static final Logger LOG = LoggerFactory.getLogger(MissedChangesReader.class);

  /** Three statuses every watcher knows without being told. */
  private static final int WELL_KNOWN_STATUSES = 3;

  /** Bounds the search, because a page may be empty although more follow. */
  private static final int MAX_PAGES = 64;

  private MissedChangesReader() {}

  /**
   * The changes after the last message a watcher has seen, as one message; one of no changes when
   * there are none. Waits for files.
   *
   * @return null when a whole map must be sent instead: too much was missed, or the id belongs to
   *     another history or another event
   */
  static @Nullable EncodedChanges read(
      Shard shard, EventSubscribers eventSubscribers, String lastEventId, int maxChanges) {
    CausalToken token = parseToken(lastEventId);
    ShardStatus status = shard.status();
    if (token == null || !isOfThisHistory(token, status)) {
      return null;
    }
    EventSummary summary = shard.read(view -> summariseEvent(view.event(eventSubscribers.event())));
    if (summary == null) {
      return null;
    }
    List<Change> changes = new ArrayList<>();
    long index = token.index();
    int limit = Math.min(maxChanges, AuditQuery.MAX_LIMIT);
    AuditQuery query = AuditQuery.afterIndex(eventSubscribers.event(), token.index(), limit);
    try {
      for (int pages = 0; pages < MAX_PAGES; pages++) {
        AuditPage page = shard.audit().read(query);
        for (AuditRecord record : page.records()) {
          if (changes.size() == maxChanges || !isContiguous(changes, record.change())) {
            return null;
          }
          changes.add(record.change());
          index = record.index();
        }
        if (page.next() == 0) {
          if (changes.isEmpty()
              && !hasSeenLatest(shard, eventSubscribers.event(), summary, token)) {
            return null;
          }
          return encodeChanges(
              new CausalToken(status.incarnation(), status.group(), status.epoch(), index),
              eventSubscribers,
              changes,
              summary);
        }
        query = query.nextPage(page);
      }
      return null;
    } catch (AuditDamagedException e) {
      LOG.error("Could not read a watcher's missed changes; sending the full map instead", e);
      return null;
    }
  }

  private static EncodedChanges encodeChanges(
      CausalToken token,
      EventSubscribers eventSubscribers,
      List<Change> changes,
      EventSummary summary) {
    if (changes.isEmpty()) {
      return new EncodedChanges(summary.version(), summary.version(), false, Buffer.buffer());
    }
    boolean withStatuses = summary.statuses().size() > WELL_KNOWN_STATUSES;
    return SseMessages.encodeChanges(
        token, eventSubscribers.venue(), changes, summary.statuses(), withStatuses, 0);
  }

  private static @Nullable CausalToken parseToken(String text) {
    try {
      return CausalToken.parse(text);
    } catch (CausalTokenException e) {
      return null;
    }
  }

  private static boolean isOfThisHistory(CausalToken token, ShardStatus status) {
    try {
      return token.satisfiedBy(status) && token.epoch() == status.epoch();
    } catch (CausalTokenException e) {
      return false;
    }
  }

  /**
   * Whether a change continues the previous ones. It does not if the event was created, changed its
   * chart, was undeleted, or has been on another shard, whose audit log is not here.
   */
  private static boolean isContiguous(List<Change> before, Change change) {
    boolean arrives =
        change instanceof EventChanged event
            && (event.fact() == EventFact.CREATED
                || event.fact() == EventFact.MOVED_HERE
                || event.fact() == EventFact.BROUGHT_BACK
                || event.fact() == EventFact.CHART_CHANGED);
    return !arrives
        && (before.isEmpty() || change.eventVersion() == before.getLast().eventVersion() + 1);
  }

  /**
   * Whether a watcher has seen the event's last change, which reaches the audit log slightly later
   * than the state.
   */
  private static boolean hasSeenLatest(
      Shard shard, int event, EventSummary summary, CausalToken token) {
    AuditQuery last =
        new AuditQuery(
            event, Direction.OLDEST_FIRST, summary.version() - 1, 0, new About.Everything(), 1);
    List<AuditRecord> records = shard.audit().read(last).records();
    return !records.isEmpty() && records.getFirst().index() <= token.index();
  }

  /** The version and statuses of an event before its audit log is read. */
  private record EventSummary(long version, List<String> statuses) {}

  private static @Nullable EventSummary summariseEvent(@Nullable EventView event) {
    return event == null
        ? null
        : new EventSummary(event.version(), EventMapSnapshot.statusesOf(event));
  }
}
