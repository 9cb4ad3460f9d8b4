package io.seatkeeper.server.personaldata.buyers;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who bought an order, over HTTP. */
class BuyersTest {
  @Started private static TestServer server;

  private static Response say(TestShop shop, Opened order, String name, String mail) {
    String body =
        "{\"name\":\"%s\",\"mail\":\"%s\",\"key\":\"%s\"}".formatted(name, mail, order.key());
    return server.send("PUT", shop.path(order, "/buyer"), server.publicKey(), body, Map.of());
  }

  private static Response find(String text) {
    return succeeded(server.post("/v1/people/search", "{\"text\":\"" + text + "\"}"));
  }

  @Test
  void shouldStoreTheBuyerDetailsOfAnOpenOrder() {
    TestShop shop = TestShop.open(server, "said");
    Opened order = shop.order("Stalls-A-1");

    Response buyerResponse = say(shop, order, " Zoë Müller ", "zoe@example.org");

    assertThat(buyerResponse.status()).isEqualTo(200);
    assertThat(server.get(shop.path(order, "/buyer")).json("name")).isEqualTo("Zoë Müller");
    String own = shop.path(order, "/buyer") + "?key=" + order.key();
    assertThat(server.send("GET", own, null, null, Map.of()).json("mail"))
        .isEqualTo("zoe@example.org");
    Instant until = Instant.parse(String.valueOf(buyerResponse.json("keptUntil")));
    assertThat(until).as("nothing is paid").isBefore(Instant.now().plus(3, ChronoUnit.DAYS));
  }

  @Test
  void shouldShowAndChangeABuyerForNobodyElse() {
    TestShop shop = TestShop.open(server, "foreign");
    Opened order = shop.order("Stalls-A-1", "Stalls-A-2");
    Opened other = shop.order("Stalls-B-1");
    succeeded(say(shop, order, "Ada", "ada@example.org"));

    Response changed =
        say(shop, new Opened("", order.order(), other.key()), "Eve", "eve@example.org");
    Response seen =
        server.send("GET", shop.path(order, "/buyer"), server.publicKey(), null, Map.of());

    assertThat(changed.code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(seen.code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(server.get(shop.path(order, "/buyer")).json("name")).isEqualTo("Ada");
  }

  @Test
  void shouldFindBuyersHoweverTheirNamesAreTyped() {
    TestShop shop = TestShop.open(server, "sought");
    Opened order = shop.order("Stalls-A-1");
    succeeded(say(shop, order, "Jürgen Ångström", "j.a@example.org"));

    for (String text :
        new String[] {"juergen", "JURGEN angstrom", "Jürgen", "j.a@", order.order()}) {
      assertThat(find(text).body()).as(text).contains(order.order());
    }
    assertThat(find("juergen else").list("items")).isEmpty();
  }

  @Test
  void shouldExportAndEraseAllDataOfAPerson() {
    TestShop shop = TestShop.open(server, "forgetful");
    Opened first = shop.order("Stalls-A-1");
    Opened second = shop.order("Stalls-A-3");
    Opened other = shop.order("Stalls-B-1");
    succeeded(say(shop, first, "Ida", "ida@example.org"));
    succeeded(say(shop, second, "Ida", "Ida@Example.org"));
    succeeded(say(shop, other, "Bob", "bob@example.org"));
    String ida = "{\"mail\":\"ida@example.org\"}";

    assertThat(succeeded(server.post("/v1/people/copy", ida)).list("items")).hasSize(2);
    assertThat(succeeded(server.post("/v1/people/removal", ida)).number("records")).isEqualTo(2);

    assertThat(server.post("/v1/people/copy", ida).list("items")).isEmpty();
    assertThat(server.get(shop.path(first, "/buyer")).json("name")).isEqualTo("");
    assertThat(server.get(shop.path(other, "/buyer")).json("name")).isEqualTo("Bob");
  }

  @Test
  void shouldKeepPaidBuyersForTheRetentionPeriodAfterTheShow() {
    TestShop shop = TestShop.open(server, "dated");
    String show = "{\"startsAt\":\"2099-03-05T19:30:00Z\"}";
    succeeded(server.put(shop.path("/show"), show));
    Opened order = shop.buy("Stalls-A-1");

    assertThat(succeeded(say(shop, order, "Ada", "")).json("keptUntil"))
        .isEqualTo("2099-04-04T19:30:00Z");
    succeeded(server.put("/v1/people/rule", "{\"days\":5}"));

    assertThat(succeeded(say(shop, order, "Ada", "")).json("keptUntil"))
        .isEqualTo("2099-03-10T19:30:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "\u0639\u0644\u06cc\u200c\u0631\u0636\u0627, \u0639\u0644\u06cc\u200c\u0631\u0636\u0627",
    "\u0dc1\u0dca\u200d\u0dbb\u0dd3, \u0dc1\u0dca\u200d\u0dbb\u0dd3",
    "\u202aAda\u202c, Ada"
  })
  void shouldKeepTheSpellingOfABuyersName(String typed, String kept) {
    TestShop shop = TestShop.open(server, "called-" + kept.hashCode());
    Opened order = shop.order("Stalls-A-1");

    Response buyer = succeeded(say(shop, order, typed, "ada@example.org\u200b"));

    assertThat(buyer.json("name")).isEqualTo(kept);
    assertThat(buyer.json("mail")).isEqualTo("ada@example.org");
  }

  @Test
  void shouldReportAnInvalidAddress() {
    TestShop shop = TestShop.open(server, "wrong");
    Opened order = shop.order("Stalls-A-1");

    for (String mail :
        new String[] {"ada", "@example.org", "a b@example.org", "a@b@c", "a@example.org,b@c.org"}) {
      assertThat(say(shop, order, "Ada", mail).body())
          .as(mail)
          .contains("/mail", "name@example.org");
    }
    assertThat(say(shop, order, "Ada\\nBcc: all", "").body()).contains("/name", "one line");
    assertThat(server.get(shop.path(order, "/buyer")).json("name")).isEqualTo("");
  }

  @Test
  void shouldReportThatNobodyGetsMailWithoutAMailServer() {
    TestShop shop = TestShop.open(server, "mailless");
    Opened order = shop.buy("Stalls-A-1");
    succeeded(say(shop, order, "Ada", "ada@example.org"));

    Response mailResponse = server.post(shop.path(order, "/mails"), "{\"kind\":\"tickets\"}");

    assertThat(mailResponse.code()).isEqualTo("MAIL_NOT_POSSIBLE");
    assertThat(mailResponse.body()).contains("'mail' in the configuration");
    assertThat(server.get(shop.path(order, "/buyer")).json()).doesNotContainKey("mails");
    assertThat(server.get("/v1/mails/reminder").json("sends")).isEqualTo(false);
  }
}
