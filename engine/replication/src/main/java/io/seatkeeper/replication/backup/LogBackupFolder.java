package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.backupfile.SignatureFile;
import io.seatkeeper.replication.snapshot.SnapshotFile;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One node's backup of one log: states, files with the subsequent entries, and the audit logs,
 * which all states share.
 *
 * @param root the folder of the configuration
 */
record LogBackupFolder(Path root, Path path) {
  private static final String INVENTORY = "deleted-events";
  private static final Pattern STATE = Pattern.compile("state-(\\d{19})-(\\d{1,19})-(\\d{1,19})");
  private static final Pattern ENTRIES = Pattern.compile("entries-(\\d{19})");

  /**
   * A snapshot of the log's state.
   *
   * @param wallMillis when it was written, which is after everything it shows
   */
  record State(Path file, SnapshotId after, long wallMillis) {}

  /**
   * Creates a folder and its parents, but never the root: if its disk is not mounted, that would
   * write to another disk.
   */
  void create(Path folder) throws IOException {
    Path parent = Objects.requireNonNull(folder.getParent());
    if (Files.isDirectory(folder)) {
      return;
    }
    if (!parent.equals(root)) {
      create(parent);
    }
    Files.createDirectory(folder);
    DurableFiles.syncDirectory(parent);
  }

  /** The states, the oldest first. */
  List<State> states() throws IOException {
    List<State> states = new ArrayList<>();
    for (Path file : DurableFiles.list(path)) {
      Matcher name = STATE.matcher(String.valueOf(file.getFileName()));
      if (name.matches()) {
        SnapshotId after = new SnapshotId(parseNumber(name, 2), parseNumber(name, 1));
        states.add(new State(file, after, parseNumber(name, 3)));
      }
    }
    states.sort(Comparator.comparingLong(state -> state.after().index()));
    return states;
  }

  Path stateFile(SnapshotId after, long wallMillis) {
    return path.resolve("state-%019d-%d-%d".formatted(after.index(), after.term(), wallMillis));
  }

  /** The files with entries, by the index at which each begins. */
  TreeMap<Long, Path> entryFiles() throws IOException {
    TreeMap<Long, Path> entries = new TreeMap<>();
    for (Path file : DurableFiles.list(path)) {
      Matcher name = ENTRIES.matcher(String.valueOf(file.getFileName()));
      if (name.matches()) {
        entries.put(parseNumber(name, 1), file);
      }
    }
    return entries;
  }

  Path entryFile(long first) {
    return path.resolve("entries-%019d".formatted(first));
  }

  boolean isEntryFile(Path file) {
    return path.equals(file.getParent())
        && ENTRIES.matcher(String.valueOf(file.getFileName())).matches();
  }

  /** The index at which the file of entries after this one begins; null if there is none. */
  @Nullable Long firstIndexAfter(Path entryFile) throws IOException {
    return entryFiles().entrySet().stream()
        .filter(other -> other.getValue().compareTo(entryFile) > 0)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  Path inventoryFile() {
    return path.resolve(INVENTORY);
  }

  SignatureFile signaturesOf(Path file) {
    return new SignatureFile(root, file);
  }

  /** Deletes a file, and only then its signatures. */
  void delete(Path file) throws IOException {
    Files.delete(file);
    Files.deleteIfExists(signaturesOf(file).path());
  }

  Path auditFolder() {
    return path.resolve("trails");
  }

  /** Lists the files of deleted events. No state names them, so their loss would go unnoticed. */
  void writeInventory(List<String> names) throws IOException {
    Path tempFile = path.resolve(INVENTORY + LogBackupWriter.UNFINISHED);
    SnapshotFile.write(
        tempFile,
        sink -> {
          for (String name : names) {
            sink.frame(name.getBytes(UTF_8));
          }
        });
    DurableFiles.rename(tempFile, inventoryFile());
  }

  /** The listed names; none in a backup of {@code c1721f29} or {@code 566d684f}. */
  List<String> readInventory() throws IOException {
    List<String> names = new ArrayList<>();
    if (Files.exists(inventoryFile())) {
      try (SnapshotFile.Reader reader = new SnapshotFile.Reader(inventoryFile())) {
        for (byte[] name = reader.nextFrame(); name != null; name = reader.nextFrame()) {
          names.add(new String(name, UTF_8));
        }
      }
    }
    return names;
  }

  private static long parseNumber(Matcher name, int group) {
    return Long.parseLong(name.group(group));
  }
}
