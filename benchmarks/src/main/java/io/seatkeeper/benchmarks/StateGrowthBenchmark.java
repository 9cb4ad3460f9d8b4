package io.seatkeeper.benchmarks;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.SeatEngine;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Measures how a shard's engine scales with 10 and 100 times as many seats, idle holds and orders:
 * heap per item, the time of a hold and its release, and the time to take a snapshot image, during
 * which the log stalls.
 */
public final class StateGrowthBenchmark {
  private static final int VENUE_SEATS = 20_000;

  /** Two seats at the end of each venue stay free. */
  private static final int PAIRS = VENUE_SEATS / 2 - 1;

  private static final int MEASURED = 20_000;
  private static final long DEADLINE = 86_400_000;

  /** With one order per millisecond, also the number of concurrent holds. */
  private static final long BUYING_MILLIS = 5_000;

  private final SplittableRandom random = new SplittableRandom(42);
  private final int events;
  private final BenchmarkEngine benchmarkEngine;

  private StateGrowthBenchmark(int events) {
    this.events = events;
    this.benchmarkEngine = new BenchmarkEngine(events, VENUE_SEATS);
    benchmarkEngine.applyOrFail(
        new Command.SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
  }

  public static void main(String[] arguments) {
    new StateGrowthBenchmark(1).medianHoldReleaseNanos();
    System.out.println("                   heap each   hold and release   image");
    for (int times : new int[] {1, 10, 100}) {
      long before = BenchmarkEngine.usedBytes();
      StateGrowthBenchmark seats = new StateGrowthBenchmark(times);
      seats.print("seats", times * VENUE_SEATS, before);
    }
    for (int holds : new int[] {1_000, 10_000, 100_000}) {
      StateGrowthBenchmark shop = new StateGrowthBenchmark(100);
      long before = BenchmarkEngine.usedBytes();
      for (int hold = 0; hold < holds; hold++) {
        shop.hold(hold, DEADLINE);
      }
      shop.print("idle holds", holds, before);
    }
    for (int orders : new int[] {9_000, 90_000, 900_000}) {
      StateGrowthBenchmark shop = new StateGrowthBenchmark(100);
      long before = BenchmarkEngine.usedBytes();
      for (int order = 0; order < orders; order++) {
        shop.order(order);
      }
      shop.print("orders", orders, before);
    }
  }

  private void print(String what, int number, long before) {
    long bytesPerItem = (BenchmarkEngine.usedBytes() - before) / number;
    System.out.printf(
        "%,9d %-10s %,6d B %,15d ns %,8d us%n",
        number,
        what,
        bytesPerItem,
        medianHoldReleaseNanos(),
        benchmarkEngine.minSnapshotNanos() / 1000);
  }

  private TokenLease hold(int number, long deadline) {
    int event = benchmarkEngine.event(number / PAIRS);
    int seat = 2 * (number % PAIRS);
    TokenLease lease = new TokenLease(1L + number, BenchmarkEngine.WORKSPACE, deadline, "");
    benchmarkEngine.applyOrFail(
        new Command.HoldObjects(
            lease, List.of(Selection.of(event, seat, seat + 1)), ChannelAccess.GENERAL));
    return lease;
  }

  private void order(int number) {
    int event = benchmarkEngine.event(number / PAIRS);
    long soon = benchmarkEngine.logMillis() + BUYING_MILLIS;
    TokenLease lease = hold(number, soon);
    String order = "order-" + number;
    benchmarkEngine.applyOrFail(
        new OpenOrder(event, order, lease.token(), List.of(), soon, "", Caller.ORGANISER));
    benchmarkEngine.applyOrFail(new ConfirmOrder(event, order, ""));
    benchmarkEngine.advanceMillis(1);
  }

  /** Returns the median time to hold and release the last two seats of a random event. */
  private long medianHoldReleaseNanos() {
    long[] nanos = new long[MEASURED];
    for (int at = 0; at < MEASURED; at++) {
      int event = benchmarkEngine.event(random.nextInt(events));
      List<Selection> seats = List.of(Selection.of(event, VENUE_SEATS - 2, VENUE_SEATS - 1));
      TokenLease lease = new TokenLease(-1L - at, BenchmarkEngine.WORKSPACE, DEADLINE, "");
      long began = System.nanoTime();
      benchmarkEngine.applyOrFail(new Command.HoldObjects(lease, seats, ChannelAccess.GENERAL));
      benchmarkEngine.applyOrFail(new Command.ReleaseObjects(lease.token(), "", seats));
      nanos[at] = System.nanoTime() - began;
      benchmarkEngine.applyOrFail(new Command.EndToken(lease));
    }
    Arrays.sort(nanos);
    return nanos[MEASURED / 2];
  }
}
