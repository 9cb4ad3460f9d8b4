package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.snapshot.SnapshotFile;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One node's backup of one log: states, files with the subsequent entries, and the audit logs,
 * which all states share.
 *
 * @param root the folder of the configuration
 */
record LogBackupFolder(Path root, Path place) {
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
    Path above = Objects.requireNonNull(folder.getParent());
    if (Files.isDirectory(folder)) {
      return;
    }
    if (!above.equals(root)) {
      create(above);
    }
    Files.createDirectory(folder);
    DurableFiles.syncDirectory(above);
  }

  /** The states, the oldest first. */
  List<State> states() throws IOException {
    List<State> states = new ArrayList<>();
    for (Path file : files()) {
      Matcher name = STATE.matcher(String.valueOf(file.getFileName()));
      if (name.matches()) {
        SnapshotId after = new SnapshotId(number(name, 2), number(name, 1));
        states.add(new State(file, after, number(name, 3)));
      }
    }
    states.sort(Comparator.comparingLong(state -> state.after().index()));
    return states;
  }

  Path state(SnapshotId after, long wallMillis) {
    return place.resolve("state-%019d-%d-%d".formatted(after.index(), after.term(), wallMillis));
  }

  /** The files with entries, by the index at which each begins. */
  TreeMap<Long, Path> entries() throws IOException {
    TreeMap<Long, Path> entries = new TreeMap<>();
    for (Path file : files()) {
      Matcher name = ENTRIES.matcher(String.valueOf(file.getFileName()));
      if (name.matches()) {
        entries.put(number(name, 1), file);
      }
    }
    return entries;
  }

  Path entries(long first) {
    return place.resolve("entries-%019d".formatted(first));
  }

  Path trails() {
    return place.resolve("trails");
  }

  /** Lists the files of deleted events. No state names them, so their loss would go unnoticed. */
  void writeInventory(List<String> names) throws IOException {
    Path aside = place.resolve(INVENTORY + LogBackupWriter.UNFINISHED);
    SnapshotFile.write(
        aside,
        sink -> {
          for (String name : names) {
            sink.frame(name.getBytes(UTF_8));
          }
        });
    DurableFiles.rename(aside, place.resolve(INVENTORY));
  }

  /** The listed names; none in a backup of an earlier release. */
  List<String> inventory() throws IOException {
    List<String> names = new ArrayList<>();
    if (Files.exists(place.resolve(INVENTORY))) {
      try (SnapshotFile.Reader reader = new SnapshotFile.Reader(place.resolve(INVENTORY))) {
        for (byte[] name = reader.next(); name != null; name = reader.next()) {
          names.add(new String(name, UTF_8));
        }
      }
    }
    return names;
  }

  private static long number(Matcher name, int group) {
    return Long.parseLong(name.group(group));
  }

  private List<Path> files() throws IOException {
    if (!Files.isDirectory(place)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(place)) {
      return files.toList();
    }
  }
}
