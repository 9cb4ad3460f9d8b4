package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.simulation.model.NaiveShard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates a seeded workload: venues, events, and an endless stream of commands from clients that
 * compete for the same places, make mistakes, send duplicates and arrive too late.
 *
 * <p>It reads a {@link GeneratorContext} so that its commands have a chance of succeeding. The
 * context is either the model, to which each step must be applied before the next is requested, or
 * whichever replica a client queries.
 */
public final class WorkloadGenerator {
  private final SeededRandom random;
  private final GeneratorContext context;
  private final IdempotencyKeyGenerator keys;
  private final EventCommandGenerator eventCommandGenerator;
  private final SaleCommandGenerator saleCommandGenerator;
  private final WaitingRoomCommandGenerator waitingRoomCommandGenerator;
  private final OrderCommandGenerator orderCommandGenerator;
  private final ShardPlacementCommandGenerator placements;
  private final RestoreCommandGenerator restores;
  private final ArchiveCommandGenerator archives;
  private final @Nullable ResaleCommandGenerator resales;
  private final Deque<Command> waiting = new ArrayDeque<>();
  private final @Nullable SimulatedLogClock clock;
  private boolean archiving = true;

  /** Creates a workload for the model, with its own clock. The same seed gives the same steps. */
  public WorkloadGenerator(long seed, NaiveShard shard) {
    this(new SeededRandom(seed), GeneratorContext.of(shard));
    boolean newest = random.chance(85);
    if (newest) {
      waiting.add(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
    }
    if (random.chance(50)) {
      waiting.add(new ConfigureShard(random.between(5, 60), random.between(2000, 60_000)));
    }
    if (random.chance(30)) {
      waiting.add(new NumberEvents(1000, random.oneOf(9999, 2000)));
    }
    waiting.addAll(eventCommandGenerator.setupCommands(newest));
  }

  private WorkloadGenerator(SeededRandom random, GeneratorContext context) {
    this.random = random;
    this.context = context;
    this.clock = new SimulatedLogClock(random);
    this.keys = new IdempotencyKeyGenerator(random);
    int objects = random.chance(70) ? random.between(4, 40) : random.between(40, 80);
    this.eventCommandGenerator = new EventCommandGenerator(random, context, clock, objects);
    this.saleCommandGenerator = new SaleCommandGenerator(random, context, clock);
    this.orderCommandGenerator =
        new OrderCommandGenerator(random, context, clock, saleCommandGenerator);
    this.waitingRoomCommandGenerator =
        new WaitingRoomCommandGenerator(random, context, clock, saleCommandGenerator);
    this.placements = new ShardPlacementCommandGenerator(random, context);
    this.restores = new RestoreCommandGenerator(random, context);
    this.archives = new ArchiveCommandGenerator(random, context);
    this.resales = newResaleGenerator(objects, clock);
  }

  /**
   * Creates a workload for an external log and clock; {@link #setupCommands} comes first.
   *
   * @param objects about how many objects each event has
   */
  public WorkloadGenerator(
      SeededRandom random, GeneratorContext context, GeneratorClock time, int objects) {
    this.random = random;
    this.context = context;
    this.clock = null;
    this.keys = new IdempotencyKeyGenerator(random);
    this.eventCommandGenerator = new EventCommandGenerator(random, context, time, objects);
    this.saleCommandGenerator = new SaleCommandGenerator(random, context, time);
    this.orderCommandGenerator =
        new OrderCommandGenerator(random, context, time, saleCommandGenerator);
    this.waitingRoomCommandGenerator =
        new WaitingRoomCommandGenerator(random, context, time, saleCommandGenerator);
    this.placements = new ShardPlacementCommandGenerator(random, context);
    this.restores = new RestoreCommandGenerator(random, context);
    this.archives = new ArchiveCommandGenerator(random, context);
    this.resales = newResaleGenerator(objects, time);
  }

  /**
   * Returns the commands that must be applied before anything can be sold.
   *
   * @param newest whether it begins with the newest feature version
   */
  public List<Command> setupCommands(boolean newest) {
    return eventCommandGenerator.setupCommands(newest);
  }

  /** Leaves archives out, which gives a seed the steps that it had before they existed. */
  public void disableArchives() {
    archiving = false;
  }

  /** Requires a workload with its own clock. The previous step must have been applied. */
  public SimulationStep nextStep() {
    if (clock == null) {
      throw new IllegalStateException("this world's time is somebody else's");
    }
    clock.advance();
    return new SimulationStep(
        clock.index(), clock.entryLogMillis(), clock.wallMillis(), nextRequest());
  }

  public Request nextRequest() {
    boolean opening = context.events().isEmpty();
    if (archiving && !opening && waiting.isEmpty()) {
      waiting.addAll(archives.nextCommands());
    }
    if (!waiting.isEmpty() && (opening || random.chance(60))) {
      Command command = waiting.removeFirst();
      return opening ? Request.unkeyed(command) : keys.withNewKey(command);
    }
    if (resales != null
        && !opening
        && context.featureVersion() >= VersionedFeature.RESALE.sinceVersion()
        && random.chance(50)) {
      waiting.addAll(resales.nextCommands());
      return keys.withNewKey(waiting.removeFirst());
    }
    int kind = random.between(1, 1000);
    if (kind <= 12) {
      return Request.unkeyed(shardCommand(kind));
    }
    if (kind <= 20) {
      Command placement = placements.nextCommand();
      return random.chance(50) ? keys.withNewKey(placement) : Request.unkeyed(placement);
    }
    if (kind <= 35 && !opening) {
      return keys.withNewKey(restores.nextCommand());
    }
    if (kind <= 60) {
      return Request.unkeyed(new Tick());
    }
    if (kind <= 140 || context.events().isEmpty()) {
      List<Command> commands = eventCommandGenerator.nextCommands();
      if (commands.size() == 1) {
        return keys.withNewKey(commands.getFirst());
      }
      waiting.addAll(commands);
      return waiting.isEmpty()
          ? Request.unkeyed(new Tick())
          : keys.withNewKey(waiting.removeFirst());
    }
    if (kind <= 190 && keys.anySent()) {
      Request repeat = keys.repeatRequest();
      // What was rejected when it was first sent may be done now.
      boolean tooMuch =
          repeat.command() instanceof CreateEvent && !eventCommandGenerator.canAddEvent();
      return tooMuch ? Request.unkeyed(new Tick()) : repeat;
    }
    if (kind > 205 && kind <= 252) {
      return keys.withNewKey(waitingRoomCommandGenerator.nextCommand());
    }
    if (kind == 1000 && random.chance(40)) {
      waiting.addAll(saleCommandGenerator.exceedStatusLimit());
      return keys.withNewKey(waiting.removeFirst());
    }
    Command command =
        random.chance(35)
            ? orderCommandGenerator.nextCommand()
            : saleCommandGenerator.nextCommand();
    if (kind <= 205 && keys.anySent()) {
      return random.chance(70) ? keys.withReusedKey(command) : keys.withSimilarKey(command);
    }
    return keys.withNewKey(command);
  }

  /** One workload in three includes resales; null for the others. */
  private @Nullable ResaleCommandGenerator newResaleGenerator(int objects, GeneratorClock time) {
    return objects % 3 == 0
        ? new ResaleCommandGenerator(random, context, time, waitingRoomCommandGenerator)
        : null;
  }

  private Command shardCommand(int kind) {
    if (kind <= 6) {
      return new Checkpoint(-random.between(0, 4), 0);
    }
    if (kind <= 9) {
      return new SwitchFeatureVersion(random.between(0, SeatEngine.NEWEST_FEATURE_VERSION));
    }
    if (random.chance(20)) {
      return new NumberEvents(random.oneOf(1000, 1, 0), random.oneOf(9999, 1500, 1001, -1));
    }
    return random.chance(90)
        ? new ConfigureShard(random.between(5, 200), random.between(2000, 100_000))
        : new ConfigureShard(random.between(-1, 1), random.between(-1, 1));
  }
}
