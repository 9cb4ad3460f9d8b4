package io.seatkeeper.replication.audit;

import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Truncates the audit logs to the positions recorded in the loaded snapshot. Replaying the log
 * rewrites everything after them; everything before them must be intact.
 */
final class AuditLogRecovery {
  private static final int LENGTH_AND_INDEX = Integer.BYTES + Long.BYTES;
  private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");

  private final Path root;
  private long lastIndex;

  /**
   * The result of a recovery.
   *
   * @param lastIndex the last log entry with changes in the files before truncation; 0 for none
   */
  record Result(List<AuditHead> heads, long lastIndex) {}

  AuditLogRecovery(Path root) {
    this.root = root;
  }

  /**
   * Truncates every audit log to its head.
   *
   * @throws AuditDamagedException when an audit log is shorter than its head, or its newest segment
   *     is corrupt
   */
  Result recover(List<AuditHead> heads, IntPredicate isArchived) throws IOException {
    DurableFiles.createDirectories(root);
    List<AuditHead> openHeads =
        heads.stream()
            .filter(head -> !(isArchived.test(head.event()) && endsAtHead(head)))
            .toList();
    openHeads.parallelStream().forEach(this::verify);
    Set<Integer> givenUp = new HashSet<>();
    for (AuditHead head : openHeads) {
      truncateToHead(head);
      if (isFullySetAside(head.event())) {
        givenUp.add(head.event());
      }
    }
    Set<Integer> knownEvents = new HashSet<>();
    for (AuditHead head : heads) {
      knownEvents.add(head.event());
      lastIndex = Math.max(lastIndex, head.index());
    }
    for (Path directory : DurableFiles.list(root)) {
      String name = String.valueOf(directory.getFileName());
      if (NUMBER.matcher(name).matches() && !knownEvents.contains((int) Long.parseLong(name))) {
        for (Path file : DurableFiles.list(directory)) {
          scanLastIndex(file, AuditSegment.HEADER_BYTES);
        }
        DurableFiles.deleteTree(directory);
      }
    }
    return new Result(
        heads.stream()
            .map(head -> givenUp.contains(head.event()) ? withNewSegment(head) : head)
            .toList(),
        lastIndex);
  }

  /** Whether nothing can follow a head: its segment has its length, and is not full. */
  private boolean endsAtHead(AuditHead head) {
    return head.length() < AuditLogWriter.SEGMENT_BYTES
        && AuditSegment.file(root, head.event(), head.segment()).toFile().length() == head.length();
  }

  /** Raises the last index to that of the file's last complete block. */
  private void scanLastIndex(Path file, long from) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      ByteBuffer start = ByteBuffer.allocate(LENGTH_AND_INDEX);
      long at = from;
      while (channel.read(start.clear(), at) == LENGTH_AND_INDEX) {
        long next = at + Integer.BYTES + start.getInt(0) + HashChainLink.BYTES;
        if (start.getInt(0) < Long.BYTES || next > channel.size()) {
          return;
        }
        lastIndex = Math.max(lastIndex, start.getLong(Integer.BYTES));
        at = next;
      }
    }
  }

  private void verify(AuditHead head) {
    if (isFullySetAside(head.event())) {
      return;
    }
    Path file = AuditSegment.file(root, head.event(), head.segment());
    String remedy = AuditSegment.repairAdvice(root, head.event());
    try {
      if (!Files.exists(file)) {
        throw new AuditDamagedException(file + " is missing." + remedy);
      }
      if (Files.size(file) < head.length()) {
        throw new AuditDamagedException(
            file
                + " is damaged at byte "
                + Files.size(file)
                + ": it should have at least "
                + head.length()
                + " bytes."
                + remedy);
      }
      HashChainLink link = lastLink(head);
      if (!link.equals(head.chain())) {
        throw new AuditDamagedException(
            file + " is damaged: its last block does not match the snapshot." + remedy);
      }
    } catch (IOException e) {
      throw new AuditDamagedException(file + " cannot be read: " + e + "." + remedy);
    }
  }

  private HashChainLink lastLink(AuditHead head) throws IOException {
    try {
      AuditSegment.BlockReader walk =
          new AuditSegment.BlockReader(root, head.event(), head.segment(), head.length());
      while (walk.nextBlock() != null) {
        // Each step verifies a block.
      }
      return walk.lastLink();
    } catch (AuditDamagedException e) {
      throw new AuditDamagedException(
          e.getMessage() + AuditSegment.repairAdvice(root, head.event()));
    }
  }

  private void truncateToHead(AuditHead head) throws IOException {
    for (Path file : DurableFiles.list(AuditSegment.directory(root, head.event()))) {
      if (AuditSegment.numberOf(file) > head.segment()) {
        scanLastIndex(file, AuditSegment.HEADER_BYTES);
        Files.delete(file);
      }
    }
    Path newest = AuditSegment.file(root, head.event(), head.segment());
    if (Files.exists(newest) && Files.size(newest) > head.length()) {
      scanLastIndex(newest, head.length());
      try (FileChannel channel = FileChannel.open(newest, StandardOpenOption.WRITE)) {
        channel.truncate(head.length());
      }
    }
  }

  /** An operator renamed a damaged audit log: the next block begins another segment. */
  private static AuditHead withNewSegment(AuditHead head) {
    return new AuditHead(
        head.event(), head.segment(), Long.MAX_VALUE, head.index(), head.version(), head.chain());
  }

  private boolean isFullySetAside(int event) {
    return !Files.exists(AuditSegment.directory(root, event)) && wasSetAside(root, event);
  }

  /** Whether an operator put an event's older audit log aside. */
  static boolean wasSetAside(Path root, int event) {
    return Files.isDirectory(root.resolve(event + ".damaged"));
  }
}
