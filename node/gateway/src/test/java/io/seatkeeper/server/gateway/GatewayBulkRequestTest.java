package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServerRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports that outlast the gateway's usual timeout. */
@Tag("integration")
class GatewayBulkRequestTest extends GatewayCase {
  private final CompletableFuture<HttpServerRequest> inFlight = new CompletableFuture<>();

  @Test
  void shouldWaitForAnImportOnAHealthyNode() throws Exception {
    var response = startImport();

    assertThat(post("/v1/events/e/bookings", "b", "").body()).contains("OUTCOME_UNKNOWN");
    inFlight.get().response().end("imported").await();

    assertThat(response.get().body()).isEqualTo("imported");
  }

  @Test
  void shouldNotWaitForAnImportOnANodeThatIsDown() throws Exception {
    var response = startImport();

    each(FakeDataNode::silence);

    assertThat(response.get().body()).contains("OUTCOME_UNKNOWN");
  }

  private CompletableFuture<HttpResponse<String>> startImport() {
    eachTreats(inFlight::complete);
    var response =
        client.sendAsync(
            request("/v1/events/e/guest-imports").POST(BodyPublishers.ofString("Name")).build(),
            BodyHandlers.ofString());
    await("a node has the import", inFlight::isDone);
    return response;
  }
}
