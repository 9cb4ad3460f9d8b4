package io.seatkeeper.testbed.night;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The per-second capacity of the machines in a simulated on-sale. Nodes terminate TLS themselves.
 *
 * @param polls that one node answers
 * @param joins that one node takes
 * @param handshakes of TLS, on one node
 * @param gigabits that one node sends
 * @param payments that the provider takes
 */
record ClusterCapacityModel(int polls, int joins, int handshakes, int gigabits, int payments) {

  /** Polls and joins as {@code bench line} measured them on two cores; the rest is assumed. */
  static final ClusterCapacityModel USUAL = new ClusterCapacityModel(65_000, 29_000, 4000, 1, 25);

  private static final int LOOK_BYTES = 1000;
  private static final int JOIN_BYTES = 1000;
  private static final int PAGE_BYTES = 27_000;
  private static final int HANDSHAKE_BYTES = 4000;

  /** Each file costs as much as a poll. */
  private static final int PAGE_FILES = 8;

  /**
   * The utilisation of one resource.
   *
   * @param share in the worst second
   * @param overSeconds the first overload, counted from the opening of the queue; -1 for never
   */
  record Load(String what, double share, int overSeconds) {}

  /** A CDN serves everything but joins, over persistent connections. */
  List<Load> resourceLoads(List<QueueTrafficModel.Second> seconds, int nodes, boolean cdn) {
    double own = cdn ? 0 : 1;
    return List.of(
        resourceLoad(
            "the nodes' processors",
            seconds,
            each ->
                (each.joins() / joins
                        + own
                            * ((each.polls() + each.pages() * PAGE_FILES) / polls
                                + each.pages() / handshakes))
                    / nodes),
        resourceLoad(
            "the nodes' network",
            seconds,
            each ->
                (each.joins() * JOIN_BYTES + own * bytesSent(each)) * 8 / 1e9 / gigabits / nodes),
        resourceLoad("the payment provider", seconds, each -> each.payments() / payments));
  }

  /** Returns the bytes that polls and pages send in that second. */
  static double bytesSent(QueueTrafficModel.Second second) {
    return second.polls() * LOOK_BYTES + second.pages() * (PAGE_BYTES + HANDSHAKE_BYTES);
  }

  private static Load resourceLoad(
      String what,
      List<QueueTrafficModel.Second> seconds,
      ToDoubleFunction<QueueTrafficModel.Second> share) {
    int over =
        IntStream.range(0, seconds.size())
            .filter(at -> share.applyAsDouble(seconds.get(at)) > 1)
            .findFirst()
            .orElse(-1);
    return new Load(what, seconds.stream().mapToDouble(share).max().orElse(0), over);
  }
}
