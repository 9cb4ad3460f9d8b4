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
    Map<String, Double> result = new HashMap<>();
    for (Mode mode : Mode.values()) {
      SharedLimit limit = limits.apply(mode);
      if (limit != null) {
        limit.measureDemand().forEach((call, rate) -> result.put(prefix(mode) + call, rate));
      }
    }
    demand = Map.copyOf(result);
  }

  /**
   * Gives this node's providers their shares.
   *
   * @param others the {@link #demand} of each other node
   * @param capacity the fraction of each limit that these nodes may use together
   */
  public void divide(Collection<Map<String, Double>> others, double capacity) {
    for (Mode mode : Mode.values()) {
      SharedLimit limit = limits.apply(mode);
      if (limit == null) {
        continue;
      }
      Map<String, Double> shares = new HashMap<>();
      demand.forEach((key, ownDemand) -> {
        if (key.startsWith(prefix(mode))) {
          List<Double> rest = others.stream().map(other -> other.getOrDefault(key, 0.0)).toList();
          shares.put(key.substring(prefix(mode).length()), share(ownDemand, rest, capacity));
        }
      });
      limit.assign(shares, capacity / (others.size() + 1));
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
  private static double share(double ownDemand, List<Double> others, double capacity) {
    int nodes = others.size() + 1;
    double floor = RESERVE * capacity / nodes;
    double[] demands =
        DoubleStream.concat(DoubleStream.of(ownDemand), others.stream().mapToDouble(value -> value))
            .map(value -> Math.max(value, floor))
            .sorted()
            .toArray();
    double demand = Math.max(ownDemand, floor);
    double left = capacity;
    for (int met = 0; met < nodes; met++) {
      double equalPart = left / (nodes - met);
      if (demands[met] > equalPart) {
        return Math.min(demand, equalPart);
      }
      left -= demands[met];
    }
    return demand + left / nodes;
  }
}
