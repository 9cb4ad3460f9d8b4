package io.seatkeeper.server.api.changes;

import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.changes.ChangeDocuments.ChangePage;
import io.seatkeeper.server.api.changes.ChangeDocuments.WorkspaceChange;
import io.seatkeeper.server.api.changes.Cursor.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a workspace after a cursor, on any node: nothing is kept for a reader, and a
 * cursor of one node is good on the others. Reads files: not for event loops.
 */
final class ChangeFeed {
  /** So many records at most are gone through for one page, wanted or not. */
  private static final int MOST_LOOKED_AT = 50_000;

  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final PaperStrand.Books books;
  private final TrailWords words;
  private final List<Map<Integer, TrailStrand.Gap>> gaps = new ArrayList<>();

  ChangeFeed(ShardRouter shards, PaperStrand.Books books, TrailWords words) {
    this.shards = shards;
    this.books = books;
    this.words = words;
    shards.ofEvents().forEach(_ -> gaps.add(new ConcurrentHashMap<>()));
  }

  /** Before the first change. */
  Cursor start() {
    return new Cursor(incarnation(), Collections.nCopies(gaps.size() + 1, Position.START));
  }

  /** After all that this node has. */
  Cursor now() {
    List<Position> positions = new ArrayList<>();
    positions.add(Position.before(shards.catalogue().read(ShardView::paperRevision) + 1));
    shards
        .ofEvents()
        .forEach(shard -> positions.add(Position.before(shard.read(ShardView::index) + 1)));
    return new Cursor(incarnation(), positions);
  }

  /** Whether a cursor is of this history. */
  boolean knows(Cursor cursor) {
    return cursor.incarnation() == incarnation();
  }

  private long incarnation() {
    return shards.catalogue().status().incarnation();
  }

  /** The next changes, at most so many. */
  ChangePage read(Interest interest, Cursor after, int limit) {
    // Papers first: an event is in its trail before anything is written about it.
    List<Strand> strands = new ArrayList<>(List.of(new PaperStrand(books, after.at(0), interest)));
    List<TrailStrand> trails = new ArrayList<>();
    for (Shard shard : shards.ofEvents()) {
      int number = trails.size();
      trails.add(new TrailStrand(shard, after.at(number + 1), interest, words, gaps.get(number)));
    }
    strands.addAll(trails);
    List<WorkspaceChange> items = new ArrayList<>();
    Strand next = earliest(strands, trails);
    for (int left = MOST_LOOKED_AT; next != null && left > 0 && items.size() < limit; left--) {
      WorkspaceChange change = next.take();
      if (change != null) {
        items.add(change);
      }
      next = earliest(strands, trails);
    }
    Cursor cursor =
        new Cursor(after.incarnation(), strands.stream().map(Strand::position).toList());
    return new ChangePage(items, cursor.text(), next != null);
  }

  private @Nullable Strand earliest(List<Strand> strands, List<TrailStrand> trails) {
    Strand earliest = null;
    long wallMillis = Strand.NEVER;
    for (Strand strand : strands) {
      long its = strand.nextWallMillis();
      if (its < wallMillis && !(strand instanceof TrailStrand trail && waits(trail, trails))) {
        earliest = strand;
        wallMillis = its;
      }
    }
    return earliest;
  }

  /** An event that came from another shard goes on only when all of it there is told. */
  private boolean waits(TrailStrand trail, List<TrailStrand> trails) {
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
    // This node may not have heard all of the other shard yet.
    Sender.catchUp(shards.ofEvents(), CATCH_UP);
    return owed.getAsBoolean();
  }
}
