package io.seatkeeper.server.orders.checkout;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an event's checkout asks of buyers, records and enforces. */
class CheckoutTest {
  private static final String CONSENTS = "/v1/marketing-consents.csv";
  private static final String DIET =
      "{'questions':[{'key':'diet','label':'Diet','type':'text','required':true}]}";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server = smtp.adjustableServerIn(directory);
    succeeded(put("/v1/seller", "{'name':'Club Ltd','terms':'https://club.example/terms'}"));
  }

  private static Response put(String path, String body) {
    return server.put(path, body.replace('\'', '"'));
  }

  private static TestShop open(String event, String checkout) {
    TestShop shop = TestShop.open(server, event);
    succeeded(put(shop.path("/checkout"), checkout));
    return shop;
  }

  private static Response pay(TestShop shop, Opened order, String buyer) {
    String body = new JsonObject(buyer.replace('\'', '"')).put("key", order.key()).encode();
    succeeded(server.send("PUT", shop.path(order, "/buyer"), server.publicKey(), body, Map.of()));
    return shop.pay(order, TestCard.SUCCEEDS);
  }

  private static TestShop limitedToTwo(String event) {
    return limitToTwo(TestShop.open(server, event));
  }

  private static TestShop limitToTwo(TestShop shop) {
    succeeded(server.patch(shop.path(""), "{\"settings\":{\"purchaseLimit\":2}}"));
    return shop;
  }

  @Test
  void shouldCountTheOrdersFromBeforeTheLimit() {
    TestShop shop = TestShop.open(server, "earlier");
    succeeded(pay(shop, shop.order("Stalls-A-1"), "{'mail':'early@example.org'}"));
    succeeded(pay(shop, shop.order("Stalls-A-2"), "{'mail':'Early+2@example.org'}"));

    limitToTwo(shop);

    assertThat(pay(shop, shop.order("Stalls-A-3"), "{'mail':'early@example.org'}").code())
        .isEqualTo("PURCHASE_LIMIT_EXCEEDED");
  }

  @Test
  void shouldCountTheOrdersOfAShopWithoutRejectingThem() {
    TestShop shop = limitedToTwo("own-shop");
    for (String seat : List.of("Stalls-A-1", "Stalls-A-2", "Stalls-A-3")) {
      new TestResale(shop).sell("customer@example.org", seat);
    }

    assertThat(pay(shop, shop.order("Stalls-A-4"), "{'mail':'customer@example.org'}").code())
        .isEqualTo("PURCHASE_LIMIT_EXCEEDED");
  }

  private static boolean hasPurchase(String mail) {
    return copyOf(mail).contains("\"purchase\"");
  }

  private static String copyOf(String mail) {
    return server.post("/v1/people/copy", JsonObject.of("mail", mail).encode()).body();
  }

  private static void importGuest(TestShop shop, String mail) {
    String list = "Name,Email,Seat\nGuest,%s,Stalls-A-1\n".formatted(mail);
    Map<String, String> headers = new HashMap<>(TestServer.freshKey());
    headers.put("Content-Type", "text/csv");
    String path = shop.path("/guest-imports?update=true");
    succeeded(server.send("POST", path, server.secretKey(), list, headers));
    server.advanceUntil("it is counted", Duration.ofSeconds(1), () -> hasPurchase(mail));
  }

  @Test
  void shouldCountAnImportedOrderOnlyForItsCorrectedAddress() {
    TestShop shop = limitedToTwo("reimported");
    importGuest(shop, "mistyped@example.org");

    importGuest(shop, "retyped@example.org");

    assertThat(hasPurchase("mistyped@example.org")).isFalse();
  }

  @Test
  void shouldCountImportedOrders() {
    TestShop shop = limitedToTwo("imported");

    importGuest(shop, "guest@example.org");

    assertThat(
            pay(shop, shop.order("Stalls-A-2", "Stalls-A-3"), "{'mail':'guest@example.org'}")
                .code())
        .isEqualTo("PURCHASE_LIMIT_EXCEEDED");
  }

  @Test
  void shouldRejectAnAddressAboveTheLimitThatIsAddedAfterPaying() {
    TestShop shop = limitedToTwo("afterwards");
    succeeded(pay(shop, shop.order("Stalls-A-1", "Stalls-A-2"), "{'mail':'late@example.org'}"));
    Opened nameless = shop.buy("Stalls-A-3");

    String body = JsonObject.of("key", nameless.key(), "mail", "late@example.org").encode();

    assertThat(
            server
                .send("PUT", shop.path(nameless, "/buyer"), server.publicKey(), body, Map.of())
                .code())
        .isEqualTo("PURCHASE_LIMIT_EXCEEDED");
  }

  @Test
  void shouldCountTheLimitAcrossSpellingsOfOneAddress() {
    TestShop shop = limitedToTwo("limit");
    succeeded(pay(shop, shop.order("Stalls-A-1", "Stalls-A-2"), "{'mail':'ada@example.org'}"));

    assertThat(pay(shop, shop.order("Stalls-A-3"), "{'mail':'Ada+2@example.org'}").code())
        .isEqualTo("PURCHASE_LIMIT_EXCEEDED");
  }

  @Test
  void shouldFindAnAddressWithUnusualCharacters() {
    TestShop shop = TestShop.open(server, "unusual");
    Opened order = shop.order("Stalls-A-1");

    for (String mail : List.of("Jürgen@example.org", "a\\b/c@example.org", "𠮷田@example.org")) {
      succeeded(server.put(shop.path(order, "/buyer"), JsonObject.of("mail", mail).encode()));

      assertThat(copyOf(mail)).as(mail).contains(order.order());
    }
  }

  @Test
  void shouldNotConfuseAddressesWithTheSameHash() {
    TestShop shop = TestShop.open(server, "hashes");
    Opened order = shop.order("Stalls-A-1");

    succeeded(put(shop.path(order, "/buyer"), "{'mail':'an@example.org'}"));

    assertThat("c0@example.org").hasSameHashCodeAs("an@example.org");
    assertThat(copyOf("c0@example.org")).doesNotContain(order.order());
  }

  @Test
  void shouldKeepCountingAnOrderWhoseBuyerRemovesTheAddress() {
    TestShop shop = limitedToTwo("emptied");
    Opened first = shop.order("Stalls-A-1", "Stalls-A-2");
    succeeded(pay(shop, first, "{'mail':'ada@example.org'}"));

    String body = JsonObject.of("key", first.key(), "name", "Ada", "mail", "").encode();
    succeeded(server.send("PUT", shop.path(first, "/buyer"), server.publicKey(), body, Map.of()));

    assertThat(pay(shop, shop.order("Stalls-A-3"), "{'mail':'ada@example.org'}").code())
        .isEqualTo("PURCHASE_LIMIT_EXCEEDED");
  }

  @Test
  void shouldEraseARemovedAddressOnceItIsCorrected() {
    TestShop shop = limitedToTwo("replaced");
    Opened first = shop.order("Stalls-A-1", "Stalls-A-2");
    succeeded(pay(shop, first, "{'mail':'removed@example.org'}"));
    JsonObject body = JsonObject.of("key", first.key(), "name", "Ada", "mail", "");
    succeeded(
        server.send(
            "PUT", shop.path(first, "/buyer"), server.publicKey(), body.encode(), Map.of()));

    succeeded(server.put(shop.path(first, "/buyer"), body.put("mail", "new@example.org").encode()));

    assertThat(pay(shop, shop.order("Stalls-A-3"), "{'mail':'removed@example.org'}").status())
        .isEqualTo(200);
  }

  @Test
  void shouldNotCountACancelledOrderTowardsTheLimit() {
    TestShop shop = limitedToTwo("again");
    Opened first = shop.order("Stalls-A-1", "Stalls-A-2");
    succeeded(pay(shop, first, "{'mail':'ada@example.org'}"));
    succeeded(shop.step(first, "cancellation", "{}"));

    assertThat(pay(shop, shop.order("Stalls-A-3"), "{'mail':'ada@example.org'}").status())
        .isEqualTo(200);
  }

  @Test
  void shouldLetOnlyOneOfConcurrentOrdersReachTheLimit() {
    TestShop shop = limitedToTwo("tabs");
    List<Opened> tabs =
        IntStream.of(1, 3, 5, 7)
            .mapToObj(seat -> shop.order("Stalls-A-" + seat, "Stalls-A-" + (seat + 1)))
            .toList();

    List<Integer> statuses =
        tabs.stream()
            .gather(
                Gatherers.mapConcurrent(
                    4, order -> pay(shop, order, "{'mail':'ada@example.org'}").status()))
            .toList();

    assertThat(statuses).containsOnlyOnce(200);
  }

  @Test
  void shouldSaveABuyerWhoseRecordChangesMeanwhile() {
    TestShop shop = open("concurrent", "{}");
    String path = shop.path(shop.order("Stalls-A-1"), "/buyer");

    List<Integer> statuses =
        IntStream.range(0, 8)
            .boxed()
            .gather(
                Gatherers.mapConcurrent(
                    8, number -> put(path, "{'name':'Ada " + number + "'}").status()))
            .toList();

    assertThat(statuses).containsOnly(200);
  }

  @Test
  void shouldRequireAnAddressForTheLimitIfConfigured() {
    TestShop shop = limitToTwo(open("nameless", "{'limitByMail':true}"));

    assertThat(shop.pay(shop.order("Stalls-A-1"), TestCard.SUCCEEDS).code())
        .isEqualTo("CHECKOUT_INCOMPLETE");
  }

  @Test
  void shouldTakePaymentOnlyOnceTheTermsAreAcceptedAndRecorded() {
    TestShop shop = open("terms", "{'requiresTerms':true}");
    Opened order = shop.order("Stalls-A-1");

    assertThat(pay(shop, order, "{'name':'Ada'}").code()).isEqualTo("CHECKOUT_INCOMPLETE");
    succeeded(pay(shop, order, "{'name':'Ada','acceptsTerms':true}"));
    assertThat(server.get(shop.path(order, "/buyer")).body())
        .contains("https://club.example/terms", "termsAcceptedAt");
  }

  @Test
  void shouldRequireAnAnswerToARequiredQuestion() {
    TestShop shop = open("required", DIET);

    assertThat(pay(shop, shop.order("Stalls-A-1"), "{'name':'Ada'}").code())
        .isEqualTo("CHECKOUT_INCOMPLETE");
  }

  @Test
  void shouldExportAnswersAsTextUntilTheBuyerIsErased() {
    TestShop shop = open("answers", DIET);
    Opened order = shop.order("Stalls-A-1");
    succeeded(pay(shop, order, "{'mail':'bea@example.org','answers':{'diet':'=No nuts'}}"));
    assertThat(server.get(shop.path("/attendees.csv")).body())
        .contains("bea@example.org", "Diet", "'=No nuts");

    succeeded(server.delete(shop.path(order, "/buyer")));

    assertThat(server.get(shop.path("/attendees.csv")).body())
        .contains(order.order())
        .doesNotContain("bea@example.org", "nuts");
  }

  @Test
  void shouldExportOnlyConsentsThatBuyersOfPaidOrdersGave() {
    TestShop shop = open("consent", "{'asksMarketingConsent':true}");
    succeeded(
        pay(shop, shop.order("Stalls-A-1"), "{'mail':'yes@example.org','marketingConsent':true}"));
    succeeded(pay(shop, shop.order("Stalls-A-2"), "{'mail':'silent@example.org'}"));
    succeeded(
        put(
            shop.path(shop.order("Stalls-A-3"), "/buyer"),
            "{'mail':'left@example.org','marketingConsent':true}"));

    assertThat(server.get(CONSENTS).body())
        .contains("yes@example.org", "I can unsubscribe")
        .doesNotContain("silent@", "left@");
  }

  @Test
  void shouldKeepAConsentLongerThanTheBuyer() {
    TestShop shop = open("lasting", "{}");
    succeeded(
        put(
            shop.path("/show"),
            "{'startsAt':'"
                + server.time().instant().plusSeconds(3600).truncatedTo(ChronoUnit.MINUTES)
                + "'}"));
    Opened order = shop.order("Stalls-A-1");
    succeeded(pay(shop, order, "{'mail':'fan@example.org','marketingConsent':true}"));
    succeeded(server.get(CONSENTS));

    server.advanceUntil(
        "the buyer is deleted",
        Duration.ofDays(5),
        () -> !server.get(shop.path(order, "/buyer")).body().contains("fan@"));

    assertThat(server.get(CONSENTS).body()).contains("fan@example.org");
  }

  @Test
  void shouldNotSellYesterdaysEventUntilItsDateIsCorrected() {
    TestShop shop = open("yesterday", "{'closesAfterEvent':true}");
    succeeded(put(shop.path("/show"), "{'startsAt':'2020-03-05T19:30:00Z'}"));
    assertThat(shop.hold(server.token(), "Stalls-A-1").code()).isEqualTo("ONLINE_BOOKING_CLOSED");

    succeeded(put(shop.path("/show"), "{'startsAt':'2099-03-05T19:30:00Z'}"));

    assertThat(shop.hold(server.token(), "Stalls-A-1").status()).isLessThan(300);
  }

  @Test
  void shouldSellALiveEventThatIsOverOnlyOnRequest(@TempDir Path other) {
    try (TestServer live =
        TestServer.start(TestServer.config(other).withWorkspace("main", Mode.LIVE))) {
      TestShop shop = TestShop.open(live, "over");
      succeeded(live.put(shop.path("/show"), "{\"startsAt\":\"2020-03-05T19:30:00Z\"}"));

      assertThat(shop.hold(live.token(), "Stalls-A-1").code()).isEqualTo("ONLINE_BOOKING_CLOSED");
      assertThat(live.get(shop.path("/checkout")).json("closesAfterEvent")).isEqualTo(true);

      succeeded(live.put(shop.path("/checkout"), "{\"closesAfterEvent\":false}"));
      succeeded(shop.hold(live.token(), "Stalls-A-1"));
    }
  }

  @Test
  void shouldKeepSellingAPastEventThatHasNoCheckoutSettings() {
    TestShop shop = TestShop.open(server, "stored");
    succeeded(put(shop.path("/show"), "{'startsAt':'2020-03-05T19:30:00Z'}"));

    assertThat(shop.hold(server.token(), "Stalls-A-1").status()).isLessThan(300);
  }

  @Test
  void shouldNumberReceiptsShortlyAndNeverRenumberThem() {
    TestShop shop = open("a-christmas-carol.2027-01-15", "{'shortReceiptNumbers':true}");
    Opened order = shop.buy("Stalls-A-1");

    assertThat(put(shop.path("/checkout"), "{'shortReceiptNumbers':false}").code())
        .isEqualTo("VALUE_INVALID");
    assertThat(server.get(shop.path(order, "/receipt")).body()).containsPattern("\"E\\d+/0001\"");
  }

  @Test
  void shouldNotExportTheConsentOfAnUnconfirmedAddress() {
    TestShop shop = open("stranger", "{'asksMarketingConsent':true}");
    succeeded(
        put(shop.path("/prices"), TestShop.PRICES.replaceAll("\"amount\": ?\\d+", "\"amount\":0")));

    succeeded(
        pay(
            shop,
            shop.order("Stalls-A-1"),
            "{'mail':'stranger@example.org','marketingConsent':true}"));

    assertThat(server.get(CONSENTS).body()).doesNotContain("stranger@");
  }
}
