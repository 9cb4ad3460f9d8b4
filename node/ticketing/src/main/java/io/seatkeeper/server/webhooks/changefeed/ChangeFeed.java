package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.readmodel.ReadModel;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangePage;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeedCursor.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a workspace's changes after a cursor, on any node. No state is stored per consumer, and a
 * cursor from one node is valid on all others. Reads files: not for event loops.
 */
public final class ChangeFeed implements MoveParticipant {
  /** The maximum number of records scanned for one page, including those filtered out. */
  private static final int MAX_SCANNED = 50_000;

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final DocumentChangeSource.FeedDocuments documents;
  private final ChangeMapper mapper;
  private final FeedIndex index;
  private final Map<Shard, Map<Integer, AuditChangeSource.Gap>> gaps = new ConcurrentHashMap<>();

  public ChangeFeed(
      ShardRouter shards,
      ReadModel readModel,
      DocumentChangeSource.FeedDocuments documents,
      ChangeMapper mapper) {
    this.shards = shards;
    this.index = new FeedIndex(readModel, shards, documents.prefixes());
    this.documents = documents;
    this.mapper = mapper;
  }

  /** Returns the cursor before the first change. */
  public ChangeFeedCursor startCursor() {
    return new ChangeFeedCursor(
        incarnation(), Collections.nCopies(shards.eventShards().size() + 1, Position.START));
  }

  /** Returns the cursor after everything that this node has applied. */
  public ChangeFeedCursor latestCursor() {
    List<Position> positions = new ArrayList<>();
    positions.add(Position.before(shards.catalogue().read(ShardView::documentRevision) + 1));
    shards
        .eventShards()
        .forEach(shard -> positions.add(Position.before(shard.read(ShardView::index) + 1)));
    return new ChangeFeedCursor(incarnation(), positions);
  }

  /** False for a cursor of another cluster, or from before a restore. */
  public boolean isValidCursor(ChangeFeedCursor cursor) {
    return cursor.incarnation() == incarnation();
  }

  private long incarnation() {
    return shards.catalogue().status().incarnation();
  }

  public ChangePage read(ChangeFilter filter, ChangeFeedCursor after, int limit) {
    return read(filter, after, limit, _ -> false);
  }

  /**
   * The same, holding back a group's changes until the reader has those from its previous cell.
   *
   * @param isUnread whether the reader has yet to reach a cursor of another cell
   */
  ChangePage read(
      ChangeFilter filter,
      ChangeFeedCursor after,
      int limit,
      Predicate<ChangeFeedCursor> isUnread) {
    while (true) {
      long phaseChanges = documents.moves().phaseChanges();
      ChangePage page = readPage(filter, after, limit, isUnread);
      if (phaseChanges == documents.moves().phaseChanges()) {
        return page;
      }
    }
  }

  private ChangePage readPage(
      ChangeFilter filter,
      ChangeFeedCursor after,
      int limit,
      Predicate<ChangeFeedCursor> isUnread) {
    // Documents first: an event is in its audit log before anything is written about it.
    List<ChangeSource> sources =
        new ArrayList<>(
            List.of(new DocumentChangeSource(documents, index, after.positionOfSource(0), filter)));
    List<AuditChangeSource> auditSources = new ArrayList<>();
    for (Shard shard : shards.eventShards()) {
      int number = auditSources.size();
      auditSources.add(
          new AuditChangeSource(
              shard,
              after.positionOfSource(number + 1),
              filter,
              mapper,
              index,
              gaps.computeIfAbsent(shard, _ -> new ConcurrentHashMap<>())));
    }
    sources.addAll(auditSources);
    List<WorkspaceChange> items = new ArrayList<>();
    ChangeSource next = earliestSource(sources, auditSources, isUnread);
    for (int left = MAX_SCANNED; next != null && left > 0 && items.size() < limit; left--) {
      WorkspaceChange change = next.takeNext();
      if (change != null) {
        items.add(change);
      }
      next = earliestSource(sources, auditSources, isUnread);
    }
    ChangeFeedCursor cursor =
        after.advancedTo(sources.stream().map(ChangeSource::position).toList());
    return new ChangePage(items, cursor.encode(), next != null);
  }

  private @Nullable ChangeSource earliestSource(
      List<ChangeSource> sources,
      List<AuditChangeSource> auditSources,
      Predicate<ChangeFeedCursor> isUnread) {
    ChangeSource earliest = null;
    long wallMillis = ChangeSource.NEVER;
    for (ChangeSource changeSource : sources) {
      long nextMillis = changeSource.nextWallMillis();
      if (nextMillis < wallMillis
          && !(changeSource instanceof AuditChangeSource auditSource
              && awaitsPreviousShard(auditSource, auditSources, isUnread))) {
        earliest = changeSource;
        wallMillis = nextMillis;
      }
    }
    return earliest;
  }

  /** The changes of a moved event wait until those on its previous shard have been read. */
  private boolean awaitsPreviousShard(
      AuditChangeSource auditSource,
      List<AuditChangeSource> auditSources,
      Predicate<ChangeFeedCursor> isUnread) {
    AuditRecord next = auditSource.peekRecord();
    if (next == null
        || !(next.change() instanceof EventChanged change)
        || change.fact() != EventFact.MOVED_HERE) {
      return false;
    }
    auditSource.skipTo(next);
    CellMove move = documents.moves().find(EventDirectory.groupOf(change.detail()));
    for (CellMove.Arrival arrival :
        move == null ? List.<CellMove.Arrival>of() : move.origin().arrivals()) {
      if (arrival.shard().equals(auditSource.shardName())
          && arrival.index() < next.index()
          && isUnread.test(ChangeFeedCursor.parse(arrival.cursor()))) {
        return true;
      }
    }
    BooleanSupplier owed =
        () ->
            auditSources.stream()
                .anyMatch(
                    other -> other.hasUnreadVersion(change.event(), change.eventVersion() - 1));
    if (owed.getAsBoolean()) {
      return true;
    }
    // This node may not have caught up with the other shard yet.
    ShardReads.catchUp(shards.eventShards(), CATCH_UP_TIMEOUT);
    return owed.getAsBoolean();
  }

  /** Consumers keep their positions in this cell's feed, so it goes on reporting a group's past. */
  @Override
  public List<StoredDocument> documentsLeftBehind(MovingGroup group, CellMove move) {
    List<StoredDocument> left = new ArrayList<>();
    for (DeletedEvents.Name event : group.events()) {
      left.addAll(
          DepartedEvent.of(group.shard(), event, new EventAuditLog(shards))
              .toDocuments(event.number()));
    }
    for (String workspace : group.workspaces()) {
      left.addAll(
          DepartedChanges.toDocuments(
              workspace, move, DocumentChangeSource.changesOf(documents, group, workspace)));
    }
    return left;
  }
}
