package io.seatkeeper.server.cellcalls;

import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.holdtokens.HoldToken;

/**
 * Makes a hold token valid in every cell. Its deadline is in the log time of the cell that issued
 * it, so other cells go by a wall-clock deadline.
 */
public record HoldTokenOrigin(ShardRouter shards, TimeSource time) {
  private static final int RADIX = Character.MAX_RADIX;

  /** The origin for a new token: one digit for the cell, then the deadline. Empty without cells. */
  public String stamp(long holdMillis) {
    CellDirectory cells = shards.cells();
    return cells.isEmpty()
        ? ""
        : Integer.toString(cells.self(), RADIX) + Long.toString(time.millis() + holdMillis, RADIX);
  }

  /**
   * Converts a token's deadline to this cell's log time. One without an origin is valid in the
   * primary cell only.
   */
  public HoldToken toLocal(HoldToken token) {
    String origin = token.origin();
    int issuer = origin.isEmpty() ? Cell.PRIMARY : Character.digit(origin.charAt(0), RADIX);
    if (issuer == shards.cells().self()) {
      return token;
    }
    long remaining =
        origin.isEmpty()
            ? 0
            : Math.min(
                token.holdMillis(), Long.parseLong(origin.substring(1), RADIX) - time.millis());
    long deadline = remaining <= 0 ? 1 : shards.catalogue().logMillis() + remaining;
    TokenLease lease = token.lease();
    return new HoldToken(
        token.text(),
        new TokenLease(lease.token(), lease.workspace(), deadline, lease.buyer()),
        token.holdMillis(),
        origin);
  }
}
