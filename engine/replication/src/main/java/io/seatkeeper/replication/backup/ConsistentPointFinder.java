package io.seatkeeper.replication.backup;

import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Finds a point in time at which no placement group was moving between shards. Two shards' clocks
 * may differ, so a moving group could be restored in both or in neither.
 */
final class ConsistentPointFinder {
  /** More than the clocks differ, less than a move takes to begin again. */
  private static final long AROUND_MILLIS = 1_000;

  /** Moves that ended longer ago than this are ignored. */
  private static final long BEFORE_MILLIS = 60_000;

  private ConsistentPointFinder() {}

  private record Move(long fromWallMillis, long toWallMillis) {
    boolean overlaps(long wallMillis) {
      return fromWallMillis - AROUND_MILLIS <= wallMillis
          && wallMillis <= toWallMillis + AROUND_MILLIS;
    }
  }

  /**
   * Returns the point itself or the next one without a move. If the backup ends during a move,
   * returns the last one before it.
   */
  static RestorePoint findNear(RestorePoint point, long newestWallMillis)
      throws IOException, InterruptedException {
    List<Move> moves = findMoves(point, newestWallMillis);
    long calm = point.wallMillis();
    for (Move move : moves) {
      calm = move.overlaps(calm) ? Math.addExact(move.toWallMillis, AROUND_MILLIS + 1) : calm;
    }
    if (calm > newestWallMillis) {
      calm = point.wallMillis();
      for (Move move : moves.reversed()) {
        calm = move.overlaps(calm) ? move.fromWallMillis - AROUND_MILLIS - 1 : calm;
      }
    }
    return calm == point.wallMillis() ? point : point.withTime(calm);
  }

  /** The moves that the catalogue shows, up to one that ended well after the moment. */
  private static List<Move> findMoves(RestorePoint point, long newestWallMillis)
      throws IOException, InterruptedException {
    BackedUpLog catalogue = Objects.requireNonNull(point.copies().get(DataDirectory.MAIN));
    List<Move> moves = new ArrayList<>();
    long[] since = {0};
    try (OfflineState offlineState = catalogue.openState(SeatEngineStateMachine.FACTORY, null)) {
      catalogue.forEachEntry(entry -> {
        offlineState.apply(entry.position(), entry.bytes());
        long now = entry.wallMillis();
        if (now < point.wallMillis() - BEFORE_MILLIS) {
          return true;
        }
        boolean moving = isMoving(offlineState);
        if (moving && since[0] == 0) {
          since[0] = now;
        } else if (!moving && since[0] > 0) {
          moves.add(new Move(since[0], now));
          since[0] = 0;
        }
        return moving || now <= point.wallMillis() + 2 * AROUND_MILLIS;
      });
    }
    if (since[0] > 0) {
      moves.add(new Move(since[0], newestWallMillis + AROUND_MILLIS));
    }
    return moves;
  }

  private static boolean isMoving(OfflineState offlineState) {
    return offlineState.read(ShardView::placements).stream()
        .map(ShardPlacementView::movingTo)
        .anyMatch(Objects::nonNull);
  }
}
