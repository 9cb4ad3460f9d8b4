package io.seatkeeper.server.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's file of sealing keys, to which operators may add lines. A mistyped line is reported and
 * kept, and does not stop the node. Not thread-safe.
 */
final class SealingKeyFile {
  private static final Logger LOG = LoggerFactory.getLogger(SealingKeyFile.class);

  private final Path path;
  private final Set<Integer> reportedLines = new HashSet<>();

  SealingKeyFile(Path dataDirectory) {
    this.path = dataDirectory.resolve(SealingKeys.FILE);
  }

  /** Appends the keys that the file lacks, durably, and returns all that it then has. */
  SealingKeys merge(SealingKeys keys) throws IOException {
    String text =
        Files.exists(path)
            ? new String(Files.readAllBytes(path), UTF_8)
            : SealingKeys.NONE.format();
    SealingKeys storedKeys = SealingKeys.parse(text, this::report);
    String missingLines = keys.linesExcept(storedKeys);
    if (!missingLines.isEmpty()) {
      PrivateFile.write(path, text.stripTrailing() + "\n" + missingLines);
    }
    return storedKeys.with(keys);
  }

  private void report(int line) {
    if (reportedLines.add(line)) {
      LOG.error("Line {} of {} is not a key, or is mistyped. It is ignored", line, path);
    }
  }
}
