package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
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
  private final Forming forming;
  private @Nullable DurableMarker marker;
  private volatile long promisedIndex;
  private volatile long age;

  /** Makes a directory a node's when its first index is promised. */
  @FunctionalInterface
  interface Forming {
    void formed() throws IOException;
  }

  RaftGroupDirectory(
      String group, Path root, Path log, Forming forming, @Nullable DurableMarker marker) {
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

  /** Where the log's files are. */
  public Path log() {
    return log.resolve("current");
  }

  /** Where snapshots live. */
  public Path snapshots() {
    return root.resolve("snapshots");
  }

  /** Where the audit trails live. */
  public Path audit() {
    return root.resolve("audit");
  }

  /** Where audit trails are put together that come with the snapshot at an index. */
  public Path incomingAudit(long index) {
    return root.resolve(INCOMING_AUDIT + index);
  }

  /** Where audit trails come to that are not whole yet. */
  public Path unfinishedAudit() {
    return root.resolve(INCOMING_AUDIT + "unfinished");
  }

  /** Drops what was put together for any snapshot but the one at an index, whole or not. */
  public void dropIncomingAudits(long kept) throws IOException {
    if (!Files.isDirectory(root)) {
      return;
    }
    Path keep = incomingAudit(kept);
    try (Stream<Path> files = Files.list(root)) {
      for (Path file : files.toList()) {
        if (file.getFileName().toString().startsWith(INCOMING_AUDIT) && !file.equals(keep)) {
          DurableFiles.deleteTree(file);
        }
      }
    }
  }

  /** Puts the trails that came with the snapshot at an index in place, if they are not yet. */
  public void adoptAudit(long index) throws IOException {
    Path incoming = incomingAudit(index);
    if (Files.isDirectory(incoming)) {
      DurableFiles.deleteTree(audit());
      DurableFiles.rename(incoming, audit());
    }
  }

  /** The index the log must reach at least; -1 while nothing was promised. Waits for no disk. */
  public long promisedIndex() {
    return promisedIndex;
  }

  /** Promises that the log is durable up to an index. */
  public synchronized void promise(long durableIndex) throws IOException {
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
    forming.formed();
    age = marker.age();
  }

  /**
   * Up to which entry the node has applied the log for sure, in this process or an earlier one.
   *
   * @param shown what the audit trails show, 0 for nothing: they are cut back at each start, and
   *     show less then
   */
  public long appliedBefore(long shown) throws IOException {
    Path file = root.resolve("applied");
    long noted = Files.exists(file) ? Long.parseLong(Files.readString(file, UTF_8).strip()) : 0;
    if (shown > Math.max(noted, promisedIndex)) {
      DurableFiles.replace(file, (shown + "\n").getBytes(UTF_8));
    }
    return Math.max(shown, noted);
  }

  /**
   * Copies every entry of the log from an index on, before the log loses them.
   *
   * @return where they are; null for personal data, which nobody would remember to delete there
   */
  public @Nullable Path keepEntries(long from) throws IOException {
    if (group.equals(NodeIdentity.PEOPLE)) {
      return null;
    }
    return TruncatedLogTailArchive.keep(log(), from, root.resolve("dropped"));
  }

  /** Makes copies of this directory older than it, before this node gives its word to another. */
  public synchronized void outdateCopies() throws IOException {
    if (marker != null) {
      marker.renew();
      age = marker.age();
    }
  }

  /** How often the marker was renewed, durably. Waits for no disk. */
  long age() {
    return age;
  }

  /** Has the log pass for one that was put where it is from a copy. */
  synchronized void disown() throws IOException {
    if (marker != null) {
      marker.disown();
    }
  }

  /** Whether the log was put where it is from a copy. */
  boolean isCopied() {
    return marker != null && marker.isCopied();
  }
}
