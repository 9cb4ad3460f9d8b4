package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.server.requests.Exchange;
import org.jspecify.annotations.Nullable;

/** Drops queued holds that nobody can use any more. */
final class AbandonedHolds {

  private AbandonedHolds() {}

  /**
   * Cancels a queued hold if its client has disconnected or its token has expired. Expiry is left
   * to the shard if it knows the token or the request.
   */
  static CancellationCheck cancellationCheck(Exchange exchange, Shard shard, Request request) {
    HoldCommand hold = Command.holdOf(request.command());
    return hold == null
        ? CancellationCheck.ALWAYS
        : () ->
            !exchange.progress().isDisconnected()
                && (shard.minLogMillis() < hold.lease().deadlineLogMillis()
                    || isKnownToShard(shard, hold.lease(), request.key()));
  }

  private static boolean isKnownToShard(Shard shard, TokenLease lease, @Nullable RequestKey key) {
    try {
      return shard.read(view ->
          view.token(lease.token()) != null || (key != null && view.outcomeOf(key) != null));
    } catch (ShardException _) {
      return true;
    }
  }
}
