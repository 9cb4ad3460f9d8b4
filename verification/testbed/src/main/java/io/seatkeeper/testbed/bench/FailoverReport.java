package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.load.Median;
import java.util.List;
import java.util.Locale;

/**
 * The results of leader crashes and leadership transfers, as seen by clients.
 *
 * @param nodes of the cluster
 * @param cores of this machine
 * @param diskWritesPerSecond small writes its disk made durable
 * @param kills the gap of each killed leader, in milliseconds
 * @param transfers the gap of each planned transfer, in milliseconds
 */
record FailoverReport(
    int nodes, int cores, long diskWritesPerSecond, List<Double> kills, List<Double> transfers) {
  private static final double KILL_MEDIAN_MILLIS = 1_500;
  private static final double KILL_MAX_MILLIS = 4_000;
  private static final double TRANSFER_MEDIAN_MILLIS = 500;

  FailoverReport {
    kills = List.copyOf(kills);
    transfers = List.copyOf(transfers);
  }

  boolean ok() {
    return Median.of(kills) < KILL_MEDIAN_MILLIS
        && max(kills) <= KILL_MAX_MILLIS
        && Median.of(transfers) < TRANSFER_MEDIAN_MILLIS;
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "%d killed leaders: median %.0f ms (below %.0f), longest %.0f ms (at most %.0f)%n"
            + "%d planned transfers: median %.0f ms (below %.0f), longest %.0f ms%n"
            + "%d nodes on one machine with %d cores, whose disk makes %,d small writes a second"
            + " durable: %s",
        kills.size(),
        Median.of(kills),
        KILL_MEDIAN_MILLIS,
        max(kills),
        KILL_MAX_MILLIS,
        transfers.size(),
        Median.of(transfers),
        TRANSFER_MEDIAN_MILLIS,
        max(transfers),
        nodes,
        cores,
        diskWritesPerSecond,
        ok() ? "as promised" : "NOT AS PROMISED");
  }

  private static double max(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
  }
}
