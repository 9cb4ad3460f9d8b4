package io.seatkeeper.server.payment.tills;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.UnswitchedServer;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reservation during a rolling upgrade, while nodes of the previous release may read it. */
class TillBeforeTheLedgerTest {
  @TempDir private static Path directory;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;
  private Object awaited;

  @BeforeAll
  static void start() throws IOException {
    server = UnswitchedServer.start(directory, NodeBuildInfo.MINIMUM_VERSION);
  }

  @BeforeEach
  void reserve() {
    shop = TestShop.open(server, "old" + ++events);
    succeeded(server.put(shop.path("/payment-ways"), "{\"counter\":{\"days\":3}}"));
    order = shop.order("Stalls-A-1");
    awaited = succeeded(shop.step(order, "payment", "{\"way\":\"counter\"}")).json("payment");
  }

  @Test
  void shouldCollectItAsThePreviousReleaseDoes() {
    String opening = JsonObject.of("name", "Till", "currency", "EUR", "change", 0).encode();
    String till = "/v1/tills/" + succeeded(server.post("/v1/tills", opening)).json("till");
    JsonObject cash = JsonObject.of("event", shop.event(), "order", order.order(), "way", "cash");

    assertThat(server.post(till + "/payments", cash.encode()).json("payment")).isEqualTo(awaited);
    assertThat(server.post(till + "/closing", "{\"counted\":0}").number("expected"))
        .isEqualTo(6750);
  }

  @Test
  void shouldTakeNoCardForIt() {
    assertThat(shop.pay(order, TestCard.SUCCEEDS).code()).isEqualTo("BEHAVIOUR_TOO_OLD");
  }
}
