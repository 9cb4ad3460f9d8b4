package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A node's files for one replicated log, other than the log itself: snapshots, audit logs and the
 * marker of the last durable index.
 */
public final class RaftGroupDirectory {
  private static final String INCOMING_AUDIT = "audit.incoming-";

  private final String group;
  private final Path root;
  private final Path log;
  private final FirstMarkerListener forming;
  private @Nullable DurableMarker marker;
  private volatile long promisedIndex;
  private volatile long age;

  /** Called when the first durable marker has been written. */
  @FunctionalInterface
  interface FirstMarkerListener {
    void onFirstMarker() throws IOException;
  }

  RaftGroupDirectory(
      String group,
      Path root,
      Path log,
      FirstMarkerListener forming,
      @Nullable DurableMarker marker) {
    this.group = group;
    this.root = root;
    this.log = log;
    this.forming = forming;
    this.marker = marker;
    this.promisedIndex = marker == null ? -1 : marker.index();
    this.age = marker == null ? 0 : marker.age();
  }

  /** The log's name. */
  public String group() {
    return group;
  }

  public Path log() {
    return log.resolve("current");
  }

  public Path snapshots() {
    return root.resolve("snapshots");
  }

  public Path audit() {
    return root.resolve("audit");
  }

  /** The staging folder for the audit logs that come with the snapshot at an index. */
  public Path incomingAudit(long index) {
    return root.resolve(INCOMING_AUDIT + index);
  }

  /** The folder for audit logs that are still being downloaded. */
  public Path unfinishedAudit() {
    return root.resolve(INCOMING_AUDIT + "unfinished");
  }

  /** Deletes all staged audit logs, complete or not, except those for the snapshot at an index. */
  public void dropIncomingAudits(long keptIndex) throws IOException {
    Path keep = incomingAudit(keptIndex);
    for (Path file : DurableFiles.list(root)) {
      if (file.getFileName().toString().startsWith(INCOMING_AUDIT) && !file.equals(keep)) {
        DurableFiles.deleteTree(file);
      }
    }
  }

  /** Puts the audit logs that came with the snapshot at an index in place, if they are not yet. */
  public void adoptAudit(long index) throws IOException {
    Path incoming = incomingAudit(index);
    if (Files.isDirectory(incoming)) {
      DurableFiles.deleteTree(audit());
      DurableFiles.rename(incoming, audit());
    }
  }

  /** The index that the log must reach; -1 before the first marker. Does not block on the disk. */
  public long durableIndex() {
    return promisedIndex;
  }

  /** Records that the log is durable up to an index. */
  public synchronized void markDurable(long durableIndex) throws IOException {
    if (marker != null) {
      marker.advance(durableIndex);
      promisedIndex = marker.index();
      age = marker.age();
      return;
    }
    // The log's own files are durable; that their names are is not the library's concern.
    DurableFiles.syncDirectories(log.getParent() == null ? log : log.getParent());
    DurableFiles.createDirectories(root);
    marker = DurableMarker.create(root.resolve("marker"), durableIndex);
    promisedIndex = durableIndex;
    DurableFiles.syncDirectory(root);
    forming.onFirstMarker();
    age = marker.age();
  }

  /**
   * Records and returns the last index that this or an earlier process is known to have applied.
   *
   * @param index the last index in the audit logs, or 0; they are truncated at each start
   */
  public long recordAppliedIndex(long index) throws IOException {
    Path file = root.resolve("applied");
    long oldIndex = Files.exists(file) ? Long.parseLong(Files.readString(file, UTF_8).strip()) : 0;
    if (index > Math.max(oldIndex, promisedIndex)) {
      DurableFiles.replace(file, (index + "\n").getBytes(UTF_8));
    }
    return Math.max(index, oldIndex);
  }

  /**
   * Copies every entry of the log from an index on, before the log loses them.
   *
   * @return where they are; null for personal data, which nobody would remember to delete there
   */
  public @Nullable Path saveEntriesFrom(long from) throws IOException {
    if (group.equals(NodeIdentity.PEOPLE)) {
      return null;
    }
    return TruncatedLogTailArchive.save(log(), from, root.resolve("dropped"));
  }

  /** Makes existing copies of this directory stale. Call it before this node sends a vote. */
  public synchronized void invalidateCopies() throws IOException {
    if (marker != null) {
      marker.renew();
      age = marker.age();
    }
  }

  /** Grows with each durable renewal of the marker. Does not block on the disk. */
  long age() {
    return age;
  }

  synchronized void markAsCopy() throws IOException {
    if (marker != null) {
      marker.markAsCopy();
    }
  }

  /** Whether the log was restored from a copy. */
  boolean isCopied() {
    return marker != null && marker.isCopied();
  }
}
