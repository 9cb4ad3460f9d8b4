package io.seatkeeper.server.moves.cells;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.purged.PurgedEvents;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Writes the steps of moves to this cell's logs, past the fences that stop other writers. */
record MoveLog(ShardRouter shards, CellMoves moves) implements IdempotentCommandSender {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);
  private static final int IN_FLIGHT = 200;

  /** Both cells store documents for a move, and need room left for their other events. */
  private static final int MAX_FILL_PERCENT = 90;

  Shard catalogue() {
    return shards.catalogue();
  }

  Shard shardOf(CellMove move) {
    Shard shard = shards.named(move.shard());
    if (shard == null) {
      throw EventDirectory.notCaughtUp();
    }
    return shard;
  }

  void catchUp() {
    ShardReads.catchUp(shards.shards(), CATCH_UP);
  }

  @Nullable ShardPlacementView placement(String group) {
    return catalogue().read(view -> view.placement(group));
  }

  /** The feature version of the log that is furthest behind. */
  int version() {
    return shards.shards().stream()
        .mapToInt(shard -> shard.read(ShardView::featureVersion))
        .min()
        .orElseThrow();
  }

  void requireVersion(int minVersion) {
    if (version() < minVersion) {
      throw MovingGroup.rejection(
          "The cell %s needs feature version %d. Upgrade it first."
              .formatted(shards.cells().own().name(), minVersion));
    }
  }

  /** A linearizable read of a group's record. */
  @Nullable CellMove latest(String group) {
    ShardReads.catchUp(List.of(catalogue()), CATCH_UP);
    return catalogue().read(view -> CellMove.readFrom(view, group));
  }

  /** Compares and sets a record, so that a deposed leader cannot go on with a move. */
  CellMove advance(@Nullable CellMove expected, CellMove next) throws InterruptedException {
    Command command =
        catalogue()
            .read(view ->
                Objects.equals(CellMove.readFrom(view, next.group()), expected)
                    ? next.storeCommand(view)
                    : null);
    if (command == null) {
      throw superseded();
    }
    send(catalogue(), command);
    moves.refresh();
    return next;
  }

  void requireCurrent(CellMove move) {
    if (!move.equals(latest(move.group()))) {
      throw superseded();
    }
  }

  static ProblemException superseded() {
    return Problem.of(ProblemCode.UNAVAILABLE, "Another node has taken over the move.")
        .toException();
  }

  @Override
  public Reply send(Shard shard, Command command) throws InterruptedException {
    return await(shard, shard.submit(Request.unkeyed(command)));
  }

  /** Sends independent commands, so that they share log entries. */
  void sendAll(Shard shard, List<? extends Command> commands) throws InterruptedException {
    for (int from = 0; from < commands.size(); from += IN_FLIGHT) {
      for (CompletableFuture<Reply> reply :
          commands.subList(from, Math.min(commands.size(), from + IN_FLIGHT)).stream()
              .map(command -> shard.submit(Request.unkeyed(command)))
              .toList()) {
        await(shard, reply);
      }
    }
  }

  private static Reply await(Shard shard, CompletableFuture<Reply> future)
      throws InterruptedException {
    try {
      Reply reply = future.get();
      shard.await(reply.token(), CATCH_UP).get();
      // A document that is already gone needs no removal.
      if (reply.outcome() instanceof Rejected outcome
          && outcome.rejection() != Rejection.PAPER_UNKNOWN) {
        throw Problem.of(outcome).toException();
      }
      return reply;
    } catch (ExecutionException e) {
      throw Problems.of(e).toException();
    }
  }

  void requireSpace() {
    ShardView.Usage usage = catalogue().read(view -> view.indexes().usage());
    if (100 * usage.documentBytes() > MAX_FILL_PERCENT * Limits.ALL_DOCUMENT_BYTES
        || 100 * usage.documents() > MAX_FILL_PERCENT * Limits.DOCUMENTS) {
      throw Problem.of(Rejection.TOO_MUCH_STATE, "documents").toException();
    }
  }

  MovingGroup readGroup(Shard shard, String group) {
    return MovingGroup.readFrom(shard, group, new PurgedEvents(shards)::inGroup);
  }
}
