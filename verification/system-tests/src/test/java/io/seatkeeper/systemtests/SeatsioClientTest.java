package io.seatkeeper.systemtests;

import io.seatkeeper.core.command.Command.Mode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seats.io's own client for JavaScript, with a node's address in place of theirs. */
@Tag("slow")
class SeatsioClientTest {
  @TempDir private Path folder;

  @Test
  void shouldRespondAsTheSeatsioClientExpects() throws Exception {
    NpmProject shop =
        NpmProject.install(folder, "verification/system-tests/src/test/resources/seatsio");
    try (RunningServer server = new RunningServer(folder.resolve("house"), Mode.LIVE)) {
      server.importDrawing("hall", SmallHall.drawing());
      server.importDrawing("growing", SmallHall.drawing());

      shop.run(
          "node --test --test-reporter=dot shop.test.js",
          "NODE=" + server.url(""),
          "SECRET=" + server.secretKey());
    }
  }
}
