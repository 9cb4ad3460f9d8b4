package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's payment provider compiles against the built jar and takes a payment. */
@Tag("integration")
class PaymentProviderExampleTest {
  private static final String KEY_LINE = "Secret key: ";

  @Test
  void shouldCaptureAPaymentThroughTheExampleProvider(@TempDir Path folder) throws Exception {
    int port = FreePort.any();
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + Repository.path("server/target/jvm.options"),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Repository.path("server/target/seatkeeper-server.jar").toString(),
            Repository.path("examples/PaymentProviderExample.java").toString());

    try (Program example =
        Program.run(command, folder, folder.resolve("data").toString(), String.valueOf(port))) {
      example.awaitOutput("the node listens", output -> output.contains("Listening on port"));
      String key =
          example
              .output()
              .lines()
              .filter(line -> line.startsWith(KEY_LINE))
              .findFirst()
              .orElseThrow()
              .substring(KEY_LINE.length());
      try (ApiClient client = new ApiClient(URI.create("http://127.0.0.1:" + port), key)) {
        assertThat(buy(client)).contains("\"captured\"", "example_");
      }
    }
  }

  /** Pays for one seat by card, and returns the order. */
  private static String buy(ApiClient client) {
    client.putOnSale("gala", "Gala", TestVenue.DRAWING.getBytes(UTF_8), "");
    client.put("/v1/events/gala/prices", TestShop.PRICES);
    JsonObject token = JsonObject.of("holdToken", client.token(600_000));
    client.post(
        "/v1/events/gala/holds", token.copy().put("objects", List.of("Stalls-A-1")).encode());
    JsonObject order = new JsonObject(client.post("/v1/events/gala/orders", token.encode()));
    String path = "/v1/events/gala/orders/" + order.getString("order");
    client.post(
        path + "/payment",
        JsonObject.of(
                "key", order.getString("key"), "card", JsonObject.of("number", "4242424242424242"))
            .encode());
    return client.get(path);
  }
}
