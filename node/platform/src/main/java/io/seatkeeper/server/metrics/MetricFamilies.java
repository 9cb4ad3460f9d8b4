package io.seatkeeper.server.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantile;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the metrics of one scrape, family by family. */
final class MetricFamilies {
  private static final String PREFIX = "seatkeeper_";

  private final Map<String, GaugeSnapshot.Builder> gauges = new LinkedHashMap<>();
  private final Map<String, CounterSnapshot.Builder> counters = new LinkedHashMap<>();
  private final Map<String, SummarySnapshot.Builder> summaries = new LinkedHashMap<>();
  private final Map<String, InfoSnapshot.Builder> infos = new LinkedHashMap<>();

  /**
   * A value that rises and falls.
   *
   * @param labels names and values in turn
   */
  void gauge(String name, String help, double value, String... labels) {
    gauges
        .computeIfAbsent(name, _ -> GaugeSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(GaugeDataPointSnapshot.builder().value(value).labels(Labels.of(labels)).build());
  }

  /** {@link #gauge(String, String, double, String...)} of a whole number. */
  void gauge(String name, String help, long value, String... labels) {
    gauge(name, help, (double) value, labels);
  }

  /**
   * A value that only rises; {@code _total} is added to its name.
   *
   * @param labels names and values in turn
   */
  void counter(String name, String help, long value, String... labels) {
    counters
        .computeIfAbsent(name, _ -> CounterSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(
            CounterDataPointSnapshot.builder()
                .value((double) value)
                .labels(Labels.of(labels))
                .build());
  }

  /**
   * How often something was done, and how long half and 99 of 100 took at most.
   *
   * @param labels names and values in turn
   */
  void summary(String name, String help, long count, double median, double p99, String... labels) {
    summaries
        .computeIfAbsent(name, _ -> SummarySnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(
            SummaryDataPointSnapshot.builder()
                .count(count)
                .quantiles(Quantiles.of(new Quantile(0.5, median), new Quantile(0.99, p99)))
                .labels(Labels.of(labels))
                .build());
  }

  /**
   * Words about the node, as labels of a 1; {@code _info} is added to the name.
   *
   * @param labels names and values in turn
   */
  void info(String name, String help, String... labels) {
    infos
        .computeIfAbsent(name, _ -> InfoSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(InfoDataPointSnapshot.builder().labels(Labels.of(labels)).build());
  }

  MetricSnapshots snapshots() {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    infos.values().forEach(family -> all.metricSnapshot(family.build()));
    gauges.values().forEach(family -> all.metricSnapshot(family.build()));
    counters.values().forEach(family -> all.metricSnapshot(family.build()));
    summaries.values().forEach(family -> all.metricSnapshot(family.build()));
    return all.build();
  }
}
