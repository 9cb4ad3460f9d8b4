package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.TokenEnded;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.TokenTable;
import org.jspecify.annotations.Nullable;

/**
 * Ends a token: releases its holds and records it as ended until its deadline, after which no shard
 * accepts it anyway.
 */
final class EndTokenHandler implements Handler<EndToken> {
  private final LeaseCheck leaseCheck;
  private final TokenTable tokens;
  private final OwnershipChanges transfers;

  EndTokenHandler(LeaseCheck leaseCheck, TokenTable tokens, OwnershipChanges transfers) {
    this.leaseCheck = leaseCheck;
    this.tokens = tokens;
    this.transfers = transfers;
  }

  @Override
  public @Nullable Outcome check(EndToken command) {
    Rejected rejection = LeaseCheck.checkShape(command.lease());
    if (rejection != null) {
      return rejection;
    }
    String workspace = command.lease().workspace();
    if (!leaseCheck.workspaceOf(command.lease()).equals(workspace)) {
      return new Rejected(Rejection.TOKEN_OF_ANOTHER_WORKSPACE, workspace);
    }
    String parkedIn = leaseCheck.frozenGroupOf(command.lease());
    if (parkedIn != null) {
      return new Rejected(Rejection.GROUP_FROZEN, parkedIn);
    }
    Rejected orderRejection = leaseCheck.checkNoOpenOrder(command.lease());
    if (orderRejection != null) {
      return orderRejection;
    }
    return leaseCheck.checkAlive(command.lease()) == null
        ? leaseCheck.checkTokenCapacity(command.lease())
        : new TokenEnded(0);
  }

  @Override
  public Outcome apply(EndToken command) {
    int slot = leaseCheck.register(command.lease());
    int freedCount = transfers.releaseAll(slot, Reason.RELEASED);
    tokens.markEnded(slot);
    return new TokenEnded(freedCount);
  }
}
