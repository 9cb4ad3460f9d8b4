package io.seatkeeper.server.state.events;

import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.cellcalls.HoldTokenOrigin;
import java.security.SecureRandom;

/**
 * Converts hold tokens to leases in a shard's own time. A token's deadline is in the catalogue's
 * elapsed time, but each shard's time advances independently, so the shard is given the remaining
 * duration.
 */
public record TokenLeaseConverter(ShardRouter shards, HoldTokenOrigin origin) {
  /** Issues a token again, with a remaining lifetime. */
  public HoldToken reissue(HoldTokenSigner signer, long token, long holdMillis, String buyer) {
    return signer
        .withOrigin(origin.stamp(holdMillis))
        .reissue(token, nowMillis(), holdMillis, buyer);
  }

  public HoldToken issue(
      HoldTokenSigner signer, SecureRandom random, long holdMillis, String buyer) {
    return signer
        .withOrigin(origin.stamp(holdMillis))
        .issue(random, nowMillis(), holdMillis, buyer);
  }

  /** The catalogue's elapsed time now, milliseconds. */
  public long nowMillis() {
    return shards.catalogue().logMillis();
  }

  /**
   * Converts a token's remaining time to a deadline in a shard's time, erring on the long side. A
   * token past its signed deadline that was extended on one shard stays valid on all.
   */
  public TokenLease toLease(Shard shard, HoldToken token) {
    TokenLease lease = token.lease();
    boolean single = shards.eventShards().size() == 1;
    if (!single && lease.deadlineLogMillis() <= nowMillis()) {
      long left =
          HoldTokenState.readAll(shards, lease.token(), null).stream()
              .mapToLong(HoldTokenState::remainingMillis)
              .max()
              .orElse(0);
      if (left > 0) {
        return withDeadline(lease, shard.logMillis() + left);
      }
    }
    long deadline =
        shard.equals(shards.catalogue())
            ? lease.deadlineLogMillis()
            : lease.deadlineLogMillis() - shards.catalogue().minLogMillis() + shard.logMillis();
    // Unlogged elapsed time is lost on a leader change, which must not lengthen a token.
    return withDeadline(lease, Math.min(deadline, shard.logMillis() + token.holdMillis()));
  }

  private static TokenLease withDeadline(TokenLease lease, long deadlineLogMillis) {
    return new TokenLease(lease.token(), lease.workspace(), deadlineLogMillis, lease.buyer());
  }
}
