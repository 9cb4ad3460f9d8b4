package io.seatkeeper.testbed.waits;

import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.load.Median;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Takes a new node through a sale, and times each {@link Wait} on it, one at a time. */
final class WaitsBench {
  private static final double NANOS_PER_MILLI = 1e6;

  private final WaitsNode node;
  private final Duration perRow;
  private final String only;
  private final Map<String, Timing> timings = new LinkedHashMap<>();

  /** One call, in milliseconds. The CPU time is the node's, without its JIT compilers. */
  record Cost(double wall, double cpu) {}

  /**
   * @param median of the calls after the first; the first if there is no other
   */
  record Timing(Cost first, Cost median) {}

  /**
   * @param perRow how long a row is repeated after its first call
   * @param only the text that a row's name must contain
   */
  WaitsBench(WaitsNode node, Duration perRow, String only) {
    this.node = node;
    this.perRow = perRow;
    this.only = only;
  }

  /** Returns the timings by name, in the order of their measurement. */
  Map<String, Timing> measure(int orders)
      throws IOException, OnSaleException, InterruptedException {
    Sale sale = new Sale(node, orders);
    time(Wait.once("first start", node::start));
    sale.open();
    time(Wait.once("the sale, until its last email", sale::sell));
    Waits waits = new Waits(node, sale);
    CheckInWaits checkIn = new CheckInWaits(node.client(), sale);
    node.client().awaitReadModel();
    CpuMeter.awaitIdle(node.processes());
    // Imports come late, because they add to the data set.
    for (List<Wait> group :
        List.of(
            waits.boxOffice(),
            waits.settlementsAndExports(),
            waits.tickets(),
            checkIn.all(),
            waits.imports(),
            waits.commands())) {
      for (Wait wait : group) {
        if (wait.name().contains(only)) {
          time(wait);
        }
      }
    }
    node.stop();
    return timings;
  }

  private void time(Wait wait) throws IOException, OnSaleException, InterruptedException {
    List<Cost> calls = new ArrayList<>(List.of(callOnce(wait)));
    long endNanos = System.nanoTime() + perRow.toNanos();
    while (calls.size() < wait.maxCalls() && System.nanoTime() - endNanos < 0) {
      calls.add(callOnce(wait));
    }
    List<Cost> laterCalls = calls.size() == 1 ? calls : calls.subList(1, calls.size());
    Cost median = new Cost(Median.of(laterCalls, Cost::wall), Median.of(laterCalls, Cost::cpu));
    timings.put(wait.name(), new Timing(calls.getFirst(), median));
  }

  private Cost callOnce(Wait wait) throws IOException, OnSaleException, InterruptedException {
    wait.preparation().run();
    List<Long> before = node.processes();
    CpuMeter meter = new CpuMeter(before);
    long beganNanos = System.nanoTime();
    wait.call().run();
    long wallNanos = System.nanoTime() - beganNanos;
    Duration cpu =
        node.processes().equals(before) ? meter.exactTime() : CpuMeter.sinceStart(node.processes());
    return new Cost(wallNanos / NANOS_PER_MILLI, cpu.toNanos() / NANOS_PER_MILLI);
  }
}
