package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.keys.PrivateFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secret key of a node's operator: kept in a file in the data directory while the node runs,
 * regenerated at each start, and valid only on this node.
 *
 * <p>It restores access for operators whose keys were lost, or revoked by an attacker. Anyone who
 * can read the data directory can read everything anyway.
 *
 * @param url where the node answers on this machine
 */
public record OperatorKey(URI url, String secretKey) {
  private static final Logger LOG = LoggerFactory.getLogger(OperatorKey.class);
  private static final String NAME = "operator.key";

  static String random(Mode mode) {
    return WorkspaceKeys.random("", mode, new SecureRandom()).secretKey();
  }

  void write(Path dataDirectory) throws IOException {
    PrivateFile.write(dataDirectory.resolve(NAME), url + "\n" + secretKey + "\n");
  }

  /** Deletes the key's file. A failure does not stop the node's shutdown. */
  static void delete(Path dataDirectory) {
    try {
      Files.deleteIfExists(dataDirectory.resolve(NAME));
    } catch (IOException e) {
      LOG.warn(
          "Could not delete the operator's key from the data directory; it is no longer valid", e);
    }
  }

  /**
   * The key of the node that runs on a data directory.
   *
   * @throws NoSuchFileException when none does
   * @throws IOException when the file cannot be read
   */
  public static OperatorKey read(Path dataDirectory) throws IOException {
    List<String> lines = Files.readAllLines(dataDirectory.resolve(NAME), UTF_8);
    if (lines.size() < 2) {
      throw new IOException(dataDirectory.resolve(NAME) + " is truncated; restart the node");
    }
    return new OperatorKey(URI.create(lines.get(0)), lines.get(1));
  }
}
