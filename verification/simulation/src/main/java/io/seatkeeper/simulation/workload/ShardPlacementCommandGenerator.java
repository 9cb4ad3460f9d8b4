package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.AbandonMove;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.state.ShardPlacementView;

/** Generates catalogue commands from several actors that place and move groups concurrently. */
final class ShardPlacementCommandGenerator {
  private final SeededRandom random;
  private final GeneratorContext context;

  ShardPlacementCommandGenerator(SeededRandom random, GeneratorContext context) {
    this.random = random;
    this.context = context;
  }

  Command nextCommand() {
    String group = random.oneOf("season", "season", "opera", "gig", "Not Possible");
    String to = random.chance(97) ? random.oneOf("s1", "s2", "s3") : random.oneOf("", "S 1");
    ShardPlacementView placement = context.placement(group);
    if (placement == null || random.chance(15)) {
      return random.chance(80) ? new PlaceGroup(group, to) : new BeginMove(group, to);
    }
    long epoch =
        random.chance(80) ? placement.movingEpoch() : placement.epoch() + random.between(-1, 2);
    return switch (random.between(1, 5)) {
      case 1 -> new FinishMove(group, epoch);
      case 2 -> new AbandonMove(group, epoch);
      case 3 -> new Command.UpdatePlacement(group, to, placement.epoch() + random.between(-1, 3));
      default -> new BeginMove(group, to);
    };
  }
}
