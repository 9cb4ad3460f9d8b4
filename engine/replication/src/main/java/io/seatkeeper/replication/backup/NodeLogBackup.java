package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.backup.BackupSegmentReader.Kind;
import io.seatkeeper.replication.backup.EntryRange.LogPosition;
import io.seatkeeper.replication.backup.LogBackupFolder.State;
import io.seatkeeper.replication.snapshot.DamagedSnapshotException;
import io.seatkeeper.replication.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The intact and the damaged parts of one node's backup of one log. */
final class NodeLogBackup {
  private final LogBackupFolder folder;
  private final long incarnation;
  private final List<State> states = new ArrayList<>();
  private final List<EntryRange> ranges = new ArrayList<>();
  private final List<String> damage = new ArrayList<>();
  private final Map<Long, LogPosition> positions = new HashMap<>();
  private List<String> inventory = List.of();

  /** The last entry that was found, whether or not it can be applied. */
  private long lastIndex = -1;

  /** The last of those entries that has a time of its own. */
  private LogPosition lastTimed = LogPosition.START;

  /** The files show that the node had backed up at least this index. */
  private long knownIndex = -1;

  /** Reads all snapshots and entries, and verifies their checksums. */
  NodeLogBackup(LogBackupFolder folder, long incarnation) throws IOException {
    this.folder = folder;
    this.incarnation = incarnation;
    List<State> listedStates = folder.states();
    TreeMap<Long, Path> files = folder.entryFiles();
    for (State state : listedStates) {
      knownIndex = Math.max(knownIndex, state.after().index());
      try {
        SnapshotFile.verify(state.file());
        states.add(state);
      } catch (IOException e) {
        recordDamage(state.file(), e);
      }
    }
    for (Map.Entry<Long, Path> file : files.entrySet()) {
      long before = file.getKey() - 1;
      knownIndex = Math.max(knownIndex, before);
      // A node leaves a gap only by continuing from a snapshot, or by expiring what precedes one.
      if (before > lastIndex
          && listedStates.stream().noneMatch(state -> state.after().index() == before)
          && (listedStates.isEmpty() || listedStates.getFirst().after().index() < before)) {
        damage.add("The entries or the snapshot before %s are missing.".formatted(file.getValue()));
      }
      try {
        scanSegment(file.getValue(), before, files.higherKey(file.getKey()));
      } catch (IOException e) {
        recordDamage(file.getValue(), e);
        knownIndex = Math.max(knownIndex, Math.max(before, lastIndex) + 1);
      }
    }
    if (files.isEmpty() && Files.isDirectory(folder.path())) {
      damage.add(folder.path() + " has no file of entries.");
      knownIndex++;
    }
    try {
      inventory = folder.readInventory();
    } catch (IOException e) {
      recordDamage(folder.path(), e);
    }
  }

  private void recordDamage(Path file, IOException failure) throws IOException {
    if (failure instanceof NoSuchFileException) {
      // It has expired since it was listed, so the listing is out of date.
      throw failure;
    }
    if (!(failure instanceof DamagedSnapshotException)) {
      damage.add(file + " cannot be read: " + failure + ".");
    } else if (BackupDecryption.isAgeFile(file)) {
      damage.add(file + " cannot be decrypted: it is damaged, or needs another private key.");
    } else {
      damage.add(String.valueOf(failure.getMessage()));
    }
  }

  private void scanSegment(Path file, long before, @Nullable Long nextFile) throws IOException {
    try (BackupSegmentReader reader = new BackupSegmentReader(file, incarnation)) {
      List<EntryRange> result = new ArrayList<>();
      LogPosition last = new LogPosition(0, before, lastTimed.wallMillis());
      for (Entry entry = reader.nextEntry(); entry != null; entry = reader.nextEntry()) {
        boolean follows = entry.position().index() == last.index() + 1;
        if (!follows && reader.kind() == Kind.PLAIN) {
          damage.add("%s is damaged at entry %d.".formatted(file, last.index() + 1));
        }
        last = last.advanceTo(entry);
        LogPosition first = follows && !result.isEmpty() ? result.removeLast().first() : last;
        result.add(new EntryRange(file, incarnation, first, last));
        lastIndex = Math.max(lastIndex, last.index());
        lastTimed = entry.wallMillis() != 0 && last.index() > lastTimed.index() ? last : lastTimed;
      }
      knownIndex = Math.max(knownIndex, last.index());
      if (reader.skippedDamage() && !isTailRewritten(last.index(), nextFile)) {
        damage.add("%s is damaged at entry %d.".formatted(file, last.index() + 1));
        knownIndex = Math.max(knownIndex, last.index() + 1);
      }
      switch (reader.kind()) {
        case PLAIN -> ranges.addAll(result);
        case ENCRYPTED ->
            damage.add(
                file + " is encrypted for another key. Add that private key to the identity file.");
        case UNKNOWN -> damage.add(file + " has a damaged header, or is from another history.");
      }
    }
  }

  /**
   * After a crash, the node writes the entries of a damaged tail again, to the next file.
   *
   * @param nextFile the index at which the next file begins; null if there is none
   */
  static boolean isTailRewritten(long lastIntactIndex, @Nullable Long nextFile) {
    return nextFile != null && nextFile <= lastIntactIndex + 1;
  }

  LogBackupFolder folder() {
    return folder;
  }

  long incarnation() {
    return incarnation;
  }

  /** The snapshots whose checksums match, the oldest first. */
  List<State> states() {
    return states;
  }

  List<String> inventory() {
    return inventory;
  }

  List<String> damage() {
    return damage;
  }

  @Nullable EntryRange rangeWith(long index) {
    return ranges.stream().filter(range -> range.contains(index)).findFirst().orElse(null);
  }

  /** Whether it has this very entry, so that its later entries continue the same history. */
  boolean includes(LogPosition position) throws IOException, InterruptedException {
    EntryRange range = rangeWith(position.index());
    if (range != null && !positions.containsKey(position.index())) {
      positions.put(position.index(), range.positionOf(position.index()));
    }
    return position.equals(positions.get(position.index()));
  }

  /** Whether this node had backed up more than a restore that ends at a position brings back. */
  boolean extendedBeyond(LogPosition end) {
    // A later time at a lower index is the history that followed a rollback.
    boolean superseded =
        end.index() <= lastTimed.index() && end.wallMillis() > lastTimed.wallMillis();
    return end.wallMillis() < lastTimed.wallMillis() || (end.index() < knownIndex && !superseded);
  }
}
