package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.MetricsAddress;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.testsupport.Started;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Who gets a node's metrics, and where. */
final class MetricsAccessTest {
  @Started private TestServer server;

  @Test
  void shouldServeOnlyDirectRequestsWithoutAKeyInTestMode() {
    Map<String, String> proxied = Map.of("x-forwarded-for", "127.0.0.1");

    assertThat(status("/metrics", null)).isEqualTo(200);
    assertThat(server.send("GET", "/metrics", null, null, proxied).status()).isEqualTo(401);
  }

  @Test
  void shouldNeedALiveSecretKeyAfterGoingLive() {
    Map<String, Object> live = goLive();

    assertThat(status("/metrics", null)).isEqualTo(401);
    assertThat(status("/metrics", (String) live.get("publicKey"))).isEqualTo(403);
    assertThat(status("/metrics", server.secretKey())).isEqualTo(403);
    assertThat(status("/metrics", (String) live.get("secretKey"))).isEqualTo(200);
  }

  @Test
  void shouldShowTestKeysNothingOfALiveCluster() {
    goLive();

    assertThat(status("/v1/cluster/series", server.secretKey())).isEqualTo(403);
    assertThat(status("/v1/cluster/alerts", server.secretKey())).isEqualTo(403);
  }

  @Test
  void shouldServeOnlyMetricsOnTheirOwnPort() throws Exception {
    goLive();
    int port = FreePort.any();
    MetricsAddress.parse("127.0.0.1:" + port).open(server.server().metricsPort(), server.port());

    assertThat(get(port, "/metrics").body()).contains("seatkeeper_");
    assertThat(get(port, "/v1/currencies").statusCode()).isEqualTo(404);
  }

  private Map<String, Object> goLive() {
    return server.post("/v1/real-workspace", "{\"endTrial\":true}").json();
  }

  private int status(String path, @Nullable String key) {
    return server.send("GET", path, key, null, Map.of()).status();
  }

  private static HttpResponse<String> get(int port, String path) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      URI url = URI.create("http://127.0.0.1:" + port + path);
      return client.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());
    }
  }
}
