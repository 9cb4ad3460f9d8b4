package io.seatkeeper.server.api.admin.cluster;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.CommandSeries;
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
    CommandRates.Series own = rates.series(seconds);
    return new CommandSeries(
        EVERY_MILLIS,
        List.of(name),
        own.committed(),
        own.holds(),
        own.rejected(),
        own.medianMicros(),
        own.p99Micros());
  }

  byte[] localReport(int seconds) {
    return SERIES.toJsonBytes(localSeries(Math.clamp(seconds, 1, CommandRates.SECONDS)));
  }

  /** Returns the last complete seconds, merged over all nodes that respond. */
  CommandSeries clusterSeries(int seconds) {
    CommandSeries all = localSeries(seconds);
    ClusterAdminClient others = clusterAdminClient;
    if (others != null) {
      for (byte[] report : others.fetchReports(SUBJECT, seconds, DEADLINE_MILLIS).values()) {
        CommandSeries reported = parseReport(report);
        all = reported == null ? all : sum(all, reported, seconds);
      }
    }
    return all;
  }

  /** Returns null for an incompatible format from another build. */
  private static @Nullable CommandSeries parseReport(byte[] report) {
    try {
      return SERIES.fromJson(report);
    } catch (JsonException | IllegalStateException e) {
      return null;
    }
  }

  private static CommandSeries sum(CommandSeries one, CommandSeries other, int seconds) {
    List<String> nodes = new ArrayList<>(one.nodes());
    nodes.addAll(other.nodes());
    Collections.sort(nodes);
    return new CommandSeries(
        EVERY_MILLIS,
        nodes,
        merge(one.committed(), other.committed(), seconds, Math::addExact),
        merge(one.holds(), other.holds(), seconds, Math::addExact),
        merge(one.refused(), other.refused(), seconds, Math::addExact),
        merge(one.medianMicros(), other.medianMicros(), seconds, Math::max),
        merge(one.slowMicros(), other.slowMicros(), seconds, Math::max));
  }

  private static List<Integer> merge(
      List<Integer> one, @Nullable List<Integer> other, int seconds, IntBinaryOperator how) {
    if (other == null || other.size() != seconds) {
      return one;
    }
    List<Integer> merged = new ArrayList<>(seconds);
    for (int second = 0; second < seconds; second++) {
      merged.add(how.applyAsInt(one.get(second), other.get(second)));
    }
    return merged;
  }
}
