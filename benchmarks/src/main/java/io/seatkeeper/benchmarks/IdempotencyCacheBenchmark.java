package io.seatkeeper.benchmarks;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Measures the cost of caching the outcomes of two-seat holds in a shard: heap per outcome, the
 * slowest command while the cache fills and for a quarter as long again, and the time to take a
 * snapshot image.
 *
 * <p>The run is repeated and each command's fastest time is used, because machine and GC pauses hit
 * a different command each time. Argument: the number of outcomes.
 */
public final class IdempotencyCacheBenchmark {
  private static final int TIMES = 4;
  private static final int SEATS = 10_000;
  private static final int TOKENS = 10_000;
  private static final int COMMANDS_A_MILLISECOND = 27;

  private final BenchmarkEngine benchmarkEngine = new BenchmarkEngine(1, SEATS);
  private final SplittableRandom random = new SplittableRandom(42);
  private final int[] shortestNanos;

  private IdempotencyCacheBenchmark(int[] shortestNanos) {
    this.shortestNanos = shortestNanos;
  }

  public static void main(String[] arguments) {
    int outcomes = arguments.length == 0 ? 8_000_000 : Integer.parseInt(arguments[0]);
    int[] shortestNanos = new int[outcomes + outcomes / 4];
    Arrays.fill(shortestNanos, Integer.MAX_VALUE);
    for (int time = 0; time < TIMES; time++) {
      new IdempotencyCacheBenchmark(shortestNanos).run(outcomes);
    }
    Arrays.sort(shortestNanos);
    for (int behind : new int[] {0, 9, 99, shortestNanos.length / 1000, shortestNanos.length / 2}) {
      System.out.printf(
          "longer than all but %,d holds: %,d us%n",
          behind, shortestNanos[shortestNanos.length - 1 - behind] / 1000);
    }
  }

  private void run(int outcomes) {
    benchmarkEngine.applyOrFail(
        new Command.SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
    benchmarkEngine.applyOrFail(new Command.ConfigureShard(outcomes, 86_400_000));
    measureHolds(0, TOKENS);
    long before = BenchmarkEngine.usedBytes();
    measureHolds(TOKENS, outcomes);
    System.out.printf(
        "bytes for each: %d%n", (BenchmarkEngine.usedBytes() - before) / (outcomes - TOKENS));
    System.out.printf("an image: %,d us%n", benchmarkEngine.minSnapshotNanos() / 1000);
    measureHolds(outcomes, shortestNanos.length);
  }

  private void measureHolds(int from, int to) {
    for (int at = from; at < to; at++) {
      int seat = random.nextInt(SEATS - 1);
      List<Selection> seats = List.of(Selection.of(benchmarkEngine.event(0), seat, seat + 1));
      TokenLease lease =
          new TokenLease(1 + random.nextInt(TOKENS), BenchmarkEngine.WORKSPACE, 80_000_000, "");
      Command hold = new Command.HoldObjects(lease, seats, ChannelAccess.GENERAL);
      RequestKey key = new RequestKey(random.nextLong(), random.nextLong(), random.nextLong(), at);
      Request request = new Request(hold, key);
      long started = System.nanoTime();
      Outcome held = benchmarkEngine.apply(request).outcome();
      shortestNanos[at] = (int) Math.min(shortestNanos[at], System.nanoTime() - started);
      if (!(held instanceof Outcome.ObjectsHeld)) {
        throw new IllegalStateException("not held: " + held);
      }
      benchmarkEngine.applyOrFail(new Command.ReleaseObjects(lease.token(), "", seats));
      if (at % COMMANDS_A_MILLISECOND == 0) {
        benchmarkEngine.advanceMillis(1);
      }
    }
  }
}
