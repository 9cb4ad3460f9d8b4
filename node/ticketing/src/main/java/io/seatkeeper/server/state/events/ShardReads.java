package io.seatkeeper.server.state.events;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.Problems;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Makes the reads that follow linearizable. */
public final class ShardReads {
  private ShardReads() {}

  /**
   * Waits until this node has applied all that the shards' leaders have. Not for event loops.
   *
   * @throws ProblemException when a shard does not answer within the time
   */
  public static void catchUp(List<Shard> shards, Duration within) {
    try {
      shards.stream()
          .map(shard -> shard.awaitLatest(within))
          .toList()
          .forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      throw Problems.of(e).toException();
    }
  }
}
