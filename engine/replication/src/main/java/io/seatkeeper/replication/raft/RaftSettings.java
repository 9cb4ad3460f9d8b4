package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.ClusterConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The Raft library's settings. */
public final class RaftSettings {
  /** The size at which a segment is closed; only closed ones can be deleted. */
  public static final long SEGMENT_BYTES = 8L * 1024 * 1024;

  static final SizeInBytes SEGMENT = SizeInBytes.valueOf(SEGMENT_BYTES);

  /** The maximum heartbeat interval, whatever the election timeout. */
  static final long HEARTBEAT_MILLIS = 250;

  /** A member that has not responded for this long has missed several heartbeats. */
  public static final long UNRESPONSIVE_MILLIS = 4 * HEARTBEAT_MILLIS;

  private static final TimeDuration NEVER = TimeDuration.valueOf(3650, TimeUnit.DAYS);

  private RaftSettings() {}

  static RaftProperties ofLoneNode(Path directory) {
    RaftProperties properties = commonProperties(directory);
    properties.set(RaftConfigKeys.Rpc.TYPE_KEY, NoPeersRpc.class.getName());
    configureLoneElection(properties);
    return properties;
  }

  static RaftProperties ofMember(Path directory, ClusterConfig cluster) {
    RaftProperties properties = commonProperties(directory);
    configureElection(properties, cluster.electionTimeoutMillis());
    configureFirstElection(properties, cluster.firstElectionMillis());
    // AppendSequencer keeps them in order.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // Snapshots come with audit logs: the state machine fetches both by itself.
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    return properties;
  }

  private static RaftProperties commonProperties(Path directory) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    configureLog(properties);
    configureSnapshots(properties);
    return properties;
  }

  private static void configureLog(RaftProperties properties) {
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT);
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    // A metadata entry would follow every commit; a leader commits its log anew when it begins.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
  }

  /** The state machine is asked after every entry and decides by itself. */
  private static void configureSnapshots(RaftProperties properties) {
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 1);
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
  }

  /** Nobody else can lead: there is nothing to wait for, and no pause makes anything unsafe. */
  private static void configureLoneElection(RaftProperties properties) {
    TimeDuration soon = TimeDuration.valueOf(5, TimeUnit.MILLISECONDS);
    TimeDuration maxTimeout = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, soon);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, maxTimeout);
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, false);
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, NEVER);
    RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
  }

  private static void configureFirstElection(RaftProperties properties, long timeoutMillis) {
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
        properties, TimeDuration.valueOf(timeoutMillis, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, TimeDuration.valueOf(timeoutMillis * 3 / 2, TimeUnit.MILLISECONDS));
  }

  /** Ratis randomises the timeout, between 1 and 1.5 times the configured one. */
  private static void configureElection(RaftProperties properties, long timeoutMillis) {
    TimeDuration maxTimeout = TimeDuration.valueOf(timeoutMillis * 3 / 2, TimeUnit.MILLISECONDS);
    RaftServerConfigKeys.Rpc.setTimeoutMin(
        properties, TimeDuration.valueOf(timeoutMillis, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, maxTimeout);
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    // Long enough for the next leader to be heard. By default who has led does not stand for ten
    // seconds, and nobody leads when the next one is lost meanwhile and the third has less.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, maxTimeout);
    // A paused process goes on as a follower; it must not close its log because it slept.
    RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
    RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(3, TimeUnit.SECONDS));
  }
}
