package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.AbandonMove;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.PlacementCommand;
import io.seatkeeper.core.command.Command.UpdatePlacement;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.GroupPlaced;
import io.seatkeeper.core.outcome.Outcome.MoveAbandoned;
import io.seatkeeper.core.outcome.Outcome.MoveBegun;
import io.seatkeeper.core.outcome.Outcome.MoveFinished;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardPlacementTable;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.PlacementGroupNameCheck;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Records which shard owns each placement group, and assigns epochs to moves. */
final class ShardPlacementHandler implements Handler<PlacementCommand> {
  private final ShardPlacementTable placements;
  private final SelectionCheck check;

  ShardPlacementHandler(ShardPlacementTable placements, SelectionCheck check) {
    this.check = check;
    this.placements = placements;
  }

  @Override
  public @Nullable Outcome check(PlacementCommand command) {
    return switch (command) {
      case PlaceGroup place -> checkPlace(place.group(), place.shard(), 1);
      case BeginMove begin -> checkBeginMove(begin);
      case FinishMove finish -> checkFinishMove(finish);
      case AbandonMove abandon -> checkAbandonMove(abandon);
      case UpdatePlacement update -> checkUpdate(update);
    };
  }

  @Override
  public Outcome apply(PlacementCommand command) {
    return switch (command) {
      case PlaceGroup place -> {
        placements.place(place.group(), place.shard());
        yield new GroupPlaced(place.group(), place.shard(), 1);
      }
      case UpdatePlacement(String group, String shard, long epoch) -> {
        placements.update(group, shard, epoch);
        yield new GroupPlaced(group, shard, epoch);
      }
      case BeginMove begin -> {
        long epoch = placements.beginMove(begin.group(), begin.toShard());
        yield new MoveBegun(
            begin.group(), placementOf(begin.group()).shard(), begin.toShard(), epoch);
      }
      case FinishMove finish -> {
        placements.finishMove(finish.group());
        yield new MoveFinished(finish.group(), placementOf(finish.group()).shard(), finish.epoch());
      }
      case AbandonMove abandon -> {
        placements.abandonMove(abandon.group());
        yield new MoveAbandoned(abandon.group(), abandon.epoch());
      }
    };
  }

  private @Nullable Outcome checkUpdate(UpdatePlacement command) {
    Rejected rejection = check.checkFeature(VersionedFeature.CELL_MOVES);
    if (rejection == null && command.epoch() < 1) {
      rejection = new Rejected(Rejection.MALFORMED_COMMAND, "epoch");
    }
    return rejection == null
        ? checkPlace(command.group(), command.shard(), command.epoch())
        : rejection;
  }

  private @Nullable Outcome checkPlace(String group, String shard, long epoch) {
    Rejected rejection = checkNames(group, shard);
    if (rejection != null) {
      return rejection;
    }
    ShardPlacementView placement = placements.placement(group);
    if (placement != null) {
      return placement.epoch() < epoch
          ? null
          : new GroupPlaced(group, placement.shard(), placement.epoch());
    }
    return placements.size() >= Limits.PLACEMENTS
        ? new Rejected(Rejection.TOO_MUCH_STATE, "placement groups")
        : null;
  }

  private @Nullable Outcome checkBeginMove(BeginMove command) {
    Rejected rejection = checkNames(command.group(), command.toShard());
    if (rejection != null) {
      return rejection;
    }
    ShardPlacementView placement = placements.placement(command.group());
    if (placement == null) {
      return new Rejected(Rejection.GROUP_UNKNOWN, command.group());
    }
    if (command.toShard().equals(placement.movingTo())) {
      return new MoveBegun(
          command.group(), placement.shard(), command.toShard(), placement.movingEpoch());
    }
    if (placement.movingTo() != null) {
      return new Rejected(Rejection.MOVE_UNDER_WAY, command.group());
    }
    return command.toShard().equals(placement.shard())
        ? new Rejected(Rejection.GROUP_THERE_ALREADY, command.group())
        : null;
  }

  private @Nullable Outcome checkFinishMove(FinishMove command) {
    ShardPlacementView placement = placements.placement(command.group());
    if (placement == null) {
      return new Rejected(Rejection.GROUP_UNKNOWN, command.group());
    }
    if (placement.movingTo() != null && placement.movingEpoch() == command.epoch()) {
      return null;
    }
    return placement.movingTo() == null && placement.epoch() == command.epoch()
        ? new MoveFinished(command.group(), placement.shard(), command.epoch())
        : new Rejected(Rejection.EPOCH_STALE, command.group());
  }

  private @Nullable Outcome checkAbandonMove(AbandonMove command) {
    ShardPlacementView placement = placements.placement(command.group());
    if (placement == null) {
      return new Rejected(Rejection.GROUP_UNKNOWN, command.group());
    }
    if (placement.movingTo() != null && placement.movingEpoch() == command.epoch()) {
      return null;
    }
    if (placement.epoch() == command.epoch()) {
      return new Rejected(Rejection.MOVE_FINISHED, command.group());
    }
    boolean last = placements.lastEpoch(command.group()) == command.epoch();
    return placement.movingTo() == null && last
        ? new MoveAbandoned(command.group(), command.epoch())
        : new Rejected(Rejection.EPOCH_STALE, command.group());
  }

  private ShardPlacementView placementOf(String group) {
    return Objects.requireNonNull(placements.placement(group));
  }

  private static @Nullable Rejected checkNames(String group, String shard) {
    Rejected rejection = PlacementGroupNameCheck.checkGroup(group);
    return rejection == null ? PlacementGroupNameCheck.checkShard(shard) : rejection;
  }
}
