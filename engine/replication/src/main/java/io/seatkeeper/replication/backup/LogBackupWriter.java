package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.archive.ArchiveFolder;
import io.seatkeeper.replication.audit.AuditVerifier;
import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.backup.LogBackupFolder.State;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.backupfile.SignatureFile;
import io.seatkeeper.replication.backupfile.SignatureFile.Range;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.snapshot.SnapshotFile;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Backs up one of this node's logs up to the last applied entry; applied entries are or will be
 * acknowledged. Used by one thread.
 */
final class LogBackupWriter {
  /** Ends the name of a file that is being written. */
  static final String UNFINISHED = ".unfinished";

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final long FILE_BYTES = 64L * 1024 * 1024;

  /** The bytes copied between pauses, because sales may need the same disk. */
  private static final long PIECE_BYTES = 4L * 1024 * 1024;

  private static final long PAUSE_MILLIS = 20;

  private final Replica replica;
  private final RaftGroupDirectory source;
  private final LogBackupFolder folder;
  private final long incarnation;
  private final long keepMillis;
  private final BackupEncryption encryption;
  private final BackupKeys keys;
  private final TimeSource time;
  private BackupSegment.@Nullable Writer writer;
  private volatile long copied = -1;
  private long durable = Long.MAX_VALUE;
  private long stateIndex = -1;
  private long stateWallMillis;
  private volatile long copiedWallMillis;

  /** Thrown when a backup has other entries than its log at the same indexes. */
  static final class HistoryMismatchException extends IOException {
    private static final long serialVersionUID = 1L;

    private HistoryMismatchException(String message) {
      super(message);
    }
  }

  LogBackupWriter(
      Replica replica,
      LogBackupFolder folder,
      long incarnation,
      BackupSettings settings,
      BackupKeys keys,
      TimeSource time) {
    this.replica = replica;
    this.source = replica.directory();
    this.folder = folder;
    this.incarnation = incarnation;
    this.keepMillis = settings.keepMillis();
    this.encryption = settings.encryption();
    this.keys = keys;
    this.time = time;
  }

  /** The log's wall time up to which everything is copied; 0 for nothing. */
  long copiedWallMillis() {
    return copiedWallMillis;
  }

  /**
   * The index after which the log must be retained: the last copied entry identifies the history.
   */
  long neededIndex() {
    return copied - 1;
  }

  /**
   * Copies the new entries, and a snapshot if one is due.
   *
   * @throws HistoryMismatchException when the folder holds another history
   */
  void catchUp() throws IOException, InterruptedException {
    BackupSegment.Writer openWriter = writer;
    if (openWriter == null || !openWriter.isFileUnchanged()) {
      rescanFolder();
    }
    long knownState = stateIndex;
    try {
      copyEntries();
      if (isStateDue()) {
        copyState();
        copyEntries();
      }
      if (stateIndex != knownState) {
        purgeExpired();
      }
    } catch (IOException | RuntimeException e) {
      closeSegment();
      throw e;
    }
  }

  /**
   * Rescans the folder, which an earlier process may have written or another disk replaced. Entries
   * that this process failed to sync do not count, even if they are readable.
   */
  private void rescanFolder() throws IOException {
    closeSegment();
    folder.create(folder.path());
    List<State> states = folder.states();
    stateIndex = states.isEmpty() ? -1 : states.getLast().after().index();
    long lastIndex = stateIndex;
    stateWallMillis = states.isEmpty() ? 0 : states.getLast().wallMillis();
    Entry last = null;
    for (Path file : folder.entryFiles().descendingMap().values()) {
      last = last == null ? lastEntryOf(file) : last;
    }
    if (last != null) {
      requireSameHistory(last);
      lastIndex = Math.max(lastIndex, last.position().index());
      copiedWallMillis = Math.max(copiedWallMillis, last.wallMillis());
    }
    copied = Math.min(lastIndex, durable);
  }

  /** A restore rejects a batch that a crash has cut short, so none of its entries counts. */
  private @Nullable Entry lastEntryOf(Path file) throws IOException {
    long signedLength =
        keys.isEmpty()
            ? Long.MAX_VALUE
            : folder.signaturesOf(file).verify(keys, file).intactLength();
    try (BackupSegmentReader reader = new BackupSegmentReader(file, incarnation, signedLength)) {
      return reader.lastIntactEntry();
    }
  }

  /**
   * A rolled-back node writes different entries at the same indexes. They must not be appended to
   * the existing backup.
   */
  private void requireSameHistory(Entry last) throws IOException {
    RaftLog log = replica.member().division().getRaftLog();
    // Personal data is purged without regard to the backup. A new folder would leave the erased
    // data in this one, whereas the next snapshot replaces it.
    if (!replica.isSalesLog() && last.position().index() < log.getStartIndex()) {
      return;
    }
    LogEntryProto ownEntry = log.get(last.position().index());
    if (ownEntry == null
        || ownEntry.getTerm() != last.position().term()
        || !Arrays.equals(
            plaintext(new Entry(last.position(), commandBytes(ownEntry))), last.bytes())) {
      throw new HistoryMismatchException(
          folder.path() + " ends with an entry that is not in the log");
    }
  }

  /** The part of an entry that is stored unencrypted. */
  private byte[] plaintext(Entry entry) {
    return encryption.isEnabled() ? entry.timestampBytes() : entry.bytes();
  }

  private static byte[] commandBytes(LogEntryProto entry) {
    return entry.getStateMachineLogEntry().getLogData().toByteArray();
  }

  private void copyEntries() throws IOException, InterruptedException {
    RaftLog log = replica.member().division().getRaftLog();
    long appliedIndex = replica.appliedState().index();
    if (copied < appliedIndex
        && (copied < 0 ? newestSnapshot() != null : log.get(copied + 1) == null)) {
      copyState();
    }
    BackupSegment.Writer to = segmentWriter();
    long bytes = 0;
    long wallMillis = copiedWallMillis;
    for (long index = copied + 1; index <= appliedIndex; index++) {
      LogEntryProto entry = log.get(index);
      if (entry == null) {
        // It was cleared away just now: the next round begins with a snapshot.
        break;
      }
      Entry copy = new Entry(new SnapshotId(entry.getTerm(), index), commandBytes(entry));
      to.add(copy);
      wallMillis = Math.max(wallMillis, copy.wallMillis());
      bytes += copy.bytes().length;
      if (bytes >= PIECE_BYTES || index == appliedIndex) {
        to.force();
        copied = index;
        durable = index;
        copiedWallMillis = wallMillis;
        bytes = 0;
        if (index < appliedIndex) {
          time.sleep(Duration.ofMillis(PAUSE_MILLIS));
        }
      }
    }
  }

  private BackupSegment.Writer segmentWriter() throws IOException {
    BackupSegment.Writer openWriter = writer;
    if (openWriter != null && openWriter.size() < FILE_BYTES) {
      return openWriter;
    }
    closeSegment();
    Path file = folder.entryFile(copied + 1);
    openWriter =
        new BackupSegment.Writer(
            file,
            incarnation,
            encryption,
            (offset, bytes) ->
                sign(
                    file,
                    new Range(offset, offset + bytes.length),
                    BackupKeys.newDigest().digest(bytes)));
    writer = openWriter;
    Files.deleteIfExists(folder.signaturesOf(file).path());
    openWriter.force();
    DurableFiles.syncDirectory(folder.path());
    return openWriter;
  }

  /** Signs bytes that are about to appear in a file. */
  private void sign(Path file, Range range, byte[] digest) throws IOException {
    if (!keys.isEmpty()) {
      SignatureFile signatures = folder.signaturesOf(file);
      folder.create(Objects.requireNonNull(signatures.path().getParent()));
      signatures.append(keys, range, digest);
    }
  }

  private void closeSegment() throws IOException {
    BackupSegment.Writer openWriter = writer;
    writer = null;
    if (openWriter != null) {
      openWriter.close();
    }
  }

  /** Personal data must leave the backup as soon as it has left the node. */
  private boolean isStateDue() throws IOException {
    boolean old = time.millis() - stateWallMillis >= DAY_MILLIS;
    if (!old && replica.isSalesLog()) {
      return false;
    }
    SnapshotId newest = newestSnapshot();
    return newest != null && newest.index() > stateIndex;
  }

  private @Nullable SnapshotId newestSnapshot() throws IOException {
    List<SnapshotId> snapshots = SnapshotStore.listIn(source.snapshots());
    return snapshots.isEmpty() ? null : snapshots.getLast();
  }

  /** Copies the newest snapshot with its audit logs. */
  private void copyState() throws IOException {
    SnapshotId newest = newestSnapshot();
    if (newest == null) {
      throw new IOException("there is no snapshot of " + replica.group());
    }
    Path file = source.snapshots().resolve(newest.fileName());
    long wallMillis = Files.getLastModifiedTime(file).toMillis();
    Path target = folder.stateFile(newest, wallMillis);
    if (!Files.exists(target)) {
      copyAuditLogs();
      Path tempFile = folder.path().resolve("state" + UNFINISHED);
      byte[] digest = encryption.copy(file, tempFile);
      SnapshotFile.verify(encryption.isEnabled() ? file : tempFile);
      sign(target, new Range(0, Files.size(tempFile)), digest);
      DurableFiles.rename(tempFile, target);
    }
    stateIndex = newest.index();
    stateWallMillis = wallMillis;
    // Where personal data has to go, the entries after the state get a file of theirs: the others
    // can be deleted then.
    boolean anew = !replica.isSalesLog() && !folder.entryFiles().containsKey(newest.index() + 1);
    if (newest.index() > copied || anew) {
      closeSegment();
      copied = newest.index();
      durable = copied;
    }
  }

  /** Audit logs only grow, so a file whose copy has the same length is skipped. */
  private void copyAuditLogs() throws IOException {
    replica.shard().archives().postponeDeletions();
    Path auditRoot = source.audit();
    if (!Files.isDirectory(auditRoot)) {
      return;
    }
    List<Path> files;
    try (Stream<Path> paths = Files.walk(auditRoot)) {
      files = paths.filter(Files::isRegularFile).toList();
    }
    Path tempFolder = folder.path().resolve("trail" + UNFINISHED);
    ArchiveFolder archives = new ArchiveFolder(auditRoot);
    LongUnaryOperator sizes = encryption.encryptedSizeFunction();
    for (Path file : files) {
      Path target = folder.auditFolder().resolve(auditRoot.relativize(file).toString());
      // A damaged archive must not replace its good copy, nor keep the repaired file out.
      boolean due =
          archives.contains(file)
              ? !Files.exists(target) && ArchiveFolder.isIntact(file)
              : target.toFile().length() != sizes.applyAsLong(Files.size(file));
      if (due) {
        folder.create(Objects.requireNonNull(target.getParent()));
        byte[] digest = encryption.copy(file, tempFolder);
        sign(target, new Range(0, Files.size(tempFolder)), digest);
        Files.move(
            tempFolder,
            target,
            StandardCopyOption.ATOMIC_MOVE,
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
    if (Files.isDirectory(folder.auditFolder())) {
      DurableFiles.syncDirectories(folder.auditFolder());
      folder.writeInventory(AuditVerifier.deletedEventFiles(auditRoot, files));
    }
  }

  /**
   * Deletes the files that no point in the retention period needs. Only the newest state of
   * personal data is kept, so that erased data cannot be restored.
   */
  private void purgeExpired() throws IOException {
    long begin = time.millis() - keepMillis;
    State oldest = null;
    for (State state : folder.states()) {
      if (oldest == null || !replica.isSalesLog() || state.wallMillis() <= begin) {
        oldest = state;
      }
    }
    if (oldest == null || (replica.isSalesLog() && oldest.wallMillis() > begin)) {
      return;
    }
    for (State state : folder.states()) {
      if (state.after().index() < oldest.after().index()) {
        folder.delete(state.file());
      }
    }
    Map.Entry<Long, Path> firstNeeded = folder.entryFiles().floorEntry(oldest.after().index() + 1);
    if (firstNeeded != null) {
      for (Path file : folder.entryFiles().headMap(firstNeeded.getKey()).values()) {
        folder.delete(file);
      }
    }
    DurableFiles.syncDirectory(folder.path());
  }

  /** Leaves the files as they are. */
  void close() throws IOException {
    closeSegment();
  }
}
