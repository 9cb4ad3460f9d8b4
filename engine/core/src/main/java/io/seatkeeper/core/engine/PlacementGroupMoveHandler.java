package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.GroupCommand;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.GroupForgotten;
import io.seatkeeper.core.outcome.Outcome.GroupFrozen;
import io.seatkeeper.core.outcome.Outcome.GroupUnfrozen;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.PlacementGroupMoveRecord;
import io.seatkeeper.core.state.PlacementGroupStateTransfer;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.PlacementGroupNameCheck;
import org.jspecify.annotations.Nullable;

/**
 * Freezes, resumes and removes a placement group. Each command is idempotent, and one from an
 * earlier move than the latest that the shard has seen is rejected.
 */
final class PlacementGroupMoveHandler implements Handler<GroupCommand> {
  /** Epochs begin at 1, which no move has. */
  private static final long FIRST_MOVE = 2;

  private final ShardState state;
  private final PlacementGroupStateTransfer moves;
  private final ChangeLog changes;
  private final PlacementGroupActivationHandler activation;
  private final OwnershipChanges transfers;

  PlacementGroupMoveHandler(
      ShardState state,
      ChangeLog changes,
      PlacementGroupActivationHandler activation,
      OwnershipChanges transfers) {
    this.state = state;
    this.moves = state.moves();
    this.changes = changes;
    this.activation = activation;
    this.transfers = transfers;
  }

  @Override
  public @Nullable Outcome check(GroupCommand command) {
    Rejected rejection = PlacementGroupNameCheck.checkGroup(command.group());
    if (rejection == null && command.epoch() < FIRST_MOVE) {
      rejection = new Rejected(Rejection.MALFORMED_COMMAND, "epoch");
    }
    if (rejection == null) {
      rejection = SelectionCheck.checkFeature(state, VersionedFeature.MOVING);
    }
    if (rejection != null) {
      return rejection;
    }
    PlacementGroupMoveRecord group = state.groups().group(command.group());
    return switch (command) {
      case FreezeGroup freeze -> checkFreeze(freeze, group);
      case UnfreezeGroup unfreeze -> checkUnfreeze(unfreeze, group);
      case ForgetGroup forget -> checkRemove(forget, group);
      case ActivateGroupChunk chunk -> activation.check(chunk, group);
    };
  }

  @Override
  public Outcome apply(GroupCommand command) {
    return switch (command) {
      case FreezeGroup freeze -> {
        moves.freeze(freeze.group(), freeze.epoch(), freeze.toShard());
        yield new GroupFrozen(freeze.group(), freeze.epoch());
      }
      case UnfreezeGroup unfreeze -> {
        if (state.groups().group(unfreeze.group()).state() == GroupState.FROZEN) {
          transfers.releaseEnded(moves.unfreeze(unfreeze.group(), unfreeze.epoch()));
        } else {
          moves.rejectMovesUntil(unfreeze.group(), unfreeze.epoch());
        }
        yield new GroupUnfrozen(unfreeze.group(), unfreeze.epoch());
      }
      case ForgetGroup forget -> {
        moves
            .events(forget.group())
            .forEach(event -> changes.addEventChange(event, EventFact.MOVED_AWAY, event.key()));
        moves.removeGroup(forget.group());
        yield new GroupForgotten(forget.group(), forget.epoch());
      }
      case ActivateGroupChunk chunk -> activation.apply(chunk);
    };
  }

  private @Nullable Outcome checkFreeze(FreezeGroup command, PlacementGroupMoveRecord group) {
    Rejected rejection = PlacementGroupNameCheck.checkShard(command.toShard());
    if (rejection != null) {
      return rejection;
    }
    long latest = group.moveEpoch();
    boolean again = command.epoch() == latest;
    return switch (group.state()) {
      case ACTIVE -> {
        Rejected archiveRejection =
            ArchiveHandler.rejectionFor(state.archives().group(command.group()));
        yield command.epoch() <= latest
            ? rejectStaleEpoch(command)
            : archiveRejection == null ? checkGroupLimit(command) : archiveRejection;
      }
      case FROZEN -> {
        if (again && command.toShard().equals(group.toShard())) {
          yield new GroupFrozen(command.group(), command.epoch());
        }
        yield again
            ? new Rejected(Rejection.MOVE_UNDER_WAY, command.group())
            : command.epoch() < latest ? rejectStaleEpoch(command) : null;
      }
      case MOVED ->
          command.epoch() < latest
              ? rejectStaleEpoch(command)
              : new Rejected(Rejection.GROUP_MOVED, command.group());
    };
  }

  private @Nullable Outcome checkUnfreeze(UnfreezeGroup command, PlacementGroupMoveRecord group) {
    long latest = group.moveEpoch();
    if (command.epoch() < latest) {
      return rejectStaleEpoch(command);
    }
    return switch (group.state()) {
      case ACTIVE -> {
        if (command.epoch() > latest) {
          yield checkGroupLimit(command);
        }
        yield latest > group.epoch()
            ? new GroupUnfrozen(command.group(), command.epoch())
            : rejectStaleEpoch(command);
      }
      // Frozen for an earlier move, this may be a stale copy of a group that sells elsewhere.
      case FROZEN ->
          command.epoch() > latest
                  && VersionedFeature.UNFREEZE_FENCING.isEnabledAt(state.featureVersion())
              ? new Rejected(Rejection.MOVE_UNDER_WAY, command.group())
              : null;
      case MOVED ->
          command.epoch() > latest ? null : new Rejected(Rejection.GROUP_MOVED, command.group());
    };
  }

  private static @Nullable Outcome checkRemove(
      ForgetGroup command, PlacementGroupMoveRecord group) {
    long latest = group.moveEpoch();
    boolean latestMove = command.epoch() == latest;
    if (latestMove && group.state() == GroupState.MOVED) {
      return new GroupForgotten(command.group(), command.epoch());
    }
    if (latestMove && group.state() == GroupState.FROZEN) {
      return null;
    }
    return command.epoch() <= latest
        ? rejectStaleEpoch(command)
        : new Rejected(Rejection.GROUP_NOT_FROZEN, command.group());
  }

  private @Nullable Rejected checkGroupLimit(GroupCommand command) {
    return PlacementGroupActivationHandler.checkGroupLimit(state, command.group());
  }

  private static Rejected rejectStaleEpoch(GroupCommand command) {
    return new Rejected(Rejection.EPOCH_STALE, command.group());
  }
}
