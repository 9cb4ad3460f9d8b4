package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.simulation.model.NaiveShard;
import io.seatkeeper.simulation.workload.SimulationStep;
import io.seatkeeper.simulation.workload.TimeShift;
import io.seatkeeper.simulation.workload.WorkloadGenerator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A seed's world with all events in one placement group, so that all of it can move; with leases as
 * their signatures would have them; and without what means something on one shard only.
 */
final class OneGroupWorld {
  static final String GROUP = "world";

  private final NaiveShard model = new NaiveShard();
  private final Map<Long, TokenLease> signed = new LinkedHashMap<>();

  private OneGroupWorld() {}

  static List<SimulationStep> steps(long seed, int commands) {
    return new OneGroupWorld().run(seed, commands);
  }

  private List<SimulationStep> run(long seed, int commands) {
    WorkloadGenerator world = new WorkloadGenerator(seed, model);
    // An archived group cannot move. The cluster simulation covers that.
    world.disableArchives();
    List<SimulationStep> steps = new ArrayList<>();
    Request begin =
        Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.MOVING.sinceVersion()));
    steps.add(new SimulationStep(0, 0, 0, begin));
    while (steps.size() < commands) {
      SimulationStep wished = world.nextStep();
      Command command = inOneGroup(wished.request().command());
      steps.add(apply(wished, new Request(command, wished.request().key())));
      if (hasOverdueDraw(model)) {
        // The next command might force a move.
        steps.add(apply(wished, Request.unkeyed(new Tick())));
      }
    }
    return steps;
  }

  private SimulationStep apply(SimulationStep at, Request request) {
    model.apply(at.index(), at.logMillis(), at.wallMillis(), request);
    return new SimulationStep(at.index(), at.logMillis(), at.wallMillis(), request);
  }

  /**
   * Whether the last command scheduled a draw in the past. The next command closes that draw, so it
   * must not belong to a move, which the model never sees.
   */
  static boolean hasOverdueDraw(ShardView shard) {
    return shard.nextOpeningWallMillis() <= shard.wallMillis();
  }

  private Command inOneGroup(Command command) {
    return switch (command) {
      case CreateEvent create when create.key().matches("[a-z0-9]+(\\.[a-z0-9]+)?") ->
          new CreateEvent(
              create.workspace(),
              GROUP + "." + create.key().replace('.', '-'),
              create.name(),
              create.chart(),
              create.chartVersion(),
              create.settings(),
              create.draft());
      case HoldObjects hold when isUsed(hold.lease().token()) -> new Tick();
      case HoldBestAvailable best when isUsed(best.lease().token()) -> new Tick();
      case EndToken end when isUsed(end.lease().token()) -> new Tick();
      // A document's revision is its command's position, which is another one where a group moves.
      case DocumentCommand _ -> new Tick();
      // A token that holds nothing does not move with the group.
      case Command.SetTokenDeadline _ -> new Tick();
      case Enter enter when isUsed(enter.lease().token()) -> new Tick();
      case LetIn guest when isUsed(guest.lease().token()) -> new Tick();
      case ExtendToken extend when isIdle(extend.token()) -> new Tick();
      case RoomCommand.AddTime more when hasIdleInside(more.event()) -> new Tick();
      case OpenOrder open when isIdle(open.token()) -> new Tick();
      case HoldObjects hold ->
          new HoldObjects(signed(hold.lease()), hold.selections(), hold.access());
      case HoldBestAvailable best -> TimeShift.withLease(best, signed(best.lease()));
      case StartPurchase start -> TimeShift.mapParts(start, this::inOneGroup);
      case EndToken end -> new EndToken(signed(end.lease()));
      case Enter enter -> TimeShift.withLease(enter, signed(enter.lease()));
      case LetIn guest -> new LetIn(guest.event(), signed(guest.lease()));
      case BookObjects book when isIdle(book.token()) -> new Tick();
      case Checkpoint point -> new Tick();
      case StoreChartChunk chunk when chunk.chunks() > 1 && !model.allEvents().isEmpty() ->
          new Tick();
      default -> command;
    };
  }

  /**
   * A token that holds nothing does not move with a group; a shard that meets it knows no better.
   */
  private boolean isIdle(long token) {
    TokenView known = model.token(token);
    return known != null && !known.ended() && known.selections().isEmpty();
  }

  /** What was done to the life of a token that holds nothing stays behind, too. */
  private boolean isUsed(long token) {
    TokenView known = model.token(token);
    TokenLease lease = signed.get(token);
    return isIdle(token)
        && known != null
        && (!known.lifecycle().equals(TokenLifecycle.NONE)
            || (lease != null && lease.deadlineLogMillis() != known.deadlineLogMillis()));
  }

  private boolean hasIdleInside(int number) {
    EventView event = model.event(number);
    WaitingRoomView room = event == null ? null : event.room();
    return room != null
        && IntStream.range(0, room.admissionCount())
            .anyMatch(entry -> isIdle(room.admission(entry).token()));
  }

  /** What a token's signature vouches for stays the same for as long as the token lives. */
  private TokenLease signed(TokenLease lease) {
    TokenLease first = signed.get(lease.token());
    if (first == null || first.deadlineLogMillis() <= model.logMillis()) {
      signed.put(lease.token(), lease);
      return lease;
    }
    return first;
  }
}
