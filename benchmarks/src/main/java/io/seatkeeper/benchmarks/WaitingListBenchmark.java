package io.seatkeeper.benchmarks;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures one offer in a sold-out venue of 60,000 seats, by the length of its waiting list. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(
    value = 1,
    jvmArgsAppend = {"-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch"})
public class WaitingListBenchmark {
  private static final int SEATS = 60_000;
  private static final int AT_ONCE = 100;
  private static final Demand PAIR = new Demand(2, List.of(), false);

  @Param({"10000", "100000", "1000000"})
  int waiting;

  private long next;

  @SuppressWarnings("NullAway.Init") // JMH calls the set-up first
  private BenchmarkEngine engine;

  /** Sells out, fills the list, and releases a pair of seats to its first party. */
  @Setup
  public void sellOut() {
    engine = new BenchmarkEngine(1, SEATS);
    int event = engine.event(0);
    engine.applyOrFail(new Command.SwitchFeatureVersion(VersionedFeature.RESALE.sinceVersion()));
    for (int first = 0; first < SEATS; first += AT_ONCE) {
      Selection seats = Selection.of(event, IntStream.range(first, first + AT_ONCE).toArray());
      engine.applyOrFail(
          new Command.BookObjects(0, "sold", "", List.of(seats), ChannelAccess.GENERAL));
    }
    engine.applyOrFail(new WaitingListCommand.SetWaitingList(event, WaitingListCommand.Mode.OPEN));
    for (int party = 0; party < waiting; party++) {
      engine.applyOrFail(new WaitingListCommand.JoinWaitingList(event, party, PAIR));
    }
    engine.applyOrFail(new Command.ReleaseObjects(0, "sold", List.of(Selection.of(event, 0, 1))));
  }

  /** A party declines, so the next one gets the offer, and joins again: two commands. */
  @Benchmark
  public Outcome passOfferOn() {
    long party = next++ % waiting;
    // An offer's token is kept for 30 days, which pass after 10,000 offers.
    engine.advanceMillis(Limits.MAX_HOLD_MILLIS / 10_000);
    Outcome declined =
        engine.applyOrFail(new WaitingListCommand.LeaveWaitingList(engine.event(0), party));
    if (!declined.equals(new Outcome.StatusChanged(PAIR.quantity()))) {
      throw new IllegalStateException("the first party had no offer");
    }
    return engine.applyOrFail(new WaitingListCommand.JoinWaitingList(engine.event(0), party, PAIR));
  }
}
