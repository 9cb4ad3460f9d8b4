package io.seatkeeper.replication.raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.thirdparty.com.codahale.metrics.Counter;
import org.apache.ratis.thirdparty.com.codahale.metrics.Gauge;
import org.apache.ratis.thirdparty.com.codahale.metrics.Metric;
import org.apache.ratis.thirdparty.com.codahale.metrics.Snapshot;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a fixed set of the Raft library's metrics for this node's logs, so that their number is
 * bounded by shards times names, however membership changes.
 *
 * <p>Omitted are per-peer metrics (the replication status has them by node name), the library's
 * unused watches and reads, its message count, and what {@link ShardStatus} reports.
 */
public final class RaftMetricsReader {
  private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Maps a Ratis metric to its exported name. */
  private record Shown(String component, String metric, String name, String meaning) {}

  private static final List<Shown> SHOWN =
      List.of(
          log("syncTime", "log_sync_seconds", "Log fsync latency"),
          log("flushTime", "log_flush_seconds", "Log flush latency, including fsync"),
          log("appendEntryLatency", "log_append_seconds", "Latency from log append to disk"),
          log("queueingDelay", "log_queueing_seconds", "Queueing delay of log I/O tasks"),
          log("purgeLog", "log_purge_seconds", "Duration of log purges"),
          log("flushCount", "log_flushes", "Log flushes"),
          log("appendEntryCount", "log_appended_entries", "Entries appended to the log"),
          log("configLogEntryCount", "log_membership_entries", "Membership configuration entries"),
          log("cacheHitCount", "log_cache_hits", "Log entry cache hits"),
          log("cacheMissCount", "log_cache_misses", "Log entry cache misses"),
          log("dataQueueSize", "log_queue_entries", "Entries waiting to be written"),
          log("syncBatchSize", "log_sync_entries", "Entries in the last fsync batch"),
          log("openSegmentSizeInBytes", "log_open_segment_bytes", "Size of the open segment"),
          log("closedSegmentsNum", "log_closed_segments", "Closed segments not purged yet"),
          log("closedSegmentsSizeInBytes", "log_closed_segments_bytes", "Size of closed segments"),
          server(
              "follower_append_entry_latency",
              "follower_append_seconds",
              "Append request latency on this follower"),
          server("numPendingRequestInQueue", "pending_entries", "Entries not committed yet"),
          server("retryCacheEntryCount", "retry_cache_entries", "Entries in the retry cache"),
          server("numInstallSnapshot", "snapshot_installs", "Snapshots installed from a leader"),
          server("numResourceLimitHits", "limit_hits", "Entries rejected by resource limits"),
          election("electionCount", "elections", "Elections started by this node"),
          election("timeoutCount", "election_timeouts", "Election timeouts on this node"),
          election("electionTime", "election_seconds", "Duration of this node's elections"));

  private final Map<String, String> shards = new HashMap<>();

  /**
   * @param shards the shard's name, by the library's name for this node's part in it
   */
  public RaftMetricsReader(Map<String, String> shards) {
    this.shards.putAll(shards);
  }

  private static Shown log(String metric, String name, String meaning) {
    return new Shown("log_worker", metric, name, meaning);
  }

  private static Shown server(String metric, String name, String meaning) {
    return new Shown("server", metric, name, meaning);
  }

  private static Shown election(String metric, String name, String meaning) {
    return new Shown("leader_election", metric, name, meaning);
  }

  /** The current values, without the metrics that Ratis has not created yet. */
  public List<RaftMetric> read() {
    List<RaftMetric> meters = new ArrayList<>();
    // The library keeps one set for the whole process: others' nodes are in it too.
    for (RatisMetricRegistry registry : MetricRegistries.global().getMetricRegistries()) {
      MetricRegistryInfo info = registry.getMetricRegistryInfo();
      String shard = shards.get(info.getPrefix());
      if (shard != null && registry instanceof RatisMetricRegistryImpl known) {
        for (Shown shown : SHOWN) {
          RaftMetric raftMetric =
              shown.component().equals(info.getMetricsComponentName())
                  ? read(shard, shown, known.get(shown.metric()))
                  : null;
          if (raftMetric != null) {
            meters.add(raftMetric);
          }
        }
      }
    }
    return meters;
  }

  private static @Nullable RaftMetric read(String shard, Shown shown, @Nullable Metric metric) {
    return switch (metric) {
      case Timer timer -> {
        Snapshot recent = timer.getSnapshot();
        yield new RaftMetric.Timing(
            shard,
            shown.name(),
            shown.meaning(),
            timer.getCount(),
            recent.getMedian() / NANOS,
            recent.get99thPercentile() / NANOS);
      }
      case Counter counter ->
          new RaftMetric.Tally(
              shard, shown.name(), shown.meaning(), Math.max(0, counter.getCount()));
      case Gauge<?> gauge when gauge.getValue() instanceof Number value ->
          new RaftMetric.Level(shard, shown.name(), shown.meaning(), value.doubleValue());
      case null, default -> null;
    };
  }
}
