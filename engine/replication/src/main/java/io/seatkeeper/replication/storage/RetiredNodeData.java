package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** The data of a directory's previous node identity, set aside intact in a subfolder. */
final class RetiredNodeData {
  /** The folder in which the replacement node's data is prepared. */
  static final String SUCCESSOR = "heir";

  /**
   * Exists while data is being set aside, and names the target folder. A restart resumes the work.
   */
  private static final String UNDER_WAY = "set-aside.unfinished";

  private static final String FOLDER = "set-aside";

  private final Path root;
  private final Path underWay;

  RetiredNodeData(Path root) {
    this.root = root;
    this.underWay = root.resolve(UNDER_WAY);
  }

  /**
   * Records the intent to set the data aside, until {@link #finish} is called.
   *
   * @param successor whether the replacement node's data is already prepared
   */
  void beginRetirement(boolean successor) throws IOException {
    String name =
        TimeSource.SYSTEM.instant().truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-');
    DurableFiles.replace(
        underWay, (name + "\n" + (successor ? SUCCESSOR + "\n" : "")).getBytes(UTF_8));
  }

  boolean isInProgress() {
    return Files.exists(underWay);
  }

  /** Whether the replacement node's data is already prepared. */
  boolean hasSuccessor() throws IOException {
    return Files.readAllLines(underWay, UTF_8).contains(SUCCESSOR);
  }

  /**
   * Moves the remaining data aside. Deletes personal data, which nobody would erase there.
   *
   * @return the previous identity
   */
  NodeIdentity putAside() throws IOException {
    String name = Files.readAllLines(underWay, UTF_8).getFirst();
    Path folder = root.resolve(FOLDER).resolve(name);
    Path identity = folder.resolve(DataDirectory.FORMED);
    if (!Files.exists(identity)) {
      DurableFiles.createDirectories(folder);
      List<String> parts = new ArrayList<>(DataDirectory.PARTS);
      // The identity comes last: once it is there, all is there.
      parts.addAll(List.of("dropped", "stop", DataDirectory.FORMED));
      move(parts, root, folder);
    }
    NodeIdentity before = NodeIdentity.read(identity);
    DurableFiles.deleteTree(folder.resolve("shards").resolve(NodeIdentity.PEOPLE));
    DurableFiles.deleteTree(
        folder.resolve("raft").resolve(before.groupId(NodeIdentity.PEOPLE).toString()));
    return before;
  }

  /** Sets everything aside, and moves the replacement node's data in. */
  void installSuccessor() throws IOException {
    putAside();
    Path successor = root.resolve(SUCCESSOR);
    List<String> parts = new ArrayList<>(DataDirectory.PARTS);
    parts.add(DataDirectory.TENTATIVE);
    move(parts, successor, root);
    DurableFiles.deleteTree(successor);
    finish();
  }

  private static void move(List<String> parts, Path from, Path to) throws IOException {
    for (String part : parts) {
      if (Files.exists(from.resolve(part))) {
        DurableFiles.rename(from.resolve(part), to.resolve(part));
        DurableFiles.syncDirectory(from);
      }
    }
  }

  /** Everything is aside, and the directory is another node's. */
  void finish() throws IOException {
    Files.delete(underWay);
    DurableFiles.syncDirectory(root);
  }
}
