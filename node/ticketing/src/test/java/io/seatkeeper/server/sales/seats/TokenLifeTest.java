package io.seatkeeper.server.sales.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long hold tokens live that nobody has used yet. */
class TokenLifeTest {
  private static final long HOLD_MILLIS = 60_000;
  private static final long QUIET_MILLIS = 3_000;

  @TempDir Path directory;

  @Test
  void shouldNotOutliveTheirLeaseWhenANodeStartsAfterAnIdlePeriod() {
    ServerConfig config = TestServer.adjustableConfig(directory);
    TestServer before = TestServer.start(config);
    String token;
    try (before) {
      before.createEvent("show");
      before.advance(Duration.ofMillis(QUIET_MILLIS));
      token =
          (String)
              before
                  .post("/v1/hold-tokens", "{\"holdMillis\":" + HOLD_MILLIS + "}")
                  .json("holdToken");
    }

    try (TestServer after = before.joinedBy(config)) {
      Response held =
          after.post(
              "/v1/events/show/holds",
              "{\"holdToken\":\"" + token + "\",\"objects\":[\"Stalls-A-1\"]}");

      assertThat(held.status()).as(held.body()).isEqualTo(201);
      assertThat(held.number("remainingMillis")).isBetween(1L, HOLD_MILLIS);
    }
  }
}
