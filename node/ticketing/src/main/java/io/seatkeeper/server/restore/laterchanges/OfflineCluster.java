package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.backup.BackupContents;
import io.seatkeeper.replication.backup.RestoredLogs;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.restore.records.LaterSale;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The logs of a restored cluster while the restore changes them, and what it has to report. */
public final class OfflineCluster {
  private final RestoredLogs logs;
  public final BackupContents contents;
  public final Set<String> notices = new LinkedHashSet<>();

  /** What the restore cannot keep. It fails unless the operator has accepted that. */
  public final Set<String> losses = new LinkedHashSet<>();

  public OfflineCluster(RestoredLogs logs) {
    this.logs = logs;
    this.contents = logs.contents();
  }

  public ShardView catalogue() {
    return contents.catalogue();
  }

  ShardView shard(String log) {
    return Objects.requireNonNull(contents.logs().get(log));
  }

  public List<PersonalDataRecord> personalData() {
    PersonalDataView people = logs.personalData();
    return people == null ? List.of() : people.all();
  }

  /** Applies a command that may be rejected. */
  public Outcome tryApply(String log, Command command) throws IOException {
    return logs.apply(log, Request.unkeyed(command).withCaller(LaterSale.BY_RESTORE));
  }

  /**
   * Applies a command that the restore depends on.
   *
   * @throws IOException if it is rejected
   */
  public void apply(String log, Command command) throws IOException {
    if (tryApply(log, command) instanceof Rejected rejection) {
      throw new IOException(
          command.getClass().getSimpleName() + " was refused: " + Problem.of(rejection).detail());
    }
  }

  /** Stores or removes a document. A rejection by a full catalogue is a loss. */
  public void storeDocument(DocumentCommand command) throws IOException {
    if (tryApply(DataDirectory.MAIN, command) instanceof Rejected rejection) {
      losses.add(
          "The document %s could not be stored: %s"
              .formatted(command.name(), Problem.of(rejection).detail()));
    }
  }

  /** Stores a document of the abandoned history under a name, unless it is there already. */
  public void copyDocument(StoredDocument document, String name) throws IOException {
    StoredDocument current = catalogue().document(document.workspace(), name);
    if (current == null || !current.bytes().equals(document.bytes())) {
      storeDocument(
          new StoreDocument(
              document.workspace(), name, DocumentCommand.ANY_REVISION, document.bytes()));
    }
  }
}
