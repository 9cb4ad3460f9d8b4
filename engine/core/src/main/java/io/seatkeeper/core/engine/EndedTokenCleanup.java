package io.seatkeeper.core.engine;

import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.state.TokenTable;

/**
 * Releases holds that returned to a token after it was ended: from a frozen group, or with a group
 * from another shard.
 */
final class EndedTokenCleanup {
  private final TokenTable tokens;
  private final OwnershipChanges transfers;

  EndedTokenCleanup(TokenTable tokens, OwnershipChanges transfers) {
    this.tokens = tokens;
    this.transfers = transfers;
  }

  /** Releases the holds of those tokens that were ended. All tokens must be registered. */
  void release(long[] cameBack) {
    for (long token : cameBack) {
      int slot = tokens.slotOf(token);
      if (tokens.isEnded(slot) && tokens.holdingCount(slot) > 0) {
        transfers.releaseAll(slot, Reason.RELEASED);
      }
    }
  }
}
