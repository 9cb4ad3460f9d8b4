package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How a node stops behind a load balancer. */
@Timeout(180)
class DrainTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long DRAIN_MILLIS = 600_000;

  @TempDir private Path directory;

  @Test
  void shouldServeAllButItsReadinessForAWhileBeforeItStops() throws Exception {
    HttpBounds usual = HttpBounds.DEFAULT;
    HttpBounds draining =
        new HttpBounds(
            usual.requestsInProgress(),
            usual.bodyBytes(),
            usual.blockingRequests(),
            usual.bodyMillis(),
            usual.causalMillis(),
            usual.watchers(),
            DRAIN_MILLIS,
            HttpBounds.DEFAULT.idleMillis(),
            HttpBounds.DEFAULT.proxyIdleMillis());
    try (TestServer node =
        TestServer.start(TestServer.adjustableConfig(directory).withBounds(draining))) {
      assertThat(node.get("/health/ready").status()).isEqualTo(200);

      Thread stopping = Thread.ofPlatform().start(() -> node.server().close());

      Response ready = awaitNotReady(node);

      assertThat(ready.header("retry-after")).isEqualTo("1");
      assertThat(ready.json("ready")).isEqualTo(false);
      assertThat(node.get("/health/live").status()).isEqualTo(200);
      assertThat(node.token()).isNotEmpty();

      Until.holds("it waits", () -> stopping.getState() == Thread.State.TIMED_WAITING);
      Duration rest = TIMEOUT.multipliedBy(2);
      node.advance(Duration.ofMillis(DRAIN_MILLIS).minus(rest));
      assertThat(node.token()).isNotEmpty();
      assertThat(stopping.isAlive()).isTrue();

      node.advance(rest);
      stopping.join(TIMEOUT);
      assertThat(stopping.isAlive()).isFalse();

      assertThatExceptionOfType(IOException.class)
          .isThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), node.port()).close());
    }
  }

  private static Response awaitNotReady(TestServer node) {
    Until.holds("it is not ready", () -> node.get("/health/ready").status() != 200);
    Response ready = node.get("/health/ready");
    assertThat(ready.status()).isEqualTo(503);
    return ready;
  }
}
