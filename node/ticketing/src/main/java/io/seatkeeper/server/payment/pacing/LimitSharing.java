package io.seatkeeper.server.payment.pacing;

import io.seatkeeper.core.command.Command.Mode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Derives this node's shares of the providers' limits from the demands of all nodes. Every node
 * applies the same rule to the same demands, so the shares add up without a leader or a log entry.
 */
public final class LimitSharing {
  /** The part of a limit that is divided evenly in any case, so that no node's rate is zero. */
  private static final double RESERVE = 0.03;

  private final Function<Mode, @Nullable SharedLimit> limits;
  private volatile Map<String, Double> demand = Map.of();

  /**
   * @param limits the limit of a mode's current provider; null if it has none
   */
  public LimitSharing(Function<Mode, @Nullable SharedLimit> limits) {
    this.limits = limits;
  }

  /** This node's demand as it was last measured; empty if no provider has a limit. */
  public Map<String, Double> demand() {
    return demand;
  }

  /** Measures this node's demand again. Call it about twice a second. */
  public void measure() {
    Map<String, Double> measured = new HashMap<>();
    for (Mode mode : Mode.values()) {
      SharedLimit limit = limits.apply(mode);
      if (limit != null) {
        limit.measureDemand().forEach((call, wanted) -> measured.put(prefix(mode) + call, wanted));
      }
    }
    demand = Map.copyOf(measured);
  }

  /**
   * Gives this node's providers their shares.
   *
   * @param others the {@link #demand} of each other node
   * @param available the fraction of each limit that these nodes may use together
   */
  public void divide(Collection<Map<String, Double>> others, double available) {
    for (Mode mode : Mode.values()) {
      SharedLimit limit = limits.apply(mode);
      if (limit == null) {
        continue;
      }
      Map<String, Double> shares = new HashMap<>();
      demand.forEach(
          (key, own) -> {
            if (key.startsWith(prefix(mode))) {
              List<Double> rest = others.stream().map(each -> each.getOrDefault(key, 0.0)).toList();
              shares.put(key.substring(prefix(mode).length()), share(own, rest, available));
            }
          });
      limit.assign(shares, available / (others.size() + 1));
    }
  }

  /** An account's live mode and its sandbox have separate limits. */
  private static String prefix(Mode mode) {
    return mode + "/";
  }

  /**
   * Max-min fairness: small demands are met, and the large ones get equal parts of the rest. What
   * nobody needs is divided evenly, so that any node can speed up at once.
   */
  private static double share(double own, List<Double> others, double available) {
    int nodes = others.size() + 1;
    double least = RESERVE * available / nodes;
    double[] demands =
        DoubleStream.concat(DoubleStream.of(own), others.stream().mapToDouble(each -> each))
            .map(each -> Math.max(each, least))
            .sorted()
            .toArray();
    double wanted = Math.max(own, least);
    double left = available;
    for (int met = 0; met < nodes; met++) {
      double equalPart = left / (nodes - met);
      if (demands[met] > equalPart) {
        return Math.min(wanted, equalPart);
      }
      left -= demands[met];
    }
    return wanted + left / nodes;
  }
}
