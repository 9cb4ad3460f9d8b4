package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packed libraries, with a node that is dead and one whose answers get lost. */
@Tag("slow")
class ClientLibrariesTest {
  private static final String SALE =
      """
      import { connect } from './index.js';
      const node = connect({ key: process.env.SECRET, nodes: process.argv.slice(2) });
      const params = { path: { event: 'gala' } };
      const body = { bestAvailable: { count: 1 }, reference: 'cart-17' };
      const { data: { order: { order } } } = await node.POST('/v1/events/{event}/purchases', { params, body });
      await node.POST('/v1/events/{event}/orders/{order}/payments', { params: { path: { event: 'gala', order } }, body: { payment: 'cash-1' } });
      """;

  private final Set<String> asked = ConcurrentHashMap.newKeySet();
  private final HttpClient client = HttpClient.newHttpClient();

  @TempDir private Path folder;
  private RunningServer server;
  private HttpServer lossy;

  @BeforeEach
  void start() throws IOException {
    server = new RunningServer(folder.resolve("house"), Mode.LIVE);
    SmallShow show = new SmallShow(server, "gala");
    show.putOnSale();
    show.setPrices(4500);
    lossy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    lossy.createContext("/", this::loseFirstAnswer);
    lossy.start();
  }

  @AfterEach
  void stop() {
    lossy.stop(0);
    client.close();
    server.close();
  }

  @Test
  void shouldSellOneSeatWithJava() throws Exception {
    Path library = NpmProject.built("seatkeeper-client.jar");
    List<String> command =
        List.of(
            "env",
            "SECRET=" + server.secretKey(),
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            library.toString(),
            Repository.path("examples/SellASeat.java").toString(),
            "gala");

    try (Program example = Program.run(command, folder, nodes().split(" "))) {
      example.awaitEnd(0);
      assertThat(example.output()).contains("S-A-5 is captured");
    }

    assertOneSale();
  }

  @Test
  void shouldSellOneSeatWithTypeScript() throws Exception {
    NpmProject library = NpmProject.install(folder, "clients/typescript");
    Files.writeString(library.folder().resolve("sale.js"), SALE);

    library.run("node sale.js " + nodes(), "SECRET=" + server.secretKey());

    assertOneSale();
  }

  private String nodes() {
    return "http://127.0.0.1:%d http://127.0.0.1:%d"
        .formatted(FreePort.any(), lossy.getAddress().getPort());
  }

  private void assertOneSale() {
    JsonArray orders = new JsonObject(server.get("/v1/orders")).getJsonArray("items");
    assertThat(orders).hasSize(1);
    assertThat(orders.getJsonObject(0).getString("state")).isEqualTo("captured");
    assertThat(orders.getJsonObject(0).getString("reference")).isEqualTo("cart-17");
    assertThat(orders.getJsonObject(0).getJsonArray("lines")).hasSize(1);
    assertThat(asked).hasSize(2);
  }

  /** The node does all that is asked; its first answer for each path becomes a 504. */
  private void loseFirstAnswer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(server.url(path)))
              .POST(BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
      for (String name : List.of("Authorization", "Content-Type", "Idempotency-Key")) {
        request.header(name, exchange.getRequestHeaders().getFirst(name));
      }
      HttpResponse<byte[]> answer =
          client.sendAsync(request.build(), BodyHandlers.ofByteArray()).join();
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(asked.add(path) ? 504 : answer.statusCode(), 0);
      exchange.getResponseBody().write(answer.body());
    }
  }
}
