package io.seatkeeper.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.TimeSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A node's metrics, each named {@code seatkeeper_…}, in addition to those of the JVM and the
 * process; {@code docs/operators/monitoring.md} lists them. When metrics are off, nothing is
 * counted or looked up, and only the JVM, process and build metrics remain.
 */
public final class MetricRegistry implements AutoCloseable {
  static final String PREFIX = "seatkeeper.";

  private final TimeSource time;
  private final boolean enabled;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final HttpMetrics http = new HttpMetrics(registry);
  private final Map<String, ShardMetrics> shards = new ConcurrentHashMap<>();
  private final List<Supplier<Number>> counts = new CopyOnWriteArrayList<>();
  private final EventMetrics events;
  private final EventRates rates;
  private final CommandRates commandRates;
  private final DoubleSaleDetector detector = new DoubleSaleDetector();
  private final JvmGcMetrics gcMetrics = new JvmGcMetrics();
  private volatile ToIntFunction<String> eventLookup = _ -> EventMetrics.UNKNOWN;

  public MetricRegistry(TimeSource time) {
    this(true, time);
  }

  public MetricRegistry(boolean enabled, TimeSource time) {
    this.time = time;
    this.events = new EventMetrics(time::nanos);
    this.rates = new EventRates(time::nanos);
    this.commandRates = new CommandRates(time::nanos);
    this.enabled = enabled;
    counter(
        "sold.twice", "Seats sold while another order owned them; must be 0", detector::soldTwice);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ClassLoaderMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    ProcessMemory.bindTo(registry);
    gcMetrics.bindTo(registry);
  }

  /** Registers the metrics of a node, its shards and its data directory. */
  public void registerNode(Node node, Path data) {
    if (!enabled) {
      registry.getPrometheusRegistry().register((MultiCollector) MetricRegistry::collectBuildInfo);
      return;
    }
    node.router()
        .onEveryShard(shard -> {
          ShardMetrics shardMetrics = new ShardMetrics(registry, shard.name());
          shards.put(shard.name(), shardMetrics);
          shard.setObserver(shardMetrics);
        });
    node.router().subscribe(_ -> events);
    rejectionCounter("queue", () -> queueRejections(node));
    registry.getPrometheusRegistry().register(new NodeMetrics(node, data, events, time));
  }

  private static long queueRejections(Node node) {
    return node.shards().stream().map(Shard::status).mapToLong(ShardStatus::commandsRejected).sum();
  }

  private static MetricSnapshots collectBuildInfo() {
    MetricFamilies families = new MetricFamilies();
    NodeMetrics.exportBuild(families);
    return families.snapshots();
  }

  public void gauge(String name, String description, Supplier<Number> value) {
    if (enabled) {
      Gauge.builder(PREFIX + name, value).description(description).register(registry);
    }
  }

  /** Registers a monotonic counter. Tags are alternating names and values. */
  public void counter(String name, String description, Supplier<Number> count, String... tags) {
    if (enabled) {
      // The registry does not keep what it asks alive.
      counts.add(count);
      FunctionCounter.builder(PREFIX + name, count, source -> source.get().doubleValue())
          .description(description)
          .tags(tags)
          .register(registry);
    }
  }

  /** Registers a counter of overload rejections with a one-word reason. */
  public void rejectionCounter(String reason, Supplier<Number> count) {
    counter("refused", "Requests rejected due to overload, by reason", count, "reason", reason);
  }

  public void gauge(
      String name, String description, String tag, String value, Supplier<Number> figure) {
    Gauge.builder(PREFIX + name, figure)
        .tag(tag, value)
        .description(description)
        .register(registry);
  }

  public void recordResponse(String route, String method, int status, long nanos) {
    if (enabled) {
      http.recordResponse(route, method, status, nanos);
    }
  }

  public void recordReply(
      String shard, Command command, Outcome outcome, boolean repeated, long nanos) {
    if (outcome instanceof Rejected) {
      commandRates.recordRejection();
    } else {
      commandRates.recordCommit(Command.holdOf(command) != null, nanos);
    }
    countCommand(
        shard,
        command,
        outcome instanceof Rejected rejection
            ? rejection.rejection().name()
            : repeated ? "repeated" : "done");
  }

  /** Counts a command that got no reply, with a one-word reason. */
  public void recordNoReply(String shard, Command command, String reason) {
    commandRates.recordRejection();
    countCommand(shard, command, reason);
  }

  private void countCommand(String shard, Command command, String outcome) {
    ShardMetrics shardMetrics = shards.get(shard);
    if (shardMetrics != null) {
      shardMetrics.countCommand(command, outcome);
    }
  }

  /** Counts a hold or booking request. */
  public void recordAttempt(int event, boolean rejected) {
    rates.recordAttempt(event, rejected);
    if (enabled && rejected) {
      events.recordRejection(event);
    }
  }

  /**
   * Counts a request that was throttled before any lookup. Cheap and non-blocking.
   *
   * @param key the event key as the client sent it; if empty or unknown, only the total counts
   */
  public void recordThrottled(String key) {
    int event = key.isEmpty() ? EventMetrics.UNKNOWN : eventLookup.applyAsInt(key);
    if (enabled) {
      events.recordThrottled(event);
    }
    if (event != EventMetrics.UNKNOWN) {
      rates.recordThrottled(event);
    }
  }

  /** Sets the lookup from event key to number. It returns 0 if unknown, and must not block. */
  public void setEventLookup(ToIntFunction<String> lookup) {
    eventLookup = lookup;
  }

  public EventRates eventRates() {
    return rates;
  }

  public CommandRates commandRates() {
    return commandRates;
  }

  public DoubleSaleDetector doubleSaleDetector() {
    return detector;
  }

  /** Everything, in Prometheus' text format. */
  public String scrape() {
    return registry.scrape();
  }

  @Override
  public void close() {
    gcMetrics.close();
    registry.close();
  }
}
