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
  private record Mapping(String component, String metric, String name, String meaning) {}

  private static final List<Mapping> MAPPINGS =
      List.of(
          logMetric("syncTime", "log_sync_seconds", "Log fsync latency"),
          logMetric("flushTime", "log_flush_seconds", "Log flush latency, including fsync"),
          logMetric("appendEntryLatency", "log_append_seconds", "Latency from log append to disk"),
          logMetric("queueingDelay", "log_queueing_seconds", "Queueing delay of log I/O tasks"),
          logMetric("purgeLog", "log_purge_seconds", "Duration of log purges"),
          logMetric("flushCount", "log_flushes", "Log flushes"),
          logMetric("appendEntryCount", "log_appended_entries", "Entries appended to the log"),
          logMetric(
              "configLogEntryCount", "log_membership_entries", "Membership configuration entries"),
          logMetric("cacheHitCount", "log_cache_hits", "Log entry cache hits"),
          logMetric("cacheMissCount", "log_cache_misses", "Log entry cache misses"),
          logMetric("dataQueueSize", "log_queue_entries", "Entries waiting to be written"),
          logMetric("syncBatchSize", "log_sync_entries", "Entries in the last fsync batch"),
          logMetric("openSegmentSizeInBytes", "log_open_segment_bytes", "Size of the open segment"),
          logMetric("closedSegmentsNum", "log_closed_segments", "Closed segments not purged yet"),
          logMetric(
              "closedSegmentsSizeInBytes", "log_closed_segments_bytes", "Size of closed segments"),
          serverMetric(
              "follower_append_entry_latency",
              "follower_append_seconds",
              "Append request latency on this follower"),
          serverMetric("numPendingRequestInQueue", "pending_entries", "Entries not committed yet"),
          serverMetric("retryCacheEntryCount", "retry_cache_entries", "Entries in the retry cache"),
          serverMetric(
              "numInstallSnapshot", "snapshot_installs", "Snapshots installed from a leader"),
          serverMetric("numResourceLimitHits", "limit_hits", "Entries rejected by resource limits"),
          electionMetric("electionCount", "elections", "Elections started by this node"),
          electionMetric("timeoutCount", "election_timeouts", "Election timeouts on this node"),
          electionMetric("electionTime", "election_seconds", "Duration of this node's elections"));

  private final Map<String, String> shards = new HashMap<>();

  /**
   * @param shards the shard's name, by the library's name for this node's part in it
   */
  public RaftMetricsReader(Map<String, String> shards) {
    this.shards.putAll(shards);
  }

  private static Mapping logMetric(String metric, String name, String meaning) {
    return new Mapping("log_worker", metric, name, meaning);
  }

  private static Mapping serverMetric(String metric, String name, String meaning) {
    return new Mapping("server", metric, name, meaning);
  }

  private static Mapping electionMetric(String metric, String name, String meaning) {
    return new Mapping("leader_election", metric, name, meaning);
  }

  /** The current values, without the metrics that Ratis has not created yet. */
  public List<RaftMetric> read() {
    List<RaftMetric> meters = new ArrayList<>();
    // The library keeps one set for the whole process: others' nodes are in it too.
    for (RatisMetricRegistry registry : MetricRegistries.global().getMetricRegistries()) {
      MetricRegistryInfo info = registry.getMetricRegistryInfo();
      String shard = shards.get(info.getPrefix());
      if (shard != null && registry instanceof RatisMetricRegistryImpl known) {
        for (Mapping mapping : MAPPINGS) {
          RaftMetric raftMetric =
              mapping.component().equals(info.getMetricsComponentName())
                  ? read(shard, mapping, known.get(mapping.metric()))
                  : null;
          if (raftMetric != null) {
            meters.add(raftMetric);
          }
        }
      }
    }
    return meters;
  }

  private static @Nullable RaftMetric read(String shard, Mapping mapping, @Nullable Metric metric) {
    return switch (metric) {
      case Timer timer -> {
        Snapshot snapshot = timer.getSnapshot();
        yield new RaftMetric.Timing(
            shard,
            mapping.name(),
            mapping.meaning(),
            timer.getCount(),
            snapshot.getMedian() / NANOS,
            snapshot.get99thPercentile() / NANOS);
      }
      case Counter counter ->
          new RaftMetric.Tally(
              shard, mapping.name(), mapping.meaning(), Math.max(0, counter.getCount()));
      case Gauge<?> gauge when gauge.getValue() instanceof Number value ->
          new RaftMetric.Level(shard, mapping.name(), mapping.meaning(), value.doubleValue());
      case null, default -> null;
    };
  }
}
