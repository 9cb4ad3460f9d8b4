package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.server.exchange.Exchange;
import org.jspecify.annotations.Nullable;

/** Drops queued holds that nobody can use any more. */
final class AbandonedHolds {

  private AbandonedHolds() {}

  /**
   * Whether a hold is worth its place in the log when its turn comes: not when its caller has gone,
   * or its hold token has ended meanwhile. What the shard knows of, it answers for itself.
   */
  static CancellationCheck cancellationCheck(Exchange exchange, Shard shard, Request request) {
    TokenLease lease =
        switch (request.command()) {
          case HoldObjects hold -> hold.lease();
          case HoldBestAvailable best -> best.lease();
          default -> null;
        };
    return lease == null
        ? CancellationCheck.ALWAYS
        : () ->
            !exchange.progress().isLeft()
                && (shard.leastLogMillis() < lease.deadlineLogMillis()
                    || isKnown(shard, lease, request.key()));
  }

  private static boolean isKnown(Shard shard, TokenLease lease, @Nullable RequestKey key) {
    try {
      return shard.read(
          view ->
              view.token(lease.token()) != null || (key != null && view.outcomeOf(key) != null));
    } catch (ShardException _) {
      return true;
    }
  }
}
