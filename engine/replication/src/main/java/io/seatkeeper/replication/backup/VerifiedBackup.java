package io.seatkeeper.replication.backup;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.personaldata.PersonalDataBootstrap;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The continuous backup of one cluster, after its files have been read and verified. */
record VerifiedBackup(ClusterBackupFolder cluster, Map<String, ClusterLogBackup> logs) {
  static VerifiedBackup of(ClusterBackupFolder cluster) throws IOException, InterruptedException {
    Map<String, ClusterLogBackup> logs = new TreeMap<>();
    for (String log : NodeIdentity.founder(cluster.shards()).logs()) {
      logs.put(log, new ClusterLogBackup(cluster, log));
    }
    VerifiedBackup backup = new VerifiedBackup(cluster, logs);
    if (backup.log(NodeIdentity.PEOPLE).isEmpty() && backup.hadPersonalData()) {
      backup.log(NodeIdentity.PEOPLE).reportMissing();
    }
    return backup;
  }

  private boolean hadPersonalData() throws IOException, InterruptedException {
    BackedUpLog catalogue = log(DataDirectory.MAIN).since(Long.MAX_VALUE);
    return catalogue != null
        && PersonalDataBootstrap.isRecordedIn(
            (ShardView) catalogue.stateAt(SeatEngineStateMachine.FACTORY, Long.MAX_VALUE, _ -> {}));
  }

  ClusterLogBackup log(String name) {
    return Objects.requireNonNull(logs.get(name));
  }

  List<String> salesLogs() {
    return NodeIdentity.founder(cluster.shards()).groups();
  }

  /** Up to when all sales logs can be restored. An idle personal data log has no later entries. */
  long reach() {
    return salesLogs().stream().mapToLong(log -> log(log).reach()).min().orElseThrow();
  }

  boolean isCutShortBefore(long wallMillis) {
    return logs.values().stream().anyMatch(log -> log.isCutShort() && log.reach() < wallMillis);
  }

  /** The files that restore each log to a point in time; none if a log does not reach it. */
  Map<String, BackedUpLog> copiesAt(long wallMillis) throws IOException, InterruptedException {
    Map<String, BackedUpLog> copies = new TreeMap<>();
    for (String log : salesLogs()) {
      BackedUpLog copy = log(log).at(wallMillis);
      // The others may be empty for long after the cluster was founded.
      if (copy == null || (log.equals(DataDirectory.MAIN) && copy.firstWallMillis() > wallMillis)) {
        return Map.of();
      }
      copies.put(log, copy);
    }
    BackedUpLog people = log(NodeIdentity.PEOPLE).since(Long.MAX_VALUE);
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
    logs.forEach(
        (name, log) -> {
          reach.put(name, log.lastEntryMillis());
          damage.addAll(log.damage());
          if (log.isCutShort()) {
            losses.add(
                "The log %s is damaged, and no node's backup has its later entries."
                    .formatted(name));
          }
        });
    return new BackupCondition(reach, damage, losses);
  }
}
