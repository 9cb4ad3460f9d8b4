package io.seatkeeper.simulation.placement;

import io.seatkeeper.core.command.Command.AbandonMove;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.PlacementCommand;
import io.seatkeeper.core.command.Command.UpdatePlacement;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Model rules for assigning placement groups to shards. */
public final class ShardPlacementRules {
  private static final String GROUP = "[a-z0-9][a-z0-9_-]{0,63}";
  private static final String SHARD = "[a-z0-9][a-z0-9-]{0,31}";

  private final Runnable beginChange;
  private final IntConsumer checkFeatureVersion;
  private final SortedMap<String, Placement> placements = new TreeMap<>();

  /** One group: where it is, where it goes, and which epochs it was given so far. */
  private static final class Placement {
    String on;
    long epoch = 1;
    @Nullable String movingTo;
    long lastEpoch = 1;

    Placement(String on) {
      this.on = on;
    }

    boolean isMovingAtEpoch(long epoch) {
      return movingTo != null && lastEpoch == epoch;
    }
  }

  /** {@code beginChange} runs before each change, and may still reject the command. */
  public ShardPlacementRules(Runnable beginChange, IntConsumer checkFeatureVersion) {
    this.checkFeatureVersion = checkFeatureVersion;
    this.beginChange = beginChange;
  }

  public Outcome apply(PlacementCommand command) {
    return switch (command) {
      case PlaceGroup place -> place(place);
      case BeginMove begin -> beginMove(begin);
      case FinishMove finish -> finishMove(finish);
      case AbandonMove abandon -> abandonMove(abandon);
      case UpdatePlacement update -> update(update);
    };
  }

  private Outcome place(PlaceGroup command) {
    checkNames(command.group(), command.shard());
    Placement placement = placements.get(command.group());
    if (placement == null) {
      beginChange.run();
      placement = new Placement(command.shard());
      placements.put(command.group(), placement);
    }
    return new Outcome.GroupPlaced(command.group(), placement.on, placement.epoch);
  }

  private Outcome update(UpdatePlacement command) {
    checkFeatureVersion.accept(26);
    ModelRejection.throwIf(command.epoch() < 1, Rejection.MALFORMED_COMMAND, "epoch");
    checkNames(command.group(), command.shard());
    Placement placement = placements.get(command.group());
    if (placement == null || placement.epoch < command.epoch()) {
      beginChange.run();
      placement = placements.computeIfAbsent(command.group(), _ -> new Placement(command.shard()));
      placement.on = command.shard();
      placement.epoch = command.epoch();
      placement.movingTo = null;
      placement.lastEpoch = Math.max(placement.lastEpoch, command.epoch());
    }
    return new Outcome.GroupPlaced(command.group(), placement.on, placement.epoch);
  }

  private Outcome beginMove(BeginMove command) {
    checkNames(command.group(), command.toShard());
    Placement placement = requirePlacement(command.group());
    if (!command.toShard().equals(placement.movingTo)) {
      ModelRejection.throwIf(placement.movingTo != null, Rejection.MOVE_UNDER_WAY, command.group());
      ModelRejection.throwIf(
          placement.on.equals(command.toShard()), Rejection.GROUP_THERE_ALREADY, command.group());

      beginChange.run();
      placement.movingTo = command.toShard();
      placement.lastEpoch++;
    }
    return new Outcome.MoveBegun(
        command.group(), placement.on, command.toShard(), placement.lastEpoch);
  }

  private Outcome finishMove(FinishMove command) {
    Placement placement = requirePlacement(command.group());
    String to = placement.movingTo;
    if (to != null && placement.isMovingAtEpoch(command.epoch())) {
      beginChange.run();
      placement.on = to;
      placement.epoch = command.epoch();
      placement.movingTo = null;
    }
    ModelRejection.throwIf(
        placement.movingTo != null || placement.epoch != command.epoch(),
        Rejection.EPOCH_STALE,
        command.group());
    return new Outcome.MoveFinished(command.group(), placement.on, placement.epoch);
  }

  private Outcome abandonMove(AbandonMove command) {
    Placement placement = requirePlacement(command.group());
    if (placement.isMovingAtEpoch(command.epoch())) {
      beginChange.run();
      placement.movingTo = null;
    }
    ModelRejection.throwIf(
        placement.epoch == command.epoch(), Rejection.MOVE_FINISHED, command.group());
    ModelRejection.throwIf(
        placement.movingTo != null || placement.lastEpoch != command.epoch(),
        Rejection.EPOCH_STALE,
        command.group());
    return new Outcome.MoveAbandoned(command.group(), command.epoch());
  }

  private Placement requirePlacement(String group) {
    Placement placement = placements.get(group);
    if (placement == null) {
      throw ModelRejection.of(Rejection.GROUP_UNKNOWN, group);
    }
    return placement;
  }

  private static void checkNames(String group, String shard) {
    ModelRejection.throwIf(!group.matches(GROUP), Rejection.MALFORMED_COMMAND, "group");
    ModelRejection.throwIf(!shard.matches(SHARD), Rejection.MALFORMED_COMMAND, "shard");
  }

  public @Nullable ShardPlacementView view(String group) {
    Placement placement = placements.get(group);
    return placement == null ? null : view(group, placement);
  }

  public List<ShardPlacementView> views() {
    List<ShardPlacementView> views = new ArrayList<>();
    placements.forEach((group, placement) -> views.add(view(group, placement)));
    return views;
  }

  private static ShardPlacementView view(String group, Placement placement) {
    boolean moving = placement.movingTo != null;
    return new ShardPlacementView(
        group,
        placement.on,
        placement.epoch,
        placement.movingTo,
        moving ? placement.lastEpoch : 0,
        placement.lastEpoch);
  }
}
