package io.seatkeeper.replication.audit;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.replication.AuditReader.LastChange;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Appends blocks to audit logs. Used by one thread; other threads may read the heads. Keeps few
 * files open, regardless of the number of events.
 */
final class AuditLogWriter {
  /** A segment that has reached this many bytes is followed by another. */
  static final long SEGMENT_BYTES = 256 * 1024;

  private static final int MAX_OPEN_FILES = 64;

  private final Path root;
  private final Map<Integer, AuditHead> heads = new ConcurrentHashMap<>();
  private final NavigableSet<LastChange> lastChanges =
      new ConcurrentSkipListSet<>(
          Comparator.comparingLong(LastChange::index).thenComparingInt(LastChange::event));
  private final LinkedHashMap<Integer, FileChannel> open = new LinkedHashMap<>(16, 0.75f, true);
  private final Set<Path> unsyncedFiles = new LinkedHashSet<>();
  private final Set<Path> unsyncedDirectories = new LinkedHashSet<>();

  AuditLogWriter(Path root, List<AuditHead> recoveredHeads) {
    this.root = root;
    recoveredHeads.forEach(this::updateHead);
  }

  /** Adds before it removes, so that a concurrent reader misses no event. */
  private void updateHead(AuditHead head) {
    AuditHead before = heads.put(head.event(), head);
    lastChanges.add(new LastChange(head.event(), head.index()));
    if (before != null && before.index() != head.index()) {
      lastChanges.remove(new LastChange(before.event(), before.index()));
    }
  }

  /** See {@link io.seatkeeper.replication.AuditReader#changedSince}. */
  List<LastChange> changedSince(long index) {
    Map<Integer, LastChange> latest = new LinkedHashMap<>();
    for (LastChange change : lastChanges.tailSet(new LastChange(Integer.MIN_VALUE, index))) {
      latest.put(change.event(), change);
    }
    return List.copyOf(latest.values());
  }

  @Nullable AuditHead head(int event) {
    return heads.get(event);
  }

  List<AuditHead> heads() {
    return List.copyOf(heads.values());
  }

  /** Appends what one entry changed, a block for each event. */
  void append(long index, long logMillis, long wallMillis, List<Change> changes)
      throws IOException {
    Map<Integer, List<Change>> byEvent = new LinkedHashMap<>();
    for (Change change : changes) {
      byEvent.computeIfAbsent(change.event(), event -> new ArrayList<>()).add(change);
    }
    for (Map.Entry<Integer, List<Change>> event : byEvent.entrySet()) {
      long versionBefore = event.getValue().getFirst().eventVersion() - 1;
      append(
          event.getKey(),
          new AuditBlock(index, logMillis, wallMillis, versionBefore, event.getValue()));
    }
  }

  private void append(int event, AuditBlock block) throws IOException {
    AuditHead head = heads.get(event);
    if (head == null || head.length() >= SEGMENT_BYTES) {
      head = startSegment(event, head, block);
    }
    AuditBlock.SealedBlock sealedBlock = block.seal(head.chain());
    int length = sealedBlock.bytes().remaining();
    DurableFiles.writeFully(channel(head), sealedBlock.bytes());
    unsyncedFiles.add(AuditSegment.file(root, event, head.segment()));
    updateHead(
        new AuditHead(
            event,
            head.segment(),
            head.length() + length,
            block.index(),
            sealedBlock.lastVersion(),
            sealedBlock.link()));
  }

  private AuditHead startSegment(int event, @Nullable AuditHead previous, AuditBlock first)
      throws IOException {
    int segment = previous == null ? 1 : previous.segment() + 1;
    HashChainLink link = previous == null ? HashChainLink.START : previous.chain();
    long indexBefore = previous == null ? 0 : previous.index();
    close(event);
    Path directory = AuditSegment.directory(root, event);
    if (!Files.isDirectory(directory)) {
      // Without its parents: a missing root means that the other audit logs are lost.
      Files.createDirectory(directory);
      unsyncedDirectories.add(root);
    }
    unsyncedDirectories.add(directory);
    FileChannel channel =
        FileChannel.open(
            AuditSegment.file(root, event, segment),
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    cacheChannel(event, channel);
    DurableFiles.writeFully(
        channel,
        new AuditSegment.Header(event, segment, indexBefore, first.versionBefore(), link).write());
    return new AuditHead(
        event, segment, AuditSegment.HEADER_BYTES, indexBefore, first.versionBefore(), link);
  }

  private FileChannel channel(AuditHead head) throws IOException {
    FileChannel channel = open.get(head.event());
    if (channel == null) {
      Path file = AuditSegment.file(root, head.event(), head.segment());
      if (!Files.exists(file)) {
        throw new IOException(file + " is missing");
      }
      channel = FileChannel.open(file, StandardOpenOption.WRITE);
      channel.position(head.length());
      cacheChannel(head.event(), channel);
    }
    return channel;
  }

  private void cacheChannel(int event, FileChannel channel) throws IOException {
    open.put(event, channel);
    if (open.size() > MAX_OPEN_FILES) {
      close(open.firstEntry().getKey());
    }
  }

  private void close(int event) throws IOException {
    FileChannel channel = open.remove(event);
    if (channel != null) {
      channel.close();
    }
  }

  /** Makes everything written so far durable. */
  void sync() throws IOException {
    for (Path file : unsyncedFiles) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.force(true);
      }
    }
    unsyncedFiles.clear();
    for (Path directory : unsyncedDirectories) {
      DurableFiles.syncDirectory(directory);
    }
    unsyncedDirectories.clear();
  }

  void closeFiles() throws IOException {
    for (Integer event : List.copyOf(open.keySet())) {
      close(event);
    }
  }
}
