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

  /** Adds a gauge sample. Here and below, labels are alternating names and values. */
  void gauge(String name, String help, double value, String... labels) {
    gauges
        .computeIfAbsent(name, _ -> GaugeSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(GaugeDataPointSnapshot.builder().value(value).labels(Labels.of(labels)).build());
  }

  void gauge(String name, String help, long value, String... labels) {
    gauge(name, help, (double) value, labels);
  }

  /** Adds a counter sample; {@code _total} is appended to the name. */
  void counter(String name, String help, long value, String... labels) {
    counters
        .computeIfAbsent(name, _ -> CounterSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(
            CounterDataPointSnapshot.builder()
                .value((double) value)
                .labels(Labels.of(labels))
                .build());
  }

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

  /** Adds a constant 1 with labels; {@code _info} is appended to the name. */
  void info(String name, String help, String... labels) {
    infos
        .computeIfAbsent(name, _ -> InfoSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(InfoDataPointSnapshot.builder().labels(Labels.of(labels)).build());
  }

  MetricSnapshots snapshots() {
    MetricSnapshots.Builder builder = MetricSnapshots.builder();
    infos.values().forEach(family -> builder.metricSnapshot(family.build()));
    gauges.values().forEach(family -> builder.metricSnapshot(family.build()));
    counters.values().forEach(family -> builder.metricSnapshot(family.build()));
    summaries.values().forEach(family -> builder.metricSnapshot(family.build()));
    return builder.build();
  }
}
