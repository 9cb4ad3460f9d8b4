package io.seatkeeper.server.api.shop.changes;

import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.shop.changes.ChangeBodies.ChangePage;
import io.seatkeeper.server.api.shop.changes.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.api.shop.changes.ChangeFeedCursor.Position;
import io.seatkeeper.server.readmodel.ReadModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a workspace's changes after a cursor, on any node. No state is stored per consumer, and a
 * cursor from one node is valid on all others. Reads files: not for event loops.
 */
final class ChangeFeed {
  /** The maximum number of records scanned for one page, including those filtered out. */
  private static final int MAX_LOOKED_AT = 50_000;

  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final DocumentChangeSource.Books books;
  private final ChangeMapper mapper;
  private final FeedIndex index;
  private final Map<Shard, Map<Integer, AuditChangeSource.Gap>> gaps = new ConcurrentHashMap<>();

  ChangeFeed(
      ShardRouter shards,
      ReadModel readModel,
      DocumentChangeSource.Books books,
      ChangeMapper mapper) {
    this.shards = shards;
    this.index = new FeedIndex(readModel, shards, books.folders());
    this.books = books;
    this.mapper = mapper;
  }

  /** Returns the cursor before the first change. */
  ChangeFeedCursor start() {
    return new ChangeFeedCursor(
        incarnation(), Collections.nCopies(shards.ofEvents().size() + 1, Position.START));
  }

  /** Returns the cursor after everything that this node has applied. */
  ChangeFeedCursor now() {
    List<Position> positions = new ArrayList<>();
    positions.add(Position.before(shards.catalogue().read(ShardView::paperRevision) + 1));
    shards
        .ofEvents()
        .forEach(shard -> positions.add(Position.before(shard.read(ShardView::index) + 1)));
    return new ChangeFeedCursor(incarnation(), positions);
  }

  /** False for a cursor of another cluster, or from before a restore. */
  boolean knows(ChangeFeedCursor cursor) {
    return cursor.incarnation() == incarnation();
  }

  private long incarnation() {
    return shards.catalogue().status().incarnation();
  }

  ChangePage read(ChangeFilter filter, ChangeFeedCursor after, int limit) {
    // Documents first: an event is in its audit log before anything is written about it.
    List<ChangeSource> strands =
        new ArrayList<>(List.of(new DocumentChangeSource(books, index, after.at(0), filter)));
    List<AuditChangeSource> trails = new ArrayList<>();
    for (Shard shard : shards.ofEvents()) {
      int number = trails.size();
      trails.add(
          new AuditChangeSource(
              shard,
              after.at(number + 1),
              filter,
              mapper,
              index,
              gaps.computeIfAbsent(shard, _ -> new ConcurrentHashMap<>())));
    }
    strands.addAll(trails);
    List<WorkspaceChange> items = new ArrayList<>();
    ChangeSource next = earliest(strands, trails);
    for (int left = MAX_LOOKED_AT; next != null && left > 0 && items.size() < limit; left--) {
      WorkspaceChange change = next.take();
      if (change != null) {
        items.add(change);
      }
      next = earliest(strands, trails);
    }
    ChangeFeedCursor cursor =
        after.advancedTo(strands.stream().map(ChangeSource::position).toList());
    return new ChangePage(items, cursor.text(), next != null);
  }

  private @Nullable ChangeSource earliest(
      List<ChangeSource> strands, List<AuditChangeSource> trails) {
    ChangeSource earliest = null;
    long wallMillis = ChangeSource.NEVER;
    for (ChangeSource changeSource : strands) {
      long its = changeSource.nextWallMillis();
      if (its < wallMillis
          && !(changeSource instanceof AuditChangeSource trail && waits(trail, trails))) {
        earliest = changeSource;
        wallMillis = its;
      }
    }
    return earliest;
  }

  /** The changes of a moved event wait until those on its previous shard have been read. */
  private boolean waits(AuditChangeSource trail, List<AuditChangeSource> trails) {
    AuditRecord next = trail.next();
    if (next == null
        || !(next.change() instanceof EventChanged came)
        || came.fact() != EventFact.MOVED_HERE) {
      return false;
    }
    BooleanSupplier owed =
        () -> trails.stream().anyMatch(other -> other.owes(came.event(), came.eventVersion() - 1));
    if (owed.getAsBoolean()) {
      return true;
    }
    // This node may not have caught up with the other shard yet.
    CommandDispatcher.catchUp(shards.ofEvents(), CATCH_UP);
    return owed.getAsBoolean();
  }
}
