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
   * Cancels a queued hold if its client has disconnected or its token has expired. Expiry is left
   * to the shard if it knows the token or the request.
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
            !exchange.progress().isDisconnected()
                && (shard.minLogMillis() < lease.deadlineLogMillis()
                    || isKnownToShard(shard, lease, request.key()));
  }

  private static boolean isKnownToShard(Shard shard, TokenLease lease, @Nullable RequestKey key) {
    try {
      return shard.read(
          view ->
              view.token(lease.token()) != null || (key != null && view.outcomeOf(key) != null));
    } catch (ShardException _) {
      return true;
    }
  }
}
