package io.seatkeeper.replication.backup;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.personaldata.PersonalDataBootstrap;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The continuous backup of one cluster, after its files have been read and verified.
 *
 * @param activationTimes when each added shard began to accept events; it was empty until then
 */
record VerifiedBackup(
    ClusterBackupFolder cluster,
    Map<String, ClusterLogBackup> logs,
    Map<String, Long> activationTimes) {
  static VerifiedBackup of(ClusterBackupFolder cluster) throws IOException, InterruptedException {
    ClusterLogBackup main = new ClusterLogBackup(cluster, DataDirectory.MAIN);
    BackedUpLog latest = main.copyToEndSince(Long.MAX_VALUE);
    ShardView catalogue = latest == null ? null : latest.lastReadableState();
    Map<String, Long> activations =
        catalogue == null ? Map.of() : AddedShards.readFrom(catalogue).activated();
    boolean hadPersonalData = catalogue != null && PersonalDataBootstrap.isRecordedIn(catalogue);
    Map<String, ClusterLogBackup> logs = new TreeMap<>();
    for (String name : NodeIdentity.founder(cluster.shards()).logs(activations::containsKey)) {
      ClusterLogBackup log =
          name.equals(DataDirectory.MAIN) ? main : new ClusterLogBackup(cluster, name);
      if (log.isEmpty()
          && (name.equals(NodeIdentity.PEOPLE) ? hadPersonalData : activations.containsKey(name))) {
        log.reportMissing();
      }
      logs.put(name, log);
    }
    return new VerifiedBackup(cluster, logs, activations);
  }

  ClusterLogBackup log(String name) {
    return Objects.requireNonNull(logs.get(name));
  }

  /** The sales logs that the cluster had at a time. */
  List<String> salesLogs(long wallMillis) {
    return NodeIdentity.founder(cluster.shards())
        .salesLogs(
            log -> activationTimes.containsKey(log) && activationTimes.get(log) <= wallMillis);
  }

  /**
   * The time up to which all sales logs can be restored. An idle personal data log has no later
   * entries.
   */
  long restorableUntil() {
    return salesLogs(Long.MAX_VALUE).stream().mapToLong(this::endMillisOf).min().orElseThrow();
  }

  private long endMillisOf(String log) {
    return Math.max(log(log).restorableUntil(), activationTimes.getOrDefault(log, 0L) - 1);
  }

  boolean isCutShortBefore(long wallMillis) {
    return logs.keySet().stream()
        .anyMatch(log -> log(log).isCutShort() && endMillisOf(log) < wallMillis);
  }

  /** The files that restore each log to a point in time; none if a log does not reach it. */
  Map<String, BackedUpLog> copiesAt(long wallMillis) throws IOException, InterruptedException {
    Map<String, BackedUpLog> copies = new TreeMap<>();
    for (String log : salesLogs(wallMillis)) {
      BackedUpLog copy = log(log).copyCovering(wallMillis);
      // The others may be empty for long after the cluster was founded.
      if (copy == null || (log.equals(DataDirectory.MAIN) && copy.firstWallMillis() > wallMillis)) {
        return Map.of();
      }
      copies.put(log, copy);
    }
    BackedUpLog people = log(NodeIdentity.PEOPLE).copyToEndSince(Long.MAX_VALUE);
    if (people != null) {
      copies.put(NodeIdentity.PEOPLE, people);
    }
    return copies;
  }

  /** Its condition, with the losses that only a certain restore point has. */
  BackupCondition condition(List<String> moreLosses) {
    Map<String, Long> reach = new TreeMap<>();
    List<String> damage = new ArrayList<>();
    List<String> losses = new ArrayList<>(moreLosses);
    logs.forEach((name, log) -> {
      reach.put(name, log.lastEntryMillis());
      damage.addAll(log.damage());
      if (log.isCutShort()) {
        losses.add(
            "The log %s is damaged, and no node's backup has its later entries.".formatted(name));
      }
    });
    return new BackupCondition(reach, damage, losses);
  }
}
