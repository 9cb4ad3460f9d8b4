package io.seatkeeper.replication.backup;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.archive.ArchiveLoader;
import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.personaldata.PersonalDataState;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The logs in a restored data directory, before its node first starts. Commands are applied at each
 * log's own time, so nothing expires meanwhile.
 */
public final class RestoredLogs implements AutoCloseable {
  private final DataDirectory directory;
  private final Map<String, OfflineState> states = new TreeMap<>();

  private RestoredLogs(DataDirectory directory) {
    this.directory = directory;
  }

  /** Reads each log's snapshot, which checks its state hash and its audit logs. */
  public static RestoredLogs open(DataDirectory directory) throws IOException {
    RestoredLogs logs = new RestoredLogs(directory);
    try {
      for (String log : directory.logs()) {
        RaftGroupDirectory files = directory.group(log);
        // A backup may predate personal data, and a surviving disk may lack a shard.
        if (!log.equals(DataDirectory.MAIN) && DurableFiles.isMissingOrEmpty(files.snapshots())) {
          continue;
        }
        SnapshotId snapshot = SnapshotStore.listIn(files.snapshots()).getLast();
        logs.states.put(
            log,
            OfflineState.load(
                files.snapshots().resolve(snapshot.fileName()),
                snapshot,
                directory.identity().incarnation(),
                stateFactoryOf(log),
                files.audit(),
                true));
      }
      return logs;
    } catch (IOException | RuntimeException e) {
      logs.close();
      throw e;
    }
  }

  static ReplicatedState.Factory stateFactoryOf(String log) {
    return log.equals(NodeIdentity.PEOPLE)
        ? PersonalDataState.FACTORY
        : SeatEngineStateMachine.FACTORY;
  }

  private Map<String, OfflineState> salesStates() {
    Map<String, OfflineState> sales = new TreeMap<>(states);
    sales.remove(NodeIdentity.PEOPLE);
    return sales;
  }

  /** The personal data; null if the backup has none. */
  public @Nullable PersonalDataView personalData() {
    OfflineState state = states.get(NodeIdentity.PEOPLE);
    return state == null ? null : (PersonalDataView) state.readState(view -> view);
  }

  /** Views that follow each command. */
  public BackupContents contents() {
    Map<String, ShardView> logs = new TreeMap<>();
    salesStates().forEach((log, state) -> logs.put(log, state.read(view -> view)));
    return BackupContents.of(logs);
  }

  /** Applies one request as an entry of its own, after loading the archives that it needs. */
  public Outcome apply(String log, Request request) throws IOException {
    OfflineState state = Objects.requireNonNull(states.get(log));
    Outcome outcome = apply(state, request);
    String archive = ArchiveLoader.archiveNeededBy(outcome);
    if (archive == null) {
      return outcome;
    }
    for (UnarchiveChunk chunk : state.unarchiveCommands(archive)) {
      if (apply(state, Request.unkeyed(chunk)) instanceof Outcome.Rejected rejection) {
        return rejection;
      }
    }
    return apply(log, request);
  }

  private static Outcome apply(OfflineState state, Request request) throws IOException {
    byte[] entry =
        state.readState(view ->
            EntryFormat.write(
                view.logMillis(), view.wallMillis(), List.of(CommandCodec.encode(request))));
    SnapshotId next = new SnapshotId(0, state.lastApplied().index() + 1);
    return Objects.requireNonNull(state.apply(next, entry)).results().getFirst().outcome();
  }

  /** Checks all invariants of every log, and throws if one does not hold. */
  public void verify() {
    salesStates().values().forEach(OfflineState::verify);
  }

  /** The names of the archives whose files the backup lacks, or has damaged. */
  public List<String> damagedArchives() {
    return salesStates().values().stream()
        .flatMap(state -> state.damagedArchives().stream())
        .toList();
  }

  /** Replaces the snapshots that were opened. */
  public void save() throws IOException, InterruptedException {
    for (Map.Entry<String, OfflineState> log : states.entrySet()) {
      Path snapshots = directory.group(log.getKey()).snapshots();
      DurableFiles.deleteTree(snapshots);
      log.getValue()
          .writeTo(
              SnapshotStore.open(snapshots),
              directory.identity().incarnation(),
              stateFactoryOf(log.getKey()));
    }
  }

  @Override
  public void close() {
    states.values().forEach(OfflineState::close);
  }
}
