package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class WaitingListTest {
  @Started private static ResaleNode node;

  private static Response request(TestResale resale, String mail, int quantity) {
    return resale.anonymous(
        "POST",
        resale.shop().path("/waiting-list/requests"),
        JsonObject.of("mail", mail, "quantity", quantity).encode());
  }

  private static String status(TestResale resale, Link entry) {
    return resale.entry(entry).getString("status");
  }

  private static void cancel(TestResale resale, Opened order) {
    succeeded(resale.shop().step(order, "cancellation", "{}"));
  }

  @Test
  void shouldBeOffByDefault() {
    TestResale resale = new TestResale(TestShop.open(node.server(), "plain"));

    assertThat(node.server().get("/v1/events/plain/waiting-list").json("state")).isEqualTo("off");
    assertThat(request(resale, "plain@example.org", 1).code()).isEqualTo("WAITING_LIST_CLOSED");
  }

  @Test
  void shouldDistinguishSeatsFromStandingPlaces() {
    node.open("seated", 1);
    TestResale.openStanding(node.server(), "unseated", 5);

    assertThat(node.server().get("/v1/events/seated/waiting-list").json("seated")).isEqualTo(true);
    assertThat(node.server().get("/v1/events/unseated/waiting-list").json("seated"))
        .isEqualTo(false);
  }

  @Test
  void shouldGiveAPositionOnlyToAConfirmedAddress() {
    TestResale resale = node.open("confirmed", 1);
    resale.sell("buyer@example.org", "A-1");
    succeeded(request(resale, "slow@example.org", 1));
    Link slow = resale.entryIn(node.mail("slow@example.org", "Confirm"));
    resale.join("quick@example.org", 1);

    assertThat(status(resale, slow)).isEqualTo("unconfirmed");
    assertThat(
            succeeded(resale.anonymous("PUT", slow.path() + "/confirmation", slow.body()))
                .number("position"))
        .isEqualTo(2);
  }

  @Test
  void shouldKeepOneEntryForVariantsOfAnAddress() {
    TestResale resale = node.open("variants", 1);
    resale.sell("buyer@example.org", "A-1");

    assertThat(resale.join("Ada+2@Example.org", 1)).isEqualTo(resale.join("ada@example.org", 1));
    assertThat(resale.demand().getInteger("waiting")).isEqualTo(1);
  }

  @Test
  void shouldRejectAnotherEntrysKey() {
    TestResale resale = node.open("keys", 1);
    resale.sell("buyer@example.org", "A-1");
    Link other =
        new Link(resale.join("one@example.org", 1).path(), resale.join("two@example.org", 1).key());

    assertThat(resale.anonymous("DELETE", other.withKey(), null).code())
        .isEqualTo("ORDER_KEY_NEEDED");
  }

  @Test
  void shouldSellCancelledSeatsToTheFirstFanAndNotToThePublic() {
    TestResale resale = node.open("cancelled", 2);
    Opened first = resale.sell("buyer@example.org", "A-1", "A-2");
    resale.join("pair@example.org", 2);

    cancel(resale, first);

    assertThat(resale.shop().hold(node.server().token(), "A-1").status()).isEqualTo(409);
    String mail = node.mail("pair@example.org", "Tickets are held");
    assertThat(mail).contains("Row A, Seat 1 (Adult)", "Row A, Seat 2 (Adult)", "€134.00");
    Link entry = resale.entryIn(mail);
    assertThat(resale.tickets(resale.pay(resale.claim(entry), "pair@example.org"))).hasSize(2);
    assertThat(status(resale, entry)).isEqualTo("purchased");
    assertThat(node.changes("cancelled", "waiting-list"))
        .contains("waiting-list.changed", "waiting-list.entry-changed");
  }

  @Test
  void shouldPassAnExpiredOfferToTheNextFan() {
    TestResale resale = node.open("expired", 1);
    Opened first = resale.sell("buyer@example.org", "A-1");
    Link asleep = resale.join("asleep@example.org", 1);
    Link next = resale.join("next@example.org", 1);
    cancel(resale, first);
    node.await("the offer starts", () -> status(resale, asleep).equals("offered"));
    Instant expires =
        Instant.parse(resale.entry(asleep).getJsonObject("offer").getString("expiresAt"));

    node.server().advance(Duration.between(node.server().time().instant(), expires).plusSeconds(2));

    node.await("the next fan has it", () -> status(resale, next).equals("offered"));
    assertThat(status(resale, asleep)).isEqualTo("expired");
    assertThat(resale.anonymous("PUT", asleep.path() + "/claim", asleep.body()).code())
        .isEqualTo("OFFER_ENDED");
  }

  @Test
  void shouldSetPlacesAsideWhileOffersArePaused() {
    TestResale resale = node.open("paused", 1);
    Opened first = resale.sell("buyer@example.org", "A-1");
    Link fan = resale.join("patient@example.org", 1);
    resale.set("{\"waitingList\":true,\"paused\":true}");

    cancel(resale, first);

    assertThat(resale.demand().getString("blockedBy")).isEqualTo("paused");
    assertThat(resale.demand().getJsonArray("categories").getJsonObject(0).getMap())
        .containsEntry("wanted", 1)
        .containsEntry("setAside", 1);
    resale.set(TestResale.ALL_ON);
    assertThat(status(resale, fan)).isIn("allocated", "offered");
  }

  @Test
  void shouldSkipAndRemoveAFanWhoseDataWasErased() {
    TestResale resale = node.open("erased", 1);
    Opened first = resale.sell("buyer@example.org", "A-1");
    resale.join("gone@example.org", 1);
    resale.join("stays@example.org", 1);
    String person = "{\"mail\":\"gone@example.org\"}";

    succeeded(node.server().post("/v1/people/removal", person));
    cancel(resale, first);

    node.mail("stays@example.org", "Tickets are held");
    assertThat(node.post().emailsTo("gone@example.org")).isEmpty();
  }

  @Test
  void shouldKeepPositionsInAnArchivedEvent() {
    TestResale resale = node.open("archived", 1);
    resale.sell("buyer@example.org", "A-1");
    resale.join("early@example.org", 1);
    Link late = resale.join("late@example.org", 1);

    TestArchives.group(node.server(), "archived");

    assertThat(resale.entry(late).getInteger("position")).isEqualTo(2);
  }

  @Test
  void shouldNotStartAnOfferWhileMailIsDown(@TempDir Path own) {
    int port;
    try (TestMailServer smtp = TestMailServer.open()) {
      port = smtp.port();
    }
    try (TestServer server =
        TestServer.start(
            TestServer.adjustableConfig(own)
                .withMail(TestMailServer.settings(port, "https://t.example")))) {
      TestResale resale = TestResale.open(server, "gala", 1);
      Opened first = resale.sell("buyer@example.org", "A-1");
      Link fan = resale.join("fan@example.org", 1);
      cancel(resale, first);
      for (int step = 0; step < 8; step++) {
        server.advance(Duration.ofHours(3));
      }
      assertThat(status(resale, fan)).isEqualTo("allocated");
      assertThat(resale.demand().getString("blockedBy")).isEqualTo("mail");

      try (TestMailServer smtp = TestMailServer.at(port)) {
        server.advanceUntil(
            "the offer starts",
            Duration.ofSeconds(20),
            () -> status(resale, fan).equals("offered"));

        assertThat(smtp.emailsTo("fan@example.org")).isNotEmpty();
      }
    }
  }

  @Test
  void shouldMakeOffersWhenATierStartsByItsDate() {
    TestResale resale = node.open("release", 2);
    Instant from = node.server().time().instant().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
    tiers(resale, JsonObject.of("from", from.toString()));
    Link fan = resale.join("release@example.org", 1);
    assertThat(status(resale, fan)).isEqualTo("waiting");

    node.server().advance(Duration.ofMinutes(10));

    node.await("the fan has an offer", () -> status(resale, fan).equals("offered"));
  }

  @Test
  void shouldEndTheLastOfferWhenATierShrinks() {
    TestResale resale = node.open("shrunk", 2);
    Opened sold = resale.sell("buyer@example.org", "A-1", "A-2");
    Link first = resale.join("first-in@example.org", 1);
    Link second = resale.join("second-in@example.org", 1);
    cancel(resale, sold);
    node.await(
        "both have offers",
        () -> status(resale, first).equals("offered") && status(resale, second).equals("offered"));

    tiers(resale, JsonObject.of("quantity", 1));

    node.await("the second waits again", () -> status(resale, second).equals("waiting"));
    assertThat(status(resale, first)).isEqualTo("offered");
  }

  @Test
  void shouldQuoteAReturnedSeatAtTheTierThatIsOnSale() {
    TestResale resale = node.open("dated", 1);
    Opened seller = resale.sell("buyer@example.org", "A-1");
    tiers(resale, JsonObject.of("until", "2020-01-01T00:00:00Z"), new JsonObject());
    Link fan = resale.join("dated@example.org", 1);

    succeeded(resale.offerReturn(seller));

    assertThat(resale.entry(fan).getJsonObject("offer").getJsonObject("price").getLong("total"))
        .isEqualTo(13_000);
  }

  /** The first costs 65.00, and the second twice as much. */
  private static void tiers(TestResale resale, JsonObject... tiers) {
    List<JsonObject> types = new ArrayList<>();
    List<JsonObject> prices = new ArrayList<>();
    for (JsonObject tier : tiers) {
      String key = types.isEmpty() ? "adult" : "late";
      types.add(JsonObject.of("key", key, "name", key, "tier", tier));
      prices.add(JsonObject.of("category", "1", "ticketType", key, "amount", 6500 * types.size()));
    }
    JsonObject body =
        JsonObject.of(
            "currency",
            "EUR",
            "feePerTicket",
            0,
            "feePerOrder",
            0,
            "ticketTypes",
            types,
            "prices",
            prices);
    succeeded(node.server().put(resale.shop().path("/prices"), body.encode()));
  }
}
