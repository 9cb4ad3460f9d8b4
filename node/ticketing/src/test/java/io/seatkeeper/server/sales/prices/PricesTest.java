package io.seatkeeper.server.sales.prices;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What tickets cost, set and shown over HTTP. */
class PricesTest {
  @Started private static TestServer server;

  @Test
  void shouldShowPricesToEverybody() {
    server.createEvent("priced");

    Response set = put("priced", prices("EUR", "adult", 6500));
    Response shown = server.send("GET", "/v1/events/priced/prices", null, null, Map.of());

    assertThat(set.status()).isEqualTo(200);
    assertThat(set.header("Seatkeeper-Token")).isNotEmpty();
    assertThat(shown.json()).isEqualTo(set.json());
    assertThat(shown.json()).containsEntry("currency", "EUR");
    assertThat(shown.number("currencyDigits")).isEqualTo(2);
    assertThat(shown.number("feePerTicket")).isEqualTo(150);
    assertThat(shown.list("ticketTypes"))
        .isEqualTo(List.of(Map.of("key", "adult", "name", "Adult")));
    assertThat(shown.body()).contains("\"amount\":6500");
  }

  @Test
  void shouldShowPricesToACallerWithAnOutdatedKey() {
    server.createEvent("watched");
    put("watched", prices("EUR", "adult", 6500));
    String revoked = server.publicKey().substring(0, server.publicKey().length() - 4) + "0000";

    for (String header : List.of("Bearer " + revoked, "Basic c2hvcDpzaG9w")) {
      Map<String, String> shown = Map.of("Authorization", header);
      Response prices = server.send("GET", "/v1/events/watched/prices", null, null, shown);

      assertThat(prices.status()).as(header).isEqualTo(200);
      assertThat(prices.body()).contains("\"amount\":6500");
    }
  }

  @Test
  void shouldShowThatNothingCostsAnythingUntilPricesAreSet() {
    server.createEvent("free");

    Response shown = server.get("/v1/events/free/prices");

    assertThat(shown.body())
        .isEqualTo(
            "{\"currency\":\"\",\"currencyDigits\":0,\"feePerTicket\":0,\"feePerOrder\":0,"
                + "\"ticketTypes\":[],\"prices\":[]}");
  }

  @Test
  void shouldReportTheDecimalDigitsOfACurrency() {
    server.createEvent("yen");

    assertThat(put("yen", prices("JPY", "adult", 9000)).number("currencyDigits")).isZero();
  }

  @Test
  void shouldListTheCurrenciesInCirculation() {
    Response currencies = server.send("GET", "/v1/currencies", null, null, Map.of());

    assertThat(currencies.list("items"))
        .contains(
            Map.of("currency", "HUF", "currencyDigits", 2L),
            Map.of("currency", "JPY", "currencyDigits", 0L),
            Map.of("currency", "KWD", "currencyDigits", 3L));
    assertThat(currencies.body()).doesNotContain("XXX");
  }

  @Test
  void shouldRejectACurrencyThatIsNotInCirculation() {
    server.createEvent("money");

    Response unknown = put("money", prices("EUX", "adult", 1));
    Response measure = put("money", prices("XXX", "adult", 1));

    assertThat(unknown.status()).isEqualTo(400);
    assertThat(unknown.code()).isEqualTo("VALUE_INVALID");
    assertThat(unknown.json()).containsEntry("pointer", "/currency");
    assertThat(measure.code()).isEqualTo("VALUE_INVALID");
  }

  @Test
  void shouldRejectPricesThatFitNoTicket() {
    server.createEvent("unfit");

    Response rejected = put("unfit", prices("EUR", "child", 1));

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(rejected.code()).isEqualTo("PRICES_NOT_POSSIBLE");
  }

  @Test
  void shouldLetTheSecretKeyAloneSetPrices() {
    server.createEvent("mine");
    String body = prices("EUR", "adult", 1);

    Response rejected =
        server.send("PUT", "/v1/events/mine/prices", server.publicKey(), body, Map.of());

    assertThat(rejected.code()).isEqualTo("SECRET_KEY_NEEDED");
  }

  private static Response put(String event, String body) {
    String path = "/v1/events/" + event + "/prices";
    return server.put(path, body);
  }

  private static String prices(String currency, String type, long amount) {
    return """
    {"currency":"%s","feePerTicket":150,"feePerOrder":0,
     "ticketTypes":[{"key":"adult","name":"Adult"}],
     "prices":[{"category":"1","ticketType":"%s","amount":%d}]}
    """
        .formatted(currency, type, amount);
  }
}
