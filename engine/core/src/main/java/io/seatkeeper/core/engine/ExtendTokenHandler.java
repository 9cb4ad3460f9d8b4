package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.SetTokenDeadline;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/**
 * Extends tokens' deadlines, within the count and time limits of every event in which they hold
 * something.
 */
final class ExtendTokenHandler implements Handler<ExtendToken> {
  private final ShardState state;
  private final TokenTable tokens;
  private final SelectionCheck selectionCheck;

  ExtendTokenHandler(ShardState state, SelectionCheck selectionCheck) {
    this.state = state;
    this.tokens = state.tokens();
    this.selectionCheck = selectionCheck;
  }

  @Override
  public @Nullable Outcome check(ExtendToken command) {
    Rejected rejection = selectionCheck.checkFeature(VersionedFeature.SELLING);
    if (rejection != null) {
      return rejection;
    }
    if (command.token() == 0) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "token");
    }
    String parkedIn = state.groups().frozenGroupOf(command.token());
    if (parkedIn != null) {
      return new Rejected(Rejection.GROUP_FROZEN, parkedIn);
    }
    int slot = tokens.slotOf(command.token());
    if (slot == TokenTable.UNKNOWN || tokens.isEnded(slot)) {
      return new Rejected(Rejection.TOKEN_EXPIRED, "");
    }
    long deadline = tokens.deadline(slot);
    if (command.deadlineLogMillis() <= deadline) {
      return new TokenExtended(command.token(), deadline);
    }
    for (int i = 0; rejection == null && i < tokens.holdingCount(slot); i++) {
      rejection =
          checkEventLimits(
              selectionCheck.checkedEvent(tokens.holdingEvent(slot, i)), command, slot);
    }
    return rejection == null && tokens.holdingCount(slot) == 0
        ? checkLimits(EventSettings.DEFAULT, command, slot, "")
        : rejection;
  }

  @Override
  public Outcome apply(ExtendToken command) {
    int slot = tokens.slotOf(command.token());
    TokenLifecycle use = tokens.lifecycle(slot);
    long extraMillis = command.deadlineLogMillis() - tokens.deadline(slot);
    tokens.prolong(
        slot,
        command.deadlineLogMillis(),
        new TokenLifecycle(use.extensions() + 1, use.extendedMillis() + extraMillis, use.orders()));
    return new TokenExtended(command.token(), command.deadlineLogMillis());
  }

  private @Nullable Rejected checkEventLimits(EventState event, ExtendToken command, int slot) {
    return checkLimits(event.settings(), command, slot, event.key());
  }

  private @Nullable Rejected checkLimits(
      EventSettings settings, ExtendToken command, int slot, String event) {
    TokenLifecycle use = tokens.lifecycle(slot);
    if (command.deadlineLogMillis() - state.logMillis() > settings.maxHoldMillis()) {
      return new Rejected(Rejection.TOKEN_LEASE_TOO_LONG, event);
    }
    if (use.extensions() >= settings.maxExtensions()) {
      return new Rejected(
          Rejection.TOKEN_EXTENSIONS_USED_UP, Integer.toString(settings.maxExtensions()));
    }
    long extraMillis = command.deadlineLogMillis() - tokens.deadline(slot);
    return extraMillis > settings.maxExtendedMillis() - use.extendedMillis()
        ? new Rejected(Rejection.TOKEN_LIFE_USED_UP, Long.toString(settings.maxExtendedMillis()))
        : null;
  }

  /** Sets a deadline. Only a later one for a token that holds something has an event's limits. */
  final class SetDeadline implements Handler<SetTokenDeadline> {
    private final LeaseCheck leaseCheck;

    SetDeadline(LeaseCheck leaseCheck) {
      this.leaseCheck = leaseCheck;
    }

    @Override
    public @Nullable Outcome check(SetTokenDeadline command) {
      TokenLease lease = command.lease();
      Rejected rejection = selectionCheck.checkFeature(VersionedFeature.TOKEN_DEADLINES);
      rejection = rejection == null ? LeaseCheck.checkShape(lease) : rejection;
      rejection = rejection == null ? checkLease(lease) : rejection;
      if (rejection != null) {
        return rejection;
      }
      if (isExtension(lease)) {
        return ExtendTokenHandler.this.check(toExtendCommand(lease));
      }
      if (tokens.slotOf(lease.token()) == TokenTable.UNKNOWN) {
        return leaseCheck.checkTokenCapacity(lease);
      }
      return leaseCheck.deadlineOf(lease) == lease.deadlineLogMillis()
          ? new TokenExtended(lease.token(), lease.deadlineLogMillis())
          : leaseCheck.checkNoOpenOrder(lease);
    }

    private @Nullable Rejected checkLease(TokenLease lease) {
      if (!leaseCheck.workspaceOf(lease).equals(lease.workspace())) {
        return new Rejected(Rejection.TOKEN_OF_ANOTHER_WORKSPACE, lease.workspace());
      }
      String parkedIn = leaseCheck.frozenGroupOf(lease);
      if (parkedIn != null) {
        return new Rejected(Rejection.GROUP_FROZEN, parkedIn);
      }
      if (lease.deadlineLogMillis() <= state.logMillis()) {
        return new Rejected(Rejection.TOKEN_EXPIRED, "");
      }
      return lease.deadlineLogMillis() - state.logMillis() > Limits.MAX_HOLD_MILLIS
          ? new Rejected(Rejection.TOKEN_LEASE_TOO_LONG, "")
          : leaseCheck.checkAlive(lease);
    }

    private boolean isExtension(TokenLease lease) {
      int slot = tokens.slotOf(lease.token());
      return slot != TokenTable.UNKNOWN
          && tokens.holdingCount(slot) > 0
          && lease.deadlineLogMillis() > tokens.deadline(slot);
    }

    private static ExtendToken toExtendCommand(TokenLease lease) {
      return new ExtendToken(lease.token(), lease.deadlineLogMillis());
    }

    @Override
    public Outcome apply(SetTokenDeadline command) {
      TokenLease lease = command.lease();
      if (isExtension(lease)) {
        return ExtendTokenHandler.this.apply(toExtendCommand(lease));
      }
      tokens.reschedule(leaseCheck.register(lease), lease.deadlineLogMillis());
      return new TokenExtended(lease.token(), lease.deadlineLogMillis());
    }
  }
}
