package io.seatkeeper.replication.backup;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.personaldata.PersonalDataState;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A backup that {@code admin backup} has made. It has nothing after its restore point. */
public record FullBackup(Path directory) implements BackupSource {
  @Override
  public NodeIdentity restore(Path dataDirectory, DataDirectory.Populator finish)
      throws IOException {
    return ClusterBackup.restore(directory, dataDirectory, finish);
  }

  /** A full backup has no second copy, so any damage is thrown. */
  @Override
  public BackupCondition condition() throws IOException {
    BackupManifest manifest = BackupManifest.readAndVerify(directory);
    Map<String, Long> reach = new TreeMap<>();
    for (String log : manifest.snapshots().keySet()) {
      reach.put(log, read(manifest, log, RestoredLogs.stateFactoryOf(log)).wallMillis());
    }
    return new BackupCondition(reach, List.of(), List.of());
  }

  @Override
  public BackupContents contentsAtRestorePoint() throws IOException {
    BackupManifest manifest = BackupManifest.readAndVerify(directory);
    Map<String, ShardView> logs = new TreeMap<>();
    for (String log : manifest.snapshots().keySet()) {
      if (!log.equals(NodeIdentity.PEOPLE)) {
        logs.put(log, (ShardView) read(manifest, log, SeatEngineStateMachine.FACTORY));
      }
    }
    return BackupContents.of(logs);
  }

  @Override
  public @Nullable BackupContents contentsAtEnd() {
    return null;
  }

  @Override
  public @Nullable PersonalDataView personalData() throws IOException {
    BackupManifest manifest = BackupManifest.readAndVerify(directory);
    return manifest.snapshots().containsKey(NodeIdentity.PEOPLE)
        ? (PersonalDataView) read(manifest, NodeIdentity.PEOPLE, PersonalDataState.FACTORY)
        : null;
  }

  private StateMachineProgressView read(
      BackupManifest manifest, String log, ReplicatedState.Factory states) throws IOException {
    try (OfflineState state =
        OfflineState.load(
            ClusterBackup.snapshotFile(directory, log),
            Objects.requireNonNull(manifest.snapshots().get(log)),
            manifest.incarnation(),
            states,
            ClusterBackup.auditFolder(directory, log),
            false)) {
      return state.readState(view -> view);
    }
  }
}
