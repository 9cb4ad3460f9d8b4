package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Until;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class DataNodeMonitorTest {
  private final Vertx vertx = Vertx.vertx();
  private final Context loop = vertx.getOrCreateContext();
  private final FakeDataNode server = new FakeDataNode(vertx);
  private final DataNode node = new DataNode(server.address());
  private final HttpClient client = vertx.createHttpClient();
  private final DataNodeMonitor monitor = new DataNodeMonitor(vertx, client, false, node);

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void shouldKeepANodeReadyUntilItMissesASecondHealthCheck() {
    // Loads the client's classes, which can take longer than a health check may.
    client
        .request(node.requestOptions(HttpMethod.GET, "/", false))
        .compose(HttpClientRequest::send)
        .await();
    checkOnce("it is ready", node::isReady);
    server.silence();

    checkOnce("it missed one check", () -> node.isSuspect() || !node.isReady());
    assertThat(node.isReady()).isTrue();

    checkOnce("it missed two checks", () -> !node.isReady());
    assertThat(node.isDown()).isTrue();
  }

  private void checkOnce(String outcome, BooleanSupplier condition) {
    loop.runOnContext(_ -> monitor.poll());
    Until.holds(outcome, condition);
  }
}
