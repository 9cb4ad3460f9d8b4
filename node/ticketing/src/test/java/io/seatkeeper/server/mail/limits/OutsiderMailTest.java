package io.seatkeeper.server.mail.limits;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.FaultyMailProxy;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Emails that anybody can cause on a live node. */
@Tag("integration")
class OutsiderMailTest {
  private static final String FAILURES = "/v1/mails/failures";

  private final TestMailServer smtp = TestMailServer.open();
  private FaultyMailProxy hindered;
  private TestServer server;
  private TestShop shop;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    hindered = new FaultyMailProxy(smtp);
    // One connection stands for many people, and a 429 must come from the email limit.
    RateLimits usual = RateLimits.DEFAULT;
    RateLimits byAddress =
        new RateLimits(
            Rate.UNLIMITED,
            usual.liveAddress(),
            Rate.UNLIMITED,
            usual.testAddress(),
            usual.publicKey(),
            usual.admission(),
            usual.proxies(),
            false);
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory)
                .withLimits(byAddress)
                .withWorkspace("main", Mode.LIVE)
                .withMail(TestMailServer.settings(hindered.port(), "https://t.example")));
    server.awaitPersonalData();
    shop = TestResale.open(server, "gala", 2).shop();
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
    hindered.close();
    smtp.close();
  }

  @Test
  void shouldShareOneLimitBetweenRoutesAndExemptSecretKeys() {
    useUpTheLimit();

    assertThat(join("one.more", null).status()).isEqualTo(429);
    for (String path : List.of("/v1/mails/orders", "/admin/password-resets")) {
      assertThat(server.post(path, "{\"mail\":\"a@example.org\"}", null).status()).isEqualTo(429);
    }
    assertThat(join("one.more", server.secretKey()).status()).isEqualTo(204);
  }

  @Test
  void shouldAcceptAFreeOrderAboveTheLimitAndSendItsEmailLater() {
    useUpTheLimit();
    succeeded(
        server.put(
            shop.path("/prices"),
            """
            {"currency":"EUR","feePerTicket":0,"feePerOrder":0,
             "ticketTypes":[{"key":"adult","name":"Adult"}],
             "prices":[{"category":"1","ticketType":"adult","amount":0}]}\
            """));
    TestShop.Opened order = shop.order("A-1");
    String buyer = shop.path("/orders/" + order.order() + "/buyer");
    String body = JsonObject.of("mail", "ada@example.org", "key", order.key()).encode();
    succeeded(server.send("PUT", buyer, server.publicKey(), body, Map.of()));

    succeeded(shop.step(order, "payment", "{}"));

    Until.holds("it is held back", () -> server.get(buyer).body().contains("Too many emails"));
    assertThat(smtp.emailsTo("ada@example.org")).isEmpty();
    server.advanceUntil(
        "it has come", Duration.ofMinutes(20), () -> !smtp.emailsTo("ada@example.org").isEmpty());
  }

  @Test
  void shouldListFailuresToFansAndStaffAndResendTheFans() {
    hindered.reject("@example.org", "550 5.1.1 No such user here");
    succeeded(join("fan", null));
    TestStaff.invite(server, "staff@example.org", "door");
    Until.holds("both are listed", () -> server.get(FAILURES).number("total") == 2);
    hindered.reject("nobody", "");

    succeeded(server.post(FAILURES + "/retries", "{}"));

    Until.holds("it has come", () -> smtp.emailsTo("fan@example.org").size() == 1);
    assertThat(server.get(FAILURES).body()).contains("staff@").doesNotContain("fan@");
  }

  @Test
  void shouldEraseTheFailuresOfAFanWhoLeaves() {
    hindered.reject("@example.org", "550 5.1.1 No such user here");
    succeeded(join("fan", null));
    Until.holds("it is listed", () -> server.get(FAILURES).number("total") == 1);
    shop.order("A-1", "A-2");
    String entries = shop.path("/waiting-list/entries");
    Object entry =
        succeeded(server.post(entries, "{\"mail\":\"fan@example.org\",\"quantity\":1}"))
            .json("entry");

    succeeded(server.delete(entries + "/" + entry));

    assertThat(server.get(FAILURES).list("items")).isEmpty();
  }

  @Test
  void shouldLimitTheAddressesOfOneOrderForGood() {
    TestResale resale = new TestResale(shop);
    TestShop.Opened order = resale.sell("ada@example.org", "A-1");
    String ticket = resale.tickets(order).getFirst().getString("ticket");
    String transfer = resale.path(order, "/tickets/" + ticket + "/transfer");
    IntFunction<String> to =
        friend -> JsonObject.of("key", order.key(), "mail", friend + "@example.org").encode();
    IntStream.range(0, 15)
        .forEach(friend -> succeeded(resale.anonymous("PUT", transfer, to.apply(friend))));

    server.advance(Duration.ofHours(2));

    assertThat(resale.anonymous("PUT", transfer, to.apply(15)).code())
        .isEqualTo("TOO_MANY_ADDRESSES");
    assertThat(
            server
                .send(
                    "PUT", resale.path(order, "/buyer"), server.publicKey(), to.apply(15), Map.of())
                .code())
        .isEqualTo("TOO_MANY_ADDRESSES");
    succeeded(resale.anonymous("PUT", transfer, to.apply(14)));
    succeeded(server.put(transfer, "{\"mail\":\"15@example.org\"}"));
  }

  @Test
  void shouldNotCountAnAddressThatIsRejected() {
    TestResale resale = new TestResale(shop);
    resale.sell("full@example.org", "A-1");
    TestShop.Opened order = resale.sell("ada@example.org", "A-2");
    succeeded(server.patch(shop.path(""), "{\"settings\":{\"purchaseLimit\":1}}"));
    succeeded(server.put(shop.path("/checkout"), "{\"limitByMail\":true}"));
    Function<String, TestServer.Response> enter =
        name ->
            server.send(
                "PUT",
                resale.path(order, "/buyer"),
                server.publicKey(),
                JsonObject.of(
                        "key", shop.getAsShop(order).json("key"), "mail", name + "@example.org")
                    .encode(),
                Map.of());

    for (int attempt = 0; attempt < 15; attempt++) {
      assertThat(enter.apply("full").code()).isEqualTo("PURCHASE_LIMIT_EXCEEDED");
    }

    IntStream.range(0, 15).forEach(friend -> succeeded(enter.apply("friend" + friend)));
    assertThat(enter.apply("last").code()).isEqualTo("TOO_MANY_ADDRESSES");
  }

  private void useUpTheLimit() {
    IntStream.range(0, 100).forEach(fan -> succeeded(join("fan" + fan, null)));
  }

  private TestServer.Response join(String name, @Nullable String key) {
    return server.post(
        shop.path("/waiting-list/requests"),
        JsonObject.of("mail", name + "@example.org", "quantity", 1).encode(),
        key);
  }
}
