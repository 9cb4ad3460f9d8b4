package io.seatkeeper.replication.backup;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.backup.BackupCopier.UnsignedException;
import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A forger who can write to a continuous backup, and wants a workspace with keys of their own. */
final class BackupSignatureTest {
  private static final Map<String, byte[]> OLD = Map.of("a", new byte[] {1});
  private static final Map<String, byte[]> NEW = Map.of("b", new byte[] {2});
  private static final Map<String, byte[]> BOTH = Map.of("a", new byte[] {1}, "b", new byte[] {2});

  @TempDir private Path root;
  private Path folder;
  private BackupCopier.Report report = new BackupCopier.Report(List.of(), List.of(), Set.of());

  @BeforeEach
  void createFolder() throws IOException {
    folder = Files.createDirectory(root.resolve("backup"));
  }

  @Test
  void shouldRestoreAValidlySignedBackup() throws Exception {
    backUp(OLD, "first");
    backUp(OLD, "second");

    assertThat(restore(OLD, false)).containsExactlyInAnyOrder("first", "second");
    assertThat(report).isEqualTo(new BackupCopier.Report(List.of(), List.of(), Set.of()));
    assertThat(cluster().nodeFolders()).hasSize(1);
  }

  @Test
  void shouldRejectAnAppendedEntryThatPassesEveryChecksum() throws Exception {
    backUp(OLD, "first");
    Path file = newestSegment();
    byte[] forged = forgedSegment();
    Files.write(file, Arrays.copyOfRange(forged, BackupSegment.HEAD_BYTES, forged.length), APPEND);

    assertThat(restore(Map.of(), false)).as("unchecked").contains("forger");
    assertThatThrownBy(() -> restore(OLD, false)).isInstanceOf(DamagedBackupException.class);
    assertThat(report.rejected()).containsExactly(file + " has an end that is not signed.");
    assertThat(restore(OLD, true)).containsExactly("first");
  }

  @Test
  void shouldRejectAnAddedFile() throws Exception {
    backUp(OLD, "first");
    Path file = log().entryFile(lastEntry().position().index() + 1);
    Files.write(file, forgedSegment());

    assertThat(restore(Map.of(), false)).as("unchecked").contains("forger");
    assertThatThrownBy(() -> restore(OLD, false)).isInstanceOf(DamagedBackupException.class);
    assertThat(report.rejected()).containsExactly(file + " is not signed.");
    assertThat(restore(OLD, true)).containsExactly("first");
  }

  @Test
  void shouldRejectAFileThatWasMovedWithItsSignatures() throws Exception {
    backUp(OLD, "first");
    Path moved = log().entryFile(1_000);
    Files.copy(log().signaturesOf(newestSegment()).path(), log().signaturesOf(moved).path());
    Files.copy(newestSegment(), moved);

    assertThatThrownBy(() -> restore(OLD, false)).isInstanceOf(DamagedBackupException.class);
    assertThat(report.rejected()).containsExactly(moved + " does not match its signature.");
  }

  @Test
  void shouldRejectABackupWhoseSignaturesWereStripped() throws Exception {
    backUp(OLD, "first");
    for (Path log : DurableFiles.list(cluster().nodeFolders().getFirst())) {
      DurableFiles.deleteTree(log.resolve("signatures"));
    }

    assertThatThrownBy(() -> restore(OLD, true))
        .isInstanceOf(UnsignedException.class)
        .hasMessageContaining("is not signed");
  }

  @Test
  void shouldRejectABackupOfAnUnknownKey() throws Exception {
    backUp(NEW, "forger");

    assertThatThrownBy(() -> restore(OLD, true))
        .isInstanceOf(UnsignedException.class)
        .hasMessageContaining("is signed by an unknown sealing key");
  }

  @Test
  void shouldRejectAnUnsignedFolderThatClaimsToContinueTheBackup() throws Exception {
    backUp(OLD, "first");
    backUp(Map.of(), "forger");

    assertThatThrownBy(() -> restore(OLD, false))
        .isInstanceOf(UnsignedException.class)
        .hasMessageContaining("The signed part of the backup ends earlier");
    assertThat(restore(OLD, true)).containsExactly("first");
  }

  @Test
  void shouldSignEverythingOnceARunningNodeGetsItsFirstKey() throws Exception {
    backUp(Map.of(), "first");
    AtomicReference<BackupKeys> keys = new AtomicReference<>(BackupKeys.NONE);
    try (Node node = openNode();
        ContinuousBackup backup = startBackup(node, keys::get)) {
      Until.holds("it runs without a key", () -> backup.copiedWallMillis() > 0);
      keys.set(BackupKeys.derivedFrom(OLD));
      node.shard().submit(Request.unkeyed(workspace("second"))).join();
    }

    assertThat(restore(OLD, false)).containsExactlyInAnyOrder("first", "second");
    assertThat(report.rejected()).isEmpty();
    assertThat(report.omitted()).singleElement().asString().contains("is not signed");
  }

  @Test
  void shouldRestoreEverythingWithEitherKeyAfterOneWasAdded() throws Exception {
    backUp(OLD, "first");
    backUp(BOTH, "second");

    for (Map<String, byte[]> keys : List.of(OLD, NEW, BOTH)) {
      assertThat(restore(keys, false)).containsExactlyInAnyOrder("first", "second");
    }
    assertThat(report.unusedKeys()).containsExactly("b");
  }

  @Test
  void shouldWriteABatchAgainThatACrashHasCutShort() throws Exception {
    backUp(OLD, "first");
    // A new folder gets the whole log as one batch.
    DurableFiles.deleteTree(cluster().path());
    try (Node node = openNode()) {
      node.shard().submit(Request.unkeyed(workspace("second"))).join();
      node.shard().submit(Request.unkeyed(workspace("third"))).join();
      startBackup(node, () -> BackupKeys.derivedFrom(OLD)).close();
    }
    Path file = newestSegment();
    String batch = Files.readAllLines(log().signaturesOf(file).path()).get(2);
    int end = Integer.parseInt(batch.split(" ", -1)[1]);
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), end - 1));

    backUp(OLD, "fourth");

    assertThat(restore(OLD, false)).containsExactlyInAnyOrder("first", "second", "third", "fourth");
    assertThat(report.rejected()).isEmpty();
  }

  @Test
  void shouldAcceptABatchThatAPowerCutHasZeroedOnlyOnceItIsWrittenAgain() throws Exception {
    try (Node node = openNode();
        ContinuousBackup backup = startBackup(node, () -> BackupKeys.derivedFrom(OLD))) {
      node.shard().submit(Request.unkeyed(workspace("first"))).join();
      Until.holds("the first batch is written", () -> backup.copiedWallMillis() > 0);
      node.shard().submit(Request.unkeyed(workspace("second"))).join();
    }
    Path file = newestSegment();
    String batch = Files.readAllLines(log().signaturesOf(file).path()).getLast();
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, Integer.parseInt(batch.split(" ", -1)[0]), bytes.length, (byte) 0);
    Files.write(file, bytes);
    assertThatThrownBy(() -> restore(OLD, false)).isInstanceOf(DamagedBackupException.class);
    assertThat(report.rejected()).containsExactly(file + " does not match its signature.");

    backUp(OLD, "third");

    assertThat(restore(OLD, false)).containsExactlyInAnyOrder("first", "second", "third");
    assertThat(report.rejected()).isEmpty();
  }

  @Test
  void shouldRejectAChangedBatchThatTheNextFileDoesNotRepeat() throws Exception {
    backUp(OLD, "first");
    Path file = newestSegment();
    backUp(OLD, "second");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 1] ^= 1;
    Files.write(file, bytes);

    report =
        new BackupCopier(null, BackupKeys.derivedFrom(OLD))
            .copy(folder, root.resolve("copy"), false);

    assertThat(report.rejected()).containsExactly(file + " does not match its signature.");
  }

  @Test
  void shouldCopyNothingOfAFolderThatIsNoBackup() throws Exception {
    Files.writeString(folder.resolve("letter"), "private");

    assertThatThrownBy(() -> restore(OLD, false)).hasMessageContaining("it has no manifest");
    assertThat(root)
        .isDirectoryNotContaining(
            copy -> !copy.equals(folder) && Files.exists(copy.resolve("letter")));
  }

  @Test
  void shouldNotCopyABackupIntoItself() throws Exception {
    Files.writeString(folder.resolve("manifest"), "");
    BackupCopier copier = new BackupCopier(null, BackupKeys.derivedFrom(OLD));

    assertThatThrownBy(() -> copier.copy(folder, folder.resolve("scratch"), false))
        .hasMessageContaining("cannot be copied into itself");
  }

  private void backUp(Map<String, byte[]> keys, String workspace) {
    try (Node node = openNode();
        ContinuousBackup _ = startBackup(node, () -> BackupKeys.derivedFrom(keys))) {
      assertThat(node.shard().submit(Request.unkeyed(workspace(workspace))).join().outcome())
          .isNotInstanceOf(Rejected.class);
    }
  }

  private Node openNode() {
    return Node.open(
        NodeConfig.in(root.resolve("data")),
        (stop, cause) -> {
          throw new AssertionError(stop.line(), cause);
        });
  }

  private ContinuousBackup startBackup(Node node, Supplier<BackupKeys> keys) {
    BackupSettings settings = new BackupSettings(folder, 20, BackupSettings.KEEP_MILLIS);
    return ContinuousBackup.start(node, settings, "n1", () -> true, keys);
  }

  private static CreateWorkspace workspace(String name) {
    String hash = "%064x".formatted(name.hashCode());
    return new CreateWorkspace(
        name, Mode.TEST, hash, "f" + hash.substring(1), Bytes.copyOf(new byte[32]));
  }

  /** A file with the log's next entry. */
  private byte[] forgedSegment() throws IOException {
    SnapshotId last = lastEntry().position();
    long millis = lastEntry().wallMillis() + 1;
    byte[] command = CommandCodec.encode(Request.unkeyed(workspace("forger")));
    Path file = root.resolve("forged");
    try (BackupSegment.Writer writer =
        new BackupSegment.Writer(
            file, cluster().incarnation(), BackupEncryption.NONE, (_, _) -> {})) {
      long logMillis = new EntryFormat.Reader(lastEntry().bytes()).logMillis();
      writer.add(
          new Entry(
              new SnapshotId(last.term(), last.index() + 1),
              EntryFormat.write(logMillis, millis, List.of(command))));
      writer.force();
    }
    return Files.readAllBytes(file);
  }

  private Entry lastEntry() throws IOException {
    try (BackupSegmentReader reader =
        new BackupSegmentReader(newestSegment(), cluster().incarnation())) {
      return Objects.requireNonNull(reader.lastIntactEntry());
    }
  }

  private ClusterBackupFolder cluster() throws IOException {
    return ClusterBackupFolder.listIn(folder).getFirst();
  }

  private LogBackupFolder log() throws IOException {
    return cluster().logFolder(cluster().nodeFolders().getFirst(), DataDirectory.MAIN);
  }

  private Path newestSegment() throws IOException {
    return List.copyOf(log().entryFiles().values()).getLast();
  }

  /** The workspaces that a restore brings back. */
  private List<String> restore(Map<String, byte[]> keys, boolean acceptLoss) throws Exception {
    Path copy = Files.createTempDirectory(root, "copy");
    report = new BackupCopier(null, BackupKeys.derivedFrom(keys)).copy(folder, copy, acceptLoss);
    return RestorePoint.find(copy, null, acceptLoss)
        .contentsAtRestorePoint()
        .catalogue()
        .workspaces()
        .stream()
        .map(workspace -> workspace.workspace())
        .toList();
  }
}
