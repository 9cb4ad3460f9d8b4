package io.seatkeeper.server.http;

import java.nio.file.Files;
import java.io.IOException;
import java.nio.file.Path;
import io.seatkeeper.server.keys.SealingKeys;
/** The copy of a node's sealing keys that a careful operator keeps for a restore. */
public final class SavedKeys {
  private SavedKeys() {}

  public static SealingKeys of(TestServer node) throws IOException {
    Path file = node.server().config().node().dataDirectory().resolve(SealingKeys.FILE);
    return Files.exists(file) ? SealingKeys.read(file) : SealingKeys.NONE;
  }
}
