package io.seatkeeper.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.replication.ShardObserver;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * The counters and timers of a shard. Counting takes no lock and allocates only on the first use of
 * each kind.
 */
final class ShardMetrics implements ShardObserver {
  private static final String SHARD = "shard";
  private static final double[] COMMANDS = {1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000};
  private static final Duration[] COMMIT =
      bucketsInMicros(
          250, 500, 1000, 2500, 5000, 10_000, 25_000, 50_000, 100_000, 250_000, 1_000_000);
  private static final Duration[] APPLY =
      bucketsInMicros(10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 25_000, 100_000);

  private final MeterRegistry registry;
  private final String shard;
  private final DistributionSummary entryCommands;
  private final Timer commit;
  private final Timer apply;
  private final Timer snapshot;
  private final Map<Class<?>, Map<String, Counter>> commands = new ConcurrentHashMap<>();

  ShardMetrics(MeterRegistry registry, String shard) {
    this.registry = registry;
    this.shard = shard;
    this.entryCommands =
        DistributionSummary.builder(MetricRegistry.PREFIX + "entry.commands")
            .description("Commands in a log entry that this node submitted")
            .tag(SHARD, shard)
            .serviceLevelObjectives(COMMANDS)
            .register(registry);
    this.commit =
        timer("commit.latency", "Time from submitting a log entry until it is applied", COMMIT);
    this.apply = timer("apply.latency", "Time to apply a log entry", APPLY);
    this.snapshot = timer("snapshot", "Time to write a snapshot in the background");
  }

  private static Duration[] bucketsInMicros(long... bounds) {
    return LongStream.of(bounds)
        .mapToObj(micros -> Duration.ofNanos(micros * 1000))
        .toArray(Duration[]::new);
  }

  private Timer timer(String name, String description, Duration... bounds) {
    return Timer.builder(MetricRegistry.PREFIX + name)
        .description(description)
        .tag(SHARD, shard)
        .serviceLevelObjectives(bounds)
        .register(registry);
  }

  void countCommand(Command command, String outcome) {
    Class<?> kind = command.getClass();
    Map<String, Counter> counters = commands.get(kind);
    Map<String, Counter> outcomes =
        counters == null
            ? commands.computeIfAbsent(kind, _ -> new ConcurrentHashMap<>())
            : counters;
    Counter counter = outcomes.get(outcome);
    if (counter == null) {
      counter = outcomes.computeIfAbsent(outcome, word -> counter(kind, word));
    }
    counter.increment();
  }

  private Counter counter(Class<?> kind, String outcome) {
    return Counter.builder(MetricRegistry.PREFIX + "commands")
        .description("Commands received by this node, by type and outcome")
        .tag(SHARD, shard)
        .tag("command", CommandLabels.of(kind))
        .tag("outcome", outcome)
        .register(registry);
  }

  @Override
  public void entrySubmitted(int inEntry) {
    entryCommands.record(inEntry);
  }

  @Override
  public void entryCommitted(long nanos) {
    commit.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void entryApplied(long nanos) {
    apply.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void snapshotWritten(long nanos) {
    snapshot.record(nanos, TimeUnit.NANOSECONDS);
  }
}
