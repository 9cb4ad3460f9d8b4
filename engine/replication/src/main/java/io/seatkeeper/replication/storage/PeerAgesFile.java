package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with the last known name and data directory age of each other node, one line for each,
 * with a checksum.
 */
public final class PeerAgesFile {
  static final String FILE = "neighbours";

  private static final Logger LOGGER = LoggerFactory.getLogger(PeerAgesFile.class);
  private static final String CHECK = "check ";

  /**
   * Separates id and name, on an extra line with age 0. Builds without names take that line for
   * another node, and preserve it.
   */
  private static final String NAME_SEPARATOR = "/";

  private final Path file;
  private final Map<String, Long> byNode = new ConcurrentSkipListMap<>();
  private final Map<String, String> names = new ConcurrentSkipListMap<>();
  private volatile boolean hasNewNames;
  private String written;

  private PeerAgesFile(Path file) {
    this.file = file;
    this.written = toText();
  }

  /** Reads the file. A damaged one is ignored, because peers report everything again. */
  static PeerAgesFile open(Path file) {
    PeerAgesFile peerAgesFile = new PeerAgesFile(file);
    try {
      if (Files.exists(file)) {
        peerAgesFile.read(Files.readString(file, UTF_8));
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Could not read {}; it will be rewritten", file, e);
    }
    return peerAgesFile;
  }

  private void read(String text) {
    int check = text.lastIndexOf(CHECK);
    if (check < 0
        || !text.substring(check)
            .equals(CHECK + NodeIdentity.checksum(text.substring(0, check)) + "\n")) {
      throw new IllegalArgumentException("its checksum does not match");
    }
    text.substring(0, check)
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(words -> read(words[0], Long.parseLong(words[1])));
    written = text;
  }

  private void read(String node, long age) {
    int separator = node.indexOf(NAME_SEPARATOR);
    if (separator < 0) {
      byNode.put(node, age);
    } else {
      names.put(node.substring(0, separator), node.substring(separator + NAME_SEPARATOR.length()));
    }
  }

  /** The last known age of a node's directory; 0 if unknown. */
  public long ageOf(String node) {
    return byNode.getOrDefault(node, 0L);
  }

  public void recordAge(String node, long age) {
    if (age > 0) {
      byNode.merge(node, age, Math::max);
    }
  }

  /** A node's last known name; empty if unknown. */
  public String nameOf(String node) {
    return names.getOrDefault(node, "");
  }

  public void recordName(String node, String name) {
    if (!name.equals(names.put(node, name))) {
      hasNewNames = true;
    }
  }

  /** Whether a name is not in the file yet. */
  public boolean hasNewNames() {
    return hasNewNames;
  }

  /** Clears all ages, durably. */
  public void clearAges() throws IOException {
    byNode.clear();
    write();
  }

  /** Writes the file if there is something new. */
  public void write() throws IOException {
    hasNewNames = false;
    String text = toText();
    if (!text.equals(written)) {
      DurableFiles.replace(file, text.getBytes(UTF_8));
      written = text;
    }
  }

  private String toText() {
    StringBuilder lines = new StringBuilder();
    byNode.forEach((node, age) -> lines.append(node).append(' ').append(age).append('\n'));
    names.forEach(
        (node, name) -> lines.append(node).append(NAME_SEPARATOR).append(name).append(" 0\n"));
    return lines + CHECK + NodeIdentity.checksum(lines.toString()) + "\n";
  }
}
