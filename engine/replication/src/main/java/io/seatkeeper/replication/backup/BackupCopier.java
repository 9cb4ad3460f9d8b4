package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.backupfile.SignatureFile;
import io.seatkeeper.replication.backupfile.SignatureFile.Range;
import io.seatkeeper.replication.backupfile.SignatureFile.Verdict;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes a private, plain copy of a backup, with only what its signatures cover (ADR 0058). It is
 * the copy that is checked, so the backup cannot be changed between the check and the restore.
 * Nodes may be writing to the backup meanwhile. Makes one copy.
 */
public final class BackupCopier {
  private static final int MAX_LISTINGS = 10;

  private final @Nullable BackupDecryption decryption;
  private final BackupKeys keys;
  private final Set<String> rejected = new LinkedHashSet<>();
  private final List<String> omitted = new ArrayList<>();
  private final Set<String> unusedKeys = new TreeSet<>();
  private final List<NodeFolder> signedFolders = new ArrayList<>();
  private final List<NodeFolder> omittedFolders = new ArrayList<>();
  private boolean reportsMissingEnds;
  private int signedFiles;
  private String lastRejection = "";

  /**
   * What the signatures have shown.
   *
   * @param rejected a sentence for each file that the copy lacks, in whole or in part
   * @param omitted a sentence for each node folder that none of the keys has signed
   * @param unusedKeys the keys that have not signed all of the copy
   */
  public record Report(List<String> rejected, List<String> omitted, Set<String> unusedKeys) {
    /** Whether a file goes on after its last signature. */
    public boolean hasUnsignedEnd() {
      return rejected.stream().anyMatch(text -> text.endsWith(SignatureFile.UNSIGNED_END + "."));
    }
  }

  /** Thrown when the keys have not signed a backup, or not its newest part. */
  public static final class UnsignedException extends IOException {
    private static final long serialVersionUID = 1L;

    private UnsignedException(String message) {
      super(message);
    }
  }

  private record NodeFolder(ClusterBackupFolder cluster, Path path) {}

  /**
   * @param decryption null for a backup that is not encrypted
   * @param keys none to check no signatures
   */
  public BackupCopier(@Nullable BackupDecryption decryption, BackupKeys keys) {
    this.decryption = decryption;
    this.keys = keys;
  }

  /**
   * Copies a backup. In a continuous one, a file that is not as it was signed or cannot be
   * decrypted counts as damaged, and may not be needed.
   *
   * @param acceptLoss whether a node folder may be omitted that is newer than all signed ones
   * @throws StorageException when a file of a full backup cannot be decrypted, or no file can
   */
  public Report copy(Path backup, Path target, boolean acceptLoss) throws IOException {
    return copy(backup, target, "", acceptLoss);
  }

  /**
   * The same, but of a continuous backup only the personal data. It also reports a last write that
   * is incomplete, as after a crash, because that may have been an erasure.
   */
  public Report copyPersonalData(Path backup, Path target) throws IOException {
    reportsMissingEnds = true;
    return copy(backup, target, NodeIdentity.PEOPLE, false);
  }

  private Report copy(Path backup, Path target, String onlyLog, boolean acceptLoss)
      throws IOException {
    List<ClusterBackupFolder> clusters = ClusterBackupFolder.listIn(backup);
    if (clusters.isEmpty()) {
      BackupManifest.requireIn(backup);
      if (Files.createDirectories(target).toRealPath().startsWith(backup.toRealPath())) {
        throw new StorageException(
            backup + " cannot be copied into itself. Work in a directory outside the backup.");
      }
      copyTree(null, backup, target, 1);
    }
    for (ClusterBackupFolder cluster : clusters) {
      Path copy = target.resolve(String.valueOf(cluster.path().getFileName()));
      for (Path node : cluster.nodeFolders()) {
        if (Files.isDirectory(node.resolve(onlyLog))) {
          copyNode(
              new NodeFolder(cluster, node),
              onlyLog,
              copy.resolve(cluster.path().relativize(node)));
        }
      }
    }
    if (decryption != null) {
      decryption.requireSuccess(clusters.isEmpty());
    }
    if (clusters.isEmpty() && !keys.isEmpty()) {
      requireSignedManifest(backup, target);
    }
    requireNewestSigned(acceptLoss);
    return new Report(List.copyOf(rejected), List.copyOf(omitted), new TreeSet<>(unusedKeys));
  }

  private void requireSignedManifest(Path backup, Path copy) throws IOException {
    BackupManifest.Signed manifest = BackupManifest.readSignature(copy);
    Set<String> signers = keys.manifestSigners(manifest.hash(), manifest.signature());
    if (signers.isEmpty()) {
      throw new UnsignedException(backup + " " + keys.rejectionOf(manifest.signature()) + ".");
    }
    noteSigners(signers);
  }

  private void noteSigners(Set<String> signers) {
    signedFiles++;
    keys.ids().stream().filter(id -> !signers.contains(id)).forEach(unusedKeys::add);
  }

  private void copyNode(NodeFolder node, String onlyLog, Path target) throws IOException {
    int signedBefore = signedFiles;
    Set<String> rejectedBefore = Set.copyOf(rejected);
    lastRejection = keys.rejectionOf("");
    if (keys.isEmpty()
        || String.valueOf(node.path.getFileName()).contains(BackupKeys.FOLDER_MARK)) {
      for (Path log : DurableFiles.list(node.path)) {
        if (Files.isDirectory(log) && (onlyLog.isEmpty() || log.endsWith(onlyLog))) {
          LogBackupFolder folder =
              node.cluster.logFolder(node.path, String.valueOf(log.getFileName()));
          copyTree(folder, log, target.resolve(node.path.relativize(log)), 1);
        }
      }
    }
    if (keys.isEmpty() || signedFiles > signedBefore) {
      signedFolders.add(node);
      // These only choose among signed backups, as deleting a subfolder would.
      for (Path file : ClusterBackupFolder.successionFiles(node.path)) {
        Files.copy(file, Files.createDirectories(target).resolve(node.path.relativize(file)));
      }
    } else {
      DurableFiles.deleteTree(target);
      rejected.retainAll(rejectedBefore);
      omittedFolders.add(node);
      omitted.add(node.path + " " + lastRejection + ", and is not used.");
    }
  }

  /**
   * A folder from before the first sealing key is unsigned, and a later one continues it. But to
   * omit the newest folder would lose sales, as when the operator has the wrong keys.
   */
  private void requireNewestSigned(boolean acceptLoss) throws IOException {
    if (omittedFolders.isEmpty()) {
      return;
    }
    if (signedFolders.isEmpty()) {
      throw new UnsignedException(String.join(" ", omitted));
    }
    if (!acceptLoss && claimedEndMillis(omittedFolders) > claimedEndMillis(signedFolders)) {
      throw new UnsignedException(
          String.join(" ", omitted)
              + " The signed part of the backup ends earlier. If several clusters share the folder,"
              + " specify the subfolder of one.");
    }
  }

  /** The time of the catalogue's newest entry, which is written every few seconds. */
  private static long claimedEndMillis(List<NodeFolder> nodes) throws IOException {
    long end = 0;
    for (NodeFolder node : nodes) {
      LogBackupFolder log = node.cluster.logFolder(node.path, DataDirectory.MAIN);
      long last = 0;
      for (Path file : log.entryFiles().descendingMap().values()) {
        last = last == 0 ? lastWallMillis(file, node.cluster.incarnation()) : last;
      }
      end = Math.max(end, last);
    }
    return end;
  }

  private static long lastWallMillis(Path file, long incarnation) throws IOException {
    long last = 0;
    try (BackupSegmentReader reader = new BackupSegmentReader(file, incarnation)) {
      for (Entry entry = reader.nextEntry(); entry != null; entry = reader.nextEntry()) {
        last = Math.max(last, entry.wallMillis());
      }
    } catch (RuntimeException _) {
      // No node has written what follows.
    }
    return last;
  }

  /**
   * @param log null for a full backup
   */
  private void copyTree(@Nullable LogBackupFolder log, Path from, Path to, int attempt)
      throws IOException {
    Files.createDirectories(to);
    // In this order, the audit logs are copied after the states that need them.
    for (Path child : DurableFiles.list(from).stream().sorted().toList()) {
      String name = String.valueOf(child.getFileName());
      if (name.endsWith(LogBackupWriter.UNFINISHED)
          || (log != null && child.equals(log.path().resolve(SignatureFile.FOLDER)))) {
        continue;
      }
      try {
        if (Files.isDirectory(child)) {
          copyTree(log, child, to.resolve(name), 1);
        } else if (Files.isRegularFile(child) || !Files.exists(child)) {
          copyFile(log, child, to.resolve(name));
        }
      } catch (NoSuchFileException e) {
        if (!Files.isSymbolicLink(child)) {
          if (attempt == MAX_LISTINGS) {
            throw new IOException("The files in " + from + " keep changing. Try again.", e);
          }
          // It has expired since it was listed, and what replaces it was not listed.
          DurableFiles.deleteTree(to);
          copyTree(log, from, to, attempt + 1);
          return;
        }
      }
    }
  }

  private void copyFile(@Nullable LogBackupFolder log, Path from, Path to) throws IOException {
    try (InputStream in = Files.newInputStream(from)) {
      Files.copy(in, to);
    }
    // Nothing is restored from the inventory: it can only report files as missing.
    if (log != null && !keys.isEmpty() && !from.equals(log.inventoryFile())) {
      removeUnsigned(log, from, to);
    }
    if (decryption != null && Files.exists(to)) {
      decryption.decryptInPlace(to, from);
    }
  }

  /** Turns what is not signed into damage, which another node's copy may make up for. */
  private void removeUnsigned(LogBackupFolder log, Path file, Path copy) throws IOException {
    Verdict verdict = log.signaturesOf(file).verify(keys, copy);
    boolean isSegment = log.isEntryFile(file);
    long length = isSegment ? verdict.complete() : Files.size(copy);
    boolean isIntact =
        verdict.intactLength() >= length && (isSegment || !verdict.intact().isEmpty());
    if (!isIntact && !(isSegment && hasRewrittenTail(log, file, copy, verdict))) {
      if (!Files.exists(file)) {
        throw new NoSuchFileException(file.toString());
      }
      lastRejection = verdict.rejection();
      rejected.add(file + " " + verdict.rejection() + ".");
    } else if (reportsMissingEnds
        && isSegment
        && Files.size(copy) < verdict.signedLength()
        && log.firstIndexAfter(file) == null) {
      rejected.add(file + " lacks its end.");
    }
    if (!verdict.intact().isEmpty() && (isSegment || isIntact)) {
      noteSigners(verdict.signers());
    }
    if (isSegment) {
      keepOnly(verdict.intact(), length, copy);
    } else if (!isIntact && log.path().equals(file.getParent())) {
      // The name of a state still shows how far the backup once reached.
      Files.write(copy, new byte[0]);
    } else if (!isIntact) {
      Files.delete(copy);
    }
  }

  /** A power cut spoils only bytes that were signed, and none before an intact batch. */
  private static boolean hasRewrittenTail(
      LogBackupFolder log, Path file, Path copy, Verdict verdict) throws IOException {
    if (verdict.intact().size() != 1
        || verdict.intactLength() < BackupSegment.HEAD_BYTES
        || Files.size(copy) > verdict.signedLength()) {
      return false;
    }
    try (BackupSegmentReader reader =
        new BackupSegmentReader(copy, BackupSegment.incarnationOf(copy), verdict.intactLength())) {
      Entry last = reader.lastIntactEntry();
      return last != null
          && NodeLogBackup.isTailRewritten(last.position().index(), log.firstIndexAfter(file));
    }
  }

  /** Fills the rest with zeros, which the reader of a segment reports and skips. */
  private static void keepOnly(List<Range> intactRanges, long length, Path segment)
      throws IOException {
    byte[] zeros = new byte[BackupSegment.BUFFER_BYTES];
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.setLength(length);
      List<Range> ranges = new ArrayList<>(intactRanges);
      ranges.add(new Range(length, length));
      for (Range range : ranges) {
        long end = Math.min(range.start(), length);
        while (file.getFilePointer() < end) {
          file.write(zeros, 0, (int) Math.min(zeros.length, end - file.getFilePointer()));
        }
        file.seek(range.end());
      }
    }
  }
}
