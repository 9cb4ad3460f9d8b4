package io.seatkeeper.testbed.report;

import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * One run, and the tables that it yields.
 *
 * @param name on the command line
 * @param estimate of a full run on two cores
 */
record Benchmark(String name, Duration estimate, Body body) {
  /** In the order of running. Overload is last, because it pins this process to one core. */
  static final List<Benchmark> ALL =
      List.of(
          new Benchmark("purchases", Duration.ofMinutes(24), PurchaseTables::measure),
          new Benchmark("holds", Duration.ofMinutes(8), HoldTable::measure),
          new Benchmark("sell-out", Duration.ofMinutes(3), SellOutTable::measure),
          new Benchmark("scale", Duration.ofMinutes(11), ScaleTable::measure),
          new Benchmark("failover", Duration.ofMinutes(4), FailoverTable::measure),
          new Benchmark("waiting-room", Duration.ofMinutes(3), WaitingRoomTable::measure),
          new Benchmark("overload", Duration.ofMinutes(11), OverloadTable::measure));

  @FunctionalInterface
  interface Body {
    List<Table> measure(RunContext run) throws IOException, OnSaleException, InterruptedException;
  }
}
