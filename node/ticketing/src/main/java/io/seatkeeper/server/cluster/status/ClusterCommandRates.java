package io.seatkeeper.server.cluster.status;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.server.cluster.status.ClusterResponses.CommandSeries;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.metrics.CommandRates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Per-second command rates and latencies across all nodes. Each node counts the requests it
 * received, so counts are summed; for latencies, the highest is shown.
 */
final class ClusterCommandRates {
  static final String SUBJECT = "series";

  private static final int EVERY_MILLIS = 1000;
  private static final long DEADLINE_MILLIS = 800;
  private static final JsonType<CommandSeries> SERIES = Json.lenientType(CommandSeries.class);

  private final CommandRates rates;
  private final String name;
  private final @Nullable ClusterAdminClient clusterAdminClient;

  /**
   * @param name this node's name
   * @param clusterAdminClient null on a standalone node
   */
  ClusterCommandRates(
      CommandRates rates, String name, @Nullable ClusterAdminClient clusterAdminClient) {
    this.rates = rates;
    this.name = name;
    this.clusterAdminClient = clusterAdminClient;
  }

  private CommandSeries localSeries(int seconds) {
    CommandRates.Series series = rates.series(seconds);
    return new CommandSeries(
        EVERY_MILLIS,
        List.of(name),
        series.committed(),
        series.holds(),
        series.rejected(),
        series.medianMicros(),
        series.p99Micros());
  }

  byte[] localReport(int seconds) {
    return SERIES.toJsonBytes(localSeries(Math.clamp(seconds, 1, CommandRates.SECONDS)));
  }

  /** Returns the last complete seconds, merged over all nodes that respond. */
  CommandSeries clusterSeries(int seconds) {
    CommandSeries total = localSeries(seconds);
    ClusterAdminClient others = clusterAdminClient;
    if (others != null) {
      for (byte[] report : others.fetchReports(SUBJECT, seconds, DEADLINE_MILLIS).values()) {
        CommandSeries peerSeries = parseReport(report);
        total = peerSeries == null ? total : sum(total, peerSeries, seconds);
      }
    }
    return total;
  }

  /** Returns null for an incompatible format from another build. */
  private static @Nullable CommandSeries parseReport(byte[] report) {
    try {
      return SERIES.fromJson(report);
    } catch (JsonException | IllegalStateException e) {
      return null;
    }
  }

  private static CommandSeries sum(CommandSeries first, CommandSeries other, int seconds) {
    List<String> nodes = new ArrayList<>(first.nodes());
    nodes.addAll(other.nodes());
    Collections.sort(nodes);
    return new CommandSeries(
        EVERY_MILLIS,
        nodes,
        merge(first.committed(), other.committed(), seconds, Math::addExact),
        merge(first.holds(), other.holds(), seconds, Math::addExact),
        merge(first.refused(), other.refused(), seconds, Math::addExact),
        merge(first.medianMicros(), other.medianMicros(), seconds, Math::max),
        merge(first.slowMicros(), other.slowMicros(), seconds, Math::max));
  }

  private static List<Integer> merge(
      List<Integer> first, @Nullable List<Integer> other, int seconds, IntBinaryOperator operator) {
    if (other == null || other.size() != seconds) {
      return first;
    }
    List<Integer> result = new ArrayList<>(seconds);
    for (int second = 0; second < seconds; second++) {
      result.add(operator.applyAsInt(first.get(second), other.get(second)));
    }
    return result;
  }
}
