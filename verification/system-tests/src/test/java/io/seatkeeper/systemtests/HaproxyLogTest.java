package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testsupport.Until;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What HAProxy, as it is configured for operators, writes of requests that fail. */
@Timeout(120)
class HaproxyLogTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path folder;

  @Test
  void shouldLogNoKeyOfAnOrder() throws Exception {
    List<URI> nobody = List.of(free(), free(), free());
    try (Haproxy haproxy = Haproxy.start(folder.resolve("log"), nobody, Map.of());
        HttpClient client = HttpClient.newHttpClient()) {
      Until.holds("HAProxy listens", TIMEOUT, haproxy::listens);
      URI order = URI.create("http://127.0.0.1:" + haproxy.port() + "/e/gala/order/7?key=secret");

      assertThat(
              client
                  .send(HttpRequest.newBuilder(order).build(), BodyHandlers.discarding())
                  .statusCode())
          .isEqualTo(503);

      Until.holds(
          "it is logged",
          TIMEOUT,
          () -> haproxy.said().contains("\"GET /e/gala/order/7 HTTP/1.1\""));
      assertThat(haproxy.said()).doesNotContain("secret");
    }
  }

  private static URI free() {
    return URI.create("http://127.0.0.1:" + FreePort.any());
  }
}
