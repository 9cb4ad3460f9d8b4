package io.seatkeeper.testbed.night;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.ticketing.waitingroom.WaitingRoomAdmitter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Simulates one on-sale, from the opening of the waiting room until the event sells out. The engine
 * and the admission control are a node's real code; people, network and machines are simulated. The
 * leader crashes every two minutes, and the voters' clocks are skewed.
 */
final class OnSaleNightSimulation {
  private static final long TICK_MILLIS = 250;
  private static final long QUIET_MILLIS = 15_000;
  private static final long SEED_MILLIS = 60_000;
  private static final long KILL_EVERY_MILLIS = 120_000;
  private static final long LONGEST_MILLIS = 3 * SimulatedNightEvent.OPENS_BEFORE_MILLIS;
  private static final long CLOCK_ERROR_MILLIS = 6 * 3_600_000;
  private static final long START_WALL_MILLIS = 1_900_000_000_000L;

  private final Options options;
  private final Consumer<String> progress;
  private final SplittableRandom random;
  private final SimulatedNightEvent event;
  private final SimulatedQueueMembers members;
  private final ResponseTimeModel responseTimeModel;
  private final SimulatedAdmittedVisitors visitors;
  private final ArrivalDistribution arrivalDistribution;
  private final QueueTrafficModel model = new QueueTrafficModel();
  private final List<String> faults = new ArrayList<>();
  private WaitingRoomAdmitter admitter = new WaitingRoomAdmitter();
  private long awayMillis;
  private long awayUntil;
  private long kills;
  private long seedAt = Long.MAX_VALUE;
  private long mostJoined;

  /**
   * The simulation's options.
   *
   * @param answersPerSecond the cluster's capacity for admitted visitors
   * @param nodes the nodes that accept joins
   */
  record Options(
      int people,
      int seats,
      int answersPerSecond,
      int nodes,
      long seed,
      ClusterCapacityModel machines,
      SimulatedTour tour) {}

  OnSaleNightSimulation(Options options, Consumer<String> progress) {
    this.options = options;
    this.progress = progress;
    this.random = new SplittableRandom(options.seed());
    long doors = START_WALL_MILLIS + SimulatedNightEvent.OPENS_BEFORE_MILLIS;
    this.event = new SimulatedNightEvent(options.seats(), START_WALL_MILLIS, doors);
    this.members = new SimulatedQueueMembers(options.seed());
    this.responseTimeModel =
        new ResponseTimeModel((double) options.answersPerSecond() / options.tour().datesPerCell());
    this.visitors =
        new SimulatedAdmittedVisitors(event, members, responseTimeModel, random.nextLong());
    this.arrivalDistribution =
        new ArrivalDistribution(options.people(), SimulatedNightEvent.OPENS_BEFORE_MILLIS);
  }

  OnSaleSimulationReport run() {
    long now = 0;
    while (event.eventView().counts().booked() < options.seats() && now < LONGEST_MILLIS) {
      now += TICK_MILLIS;
      if (now % 1000 == 0) {
        model.advanceSecond(
            arrivalDistribution.arrivalsUntil(now),
            members.size(),
            visitors.paymentAttempts(),
            event.waitingRoom().isDrawn());
      }
      if (now % KILL_EVERY_MILLIS == 0) {
        killLeader(now);
      }
      if (now < awayUntil) {
        awayMillis += TICK_MILLIS;
        continue;
      }
      event.setClocks(1 + now - awayMillis, START_WALL_MILLIS + now + medianClockError());
      event.apply(new Command.Tick());
      joinArrivals(now);
      advanceDraw(now);
      visitors.runStepsUntil(now);
      if (now % 1000 == 0) {
        advanceAdmission(now);
      }
      if (now % (now > SimulatedNightEvent.OPENS_BEFORE_MILLIS ? 60_000 : 600_000) == 30_000) {
        progress.accept(formatProgress(now));
      }
    }
    checkAdmissionOrder();
    faults.addAll(visitors.faults());
    return new OnSaleSimulationReport(
        options,
        members.size(),
        mostJoined,
        event.waitingRoom().batchCount(),
        event.logEntryCount(),
        kills,
        event.waitingRoom().calledCount(),
        visitors.admittedCount(),
        visitors.deferredCount(),
        visitors.purchaseCount(),
        options.seats() - event.eventView().counts().booked(),
        now - SimulatedNightEvent.OPENS_BEFORE_MILLIS,
        responseTimeModel.responseCount(),
        responseTimeModel.quantileMillis(500),
        responseTimeModel.quantileMillis(990),
        visitors.paymentAttempts() - visitors.purchaseCount(),
        new TrafficReport(
            model.seconds().stream().map(options.tour()::scale).toList(),
            model.abandonedCount() * options.tour().datesPerCell(),
            options.machines(),
            options.nodes()),
        faults);
  }

  /** After a short outage, the next leader knows only the log. */
  private void killLeader(long now) {
    awayUntil = now + 1000;
    responseTimeModel.setUnavailableUntil(awayUntil);
    admitter = new WaitingRoomAdmitter();
    kills++;
  }

  /** Returns the median error of three voters' clocks, one of which may be hours off. */
  private long medianClockError() {
    long[] errors = {
      random.nextLong(-100, 100),
      random.nextLong(-100, 100),
      random.nextLong(-CLOCK_ERROR_MILLIS, CLOCK_ERROR_MILLIS)
    };
    Arrays.sort(errors);
    return errors[1];
  }

  /** Pages of people who come in the draw's last moments join right after it. */
  private void joinArrivals(long now) {
    long closes = SimulatedNightEvent.OPENS_BEFORE_MILLIS - SimulatedNightEvent.DRAW_BEFORE_MILLIS;
    if (now >= closes - QUIET_MILLIS && !event.waitingRoom().latestDraw().closed()) {
      return;
    }
    long waiting = arrivalDistribution.arrivalsUntil(now) - members.size();
    long more = Math.min(waiting, Math.max(1, options.people() / 400));
    mostJoined = Math.max(mostJoined, more);
    for (int node = 0; node < options.nodes() && more > 0; node++) {
      int here = (int) (more * (node + 1) / options.nodes() - more * node / options.nodes());
      if (here > 0) {
        event.apply(members.join(event.event(), here));
      }
    }
  }

  private void advanceDraw(long now) {
    QueueDraw draw = event.waitingRoom().latestDraw();
    if (draw.closed() && seedAt == Long.MAX_VALUE) {
      seedAt = now + SEED_MILLIS;
    }
    if (draw.closed() && !draw.isDrawn() && now >= seedAt) {
      long steps = event.waitingRoom().settings().chainSteps();
      byte[] milestones =
          Objects.requireNonNull(
              DrawSeedChain.milestones(draw.queueHash().toArray(), steps, () -> true));
      event.apply(new RecordSeed(event.event(), draw.queueHash(), Bytes.copyOf(milestones)));
      members.applyDraw(event.waitingRoom().latestDraw());
    }
  }

  private void advanceAdmission(long now) {
    MoveDoor move =
        admitter.nextAdmission(
            event.shardView(), event.eventView(), now, responseTimeModel.metLatencyGoal());
    if (move != null) {
      event.apply(move);
      visitors.scheduleCalled(now);
    }
  }

  /** Everybody who came in stood where the draw says, and was called. */
  private void checkAdmissionOrder() {
    WaitingRoomView room = event.waitingRoom();
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] seed = DrawSeedChain.seed(room.latestDraw().milestones().toArray());
    for (int number = 0; number < room.admissionCount(); number++) {
      AdmittedVisitor visitor = room.admission(number);
      boolean late = visitor.proof().batch() >= room.latestDraw().batches();
      long place =
          late
              ? room.joinedBefore(visitor.proof().batch()) + visitor.proof().leaf()
              : hashes.drawPosition(
                  seed, visitor.queueEntry().toArray(), room.latestDraw().people());
      if (place != visitor.position() || place >= room.calledCount()) {
        faults.add(
            "somebody came in from place " + place + " of " + room.calledCount() + " called");
      }
    }
  }

  private String formatProgress(long now) {
    WaitingRoomView room = event.waitingRoom();
    return String.format(
        Locale.ROOT,
        "%+4d min: %,d joined, %,d called, %,d came in, %,d seats sold",
        (now - SimulatedNightEvent.OPENS_BEFORE_MILLIS) / 60_000,
        room.joinedCount(),
        room.calledCount(),
        room.admissionCount(),
        event.eventView().counts().booked());
  }
}
