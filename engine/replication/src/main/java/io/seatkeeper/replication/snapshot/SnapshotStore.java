package io.seatkeeper.replication.snapshot;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A shard's snapshots on disk. The newest two are kept, each with the log after it, so that the
 * operator can move a damaged one away without losing anything.
 */
public final class SnapshotStore {
  private static final int KEPT = 2;
  private static final String ADOPTED = "adopted";

  private final Path directory;
  private final @Nullable TimeSource time;
  private volatile List<SnapshotId> retained = List.of();
  private volatile long newestBytes;

  private SnapshotStore(Path directory, @Nullable TimeSource time) {
    this.directory = directory;
    this.time = time;
  }

  /** Opens the directory and removes what an interrupted write left. */
  public static SnapshotStore open(Path directory) throws IOException {
    return open(directory, null);
  }

  /**
   * The same for a running node.
   *
   * @param time dates new snapshots; null leaves that to the file system
   */
  public static SnapshotStore open(Path directory, @Nullable TimeSource time) throws IOException {
    DurableFiles.createDirectories(directory);
    for (Path file : DurableFiles.list(directory)) {
      if (String.valueOf(file.getFileName()).endsWith(".tmp")) {
        Files.delete(file);
      }
    }
    // A process may have been killed between a rename and its sync, and the log is purged by these.
    DurableFiles.syncDirectory(directory);
    SnapshotStore store = new SnapshotStore(directory, time);
    store.setRetained(listIn(directory));
    return store;
  }

  /** The snapshots in a directory, the oldest first; none where it is missing. */
  public static List<SnapshotId> listIn(Path directory) throws IOException {
    return DurableFiles.list(directory).stream()
        .flatMap(file -> SnapshotId.ofFileName(String.valueOf(file.getFileName())).stream())
        .sorted(Comparator.comparingLong(SnapshotId::index))
        .toList();
  }

  private void setRetained(List<SnapshotId> snapshots) throws IOException {
    newestBytes = snapshots.isEmpty() ? 0 : Files.size(file(snapshots.getLast()));
    retained = List.copyOf(snapshots);
  }

  /** Backups and metrics compare a snapshot's modification time with the node's clock. */
  private void setModifiedTime(Path snapshot) throws IOException {
    if (time instanceof AdjustableTime adjustableTime) {
      Files.setLastModifiedTime(snapshot, FileTime.from(adjustableTime.instant()));
    }
  }

  /** The newest snapshot, or null. */
  public @Nullable SnapshotId newest() {
    List<SnapshotId> snapshots = retained;
    return snapshots.isEmpty() ? null : snapshots.getLast();
  }

  /** The oldest snapshot that is kept, or null. */
  public @Nullable SnapshotId oldest() {
    List<SnapshotId> snapshots = retained;
    return snapshots.isEmpty() ? null : snapshots.getFirst();
  }

  /** The size of the newest snapshot; 0 for none. */
  public long newestBytes() {
    return newestBytes;
  }

  /** The log up to here is no longer needed by any kept snapshot; -1 before there are two. */
  public long purgeableIndex() {
    List<SnapshotId> snapshots = retained;
    return snapshots.size() < KEPT ? -1 : snapshots.get(snapshots.size() - KEPT).index();
  }

  public Path file(SnapshotId snapshot) {
    return directory.resolve(snapshot.fileName());
  }

  /**
   * Writes a snapshot durably, including its name. Skips it if a later one was adopted meanwhile,
   * because the log after it is gone.
   */
  public synchronized void write(SnapshotId snapshot, FrameWriter content) throws IOException {
    SnapshotId newest = newest();
    if (newest != null && newest.index() > snapshot.index()) {
      return;
    }
    Path target = file(snapshot);
    Path tempFile = target.resolveSibling(target.getFileName() + ".tmp");
    SnapshotFile.write(tempFile, content);
    setModifiedTime(tempFile);
    DurableFiles.rename(tempFile, target);
    List<SnapshotId> snapshots = new ArrayList<>(retained);
    snapshots.remove(snapshot);
    snapshots.add(snapshot);
    while (snapshots.size() > KEPT) {
      Files.deleteIfExists(file(snapshots.removeFirst()));
    }
    setRetained(snapshots);
  }

  /**
   * Installs a snapshot from another node as the newest. Until new entries arrive, the log ends
   * before it, which {@link #isAdopted} permits.
   *
   * @param file the downloaded file, which is moved
   */
  public synchronized void adopt(SnapshotId snapshot, Path file) throws IOException {
    setModifiedTime(file);
    DurableFiles.syncFile(file);
    DurableFiles.replace(
        directory.resolve(ADOPTED), snapshot.fileName().getBytes(StandardCharsets.UTF_8));
    if (!file.equals(file(snapshot))) {
      DurableFiles.rename(file, file(snapshot));
    }
    for (SnapshotId olderSnapshot : retained) {
      if (!olderSnapshot.equals(snapshot)) {
        Files.deleteIfExists(file(olderSnapshot));
      }
    }
    setRetained(List.of(snapshot));
  }

  /** The temporary file for a snapshot download. */
  public Path incomingFile() {
    return directory.resolve("incoming.tmp");
  }

  /** Whether a snapshot came from another node. */
  public boolean isAdopted(SnapshotId snapshot) throws IOException {
    Path marker = directory.resolve(ADOPTED);
    return Files.exists(marker)
        && Files.readString(marker, StandardCharsets.UTF_8).equals(snapshot.fileName());
  }

  /**
   * Advice to the operator on a damaged snapshot; null if nothing in the directory helps.
   *
   * @param logStart the first index that the log still has
   */
  public @Nullable String repairAdvice(SnapshotId damagedSnapshot, long logStart) {
    SnapshotId olderSnapshot =
        retained.stream()
            .filter(snapshot -> snapshot.index() < damagedSnapshot.index())
            .reduce((first, second) -> second)
            .orElse(null);
    if (olderSnapshot != null && logStart <= olderSnapshot.index() + 1) {
      return "Move it away to start from "
          + olderSnapshot.fileName()
          + " and the log after it; nothing is lost.";
    }
    if (olderSnapshot == null && logStart == 0) {
      return "Move it away to start from the log alone; nothing is lost.";
    }
    return null;
  }
}
