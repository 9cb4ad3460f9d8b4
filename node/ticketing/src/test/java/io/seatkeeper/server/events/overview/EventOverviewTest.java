package io.seatkeeper.server.events.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One request reads what an event's page needs. */
class EventOverviewTest {
  @Started private static TestServer server;

  @BeforeAll
  static void putOnSale() {
    TestShop shop = TestShop.open(server, "gala");
    assertThat(server.put(shop.path("/payment-ways"), "{\"counter\":{\"days\":1}}").status())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "event,''",
    "prices,/prices",
    "sale,/sale",
    "kept,/kept",
    "show,/show",
    "paymentWays,/payment-ways",
    "checkout,/checkout",
    "taxes,/taxes"
  })
  void shouldContainThePublicResponseEvenForASecretKey(String field, String path) {
    String alone = server.send("GET", "/v1/events/gala" + path, null, null, Map.of()).body();

    String overview = server.get("/v1/events/gala/overview").body();

    assertThat(withoutTimes(overview).getJsonObject(field)).isEqualTo(withoutTimes(alone));
  }

  @Test
  void shouldStayOutOfCaches() {
    assertThat(server.get("/v1/events/gala/overview").header("Cache-Control"))
        .isEqualTo("private, no-store");
  }

  @Test
  void shouldRejectAnUnknownEvent() {
    assertThat(server.get("/v1/events/nowhere/overview").code()).isEqualTo("EVENT_UNKNOWN");
  }

  private static JsonObject withoutTimes(String json) {
    return new JsonObject(json.replaceAll("[\\d-]{10}T[\\d:.]+Z", ""));
  }
}
