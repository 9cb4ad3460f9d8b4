package io.seatkeeper.benchmarks;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures commands per second through {@code SeatEngine.apply} on one thread: hold two seats
 * chosen uniformly from one event, then release them. One operation is one command.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 4, time = 2)
@Measurement(iterations = 5, time = 2)
// Touching each page of a fresh heap for the first time would otherwise be what the first ten
// seconds measure.
@Fork(
    value = 3,
    jvmArgsAppend = {"-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch"})
public class HoldReleaseBenchmark {
  private static final int TOKENS = 10_000;
  private static final int COMMANDS_A_MILLISECOND = 100;

  /** Seats of the event. */
  @Param({"1000", "10000", "100000", "1000000"})
  int objects;

  private final SplittableRandom random = new SplittableRandom(42);
  private final TokenLease[] leases = new TokenLease[TOKENS];

  @SuppressWarnings("NullAway.Init") // JMH calls the set-up first
  private BenchmarkEngine engine;

  private long applied;

  @Setup
  public void build() {
    engine = new BenchmarkEngine(1, objects);
    for (int token = 0; token < TOKENS; token++) {
      leases[token] =
          new TokenLease(token + 1, BenchmarkEngine.WORKSPACE, 80_000_000, "buyer" + token);
    }
  }

  /** One hold and one release. */
  @Benchmark
  @OperationsPerInvocation(2)
  public Outcome holdThenRelease() {
    int event = engine.event(0);
    int first = random.nextInt(objects);
    int second = (first + 1 + random.nextInt(objects - 1)) % objects;
    List<Selection> selections = List.of(Selection.of(event, first, second));
    TokenLease lease = leases[random.nextInt(TOKENS)];
    Outcome held = apply(new Command.HoldObjects(lease, selections, ChannelAccess.GENERAL));
    if (!(held instanceof Outcome.ObjectsHeld)) {
      throw new IllegalStateException("not held: " + held);
    }
    return apply(new Command.ReleaseObjects(lease.token(), "", selections));
  }

  private Outcome apply(Command command) {
    applied++;
    if (applied % COMMANDS_A_MILLISECOND == 0) {
      engine.advanceMillis(1);
    }
    return engine.apply(Request.unkeyed(command)).outcome();
  }
}
