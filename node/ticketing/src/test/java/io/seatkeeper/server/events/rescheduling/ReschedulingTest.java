package io.seatkeeper.server.events.rescheduling;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new start moves the other times and the sale, and is announced. */
@Tag("integration")
class ReschedulingTest extends ReschedulingFixture {
  @Test
  void shouldMoveUnchangedTimesWithTheStartByTheVenuesClock() {
    TestShop shop = TestShop.open(server, "summer");
    describe(shop, MARCH, TIMES);

    assertThat(describe(shop, JULY, TIMES).getMap())
        .containsEntry("doorsAt", "2099-07-05T17:00:00Z")
        .containsEntry("endsAt", "2099-07-05T21:00:00Z")
        .containsEntry("saleEndsAt", "2099-07-05T16:00:00Z");
  }

  @Test
  void shouldLeaveTimesThatAreKeptOrGivenAnew() {
    TestShop shop = TestShop.open(server, "kept");
    describe(shop, MARCH, TIMES);

    JsonObject show =
        describe(
            shop,
            JULY,
            TIMES.replace("03-05T18:00", "07-05T16:15"),
            "'rescheduling':{'keep':['sales-end']}");

    assertThat(show.getMap())
        .containsEntry("doorsAt", "2099-07-05T16:15:00Z")
        .containsEntry("saleEndsAt", "2099-03-05T17:00:00Z")
        .doesNotContainKey("rescheduling");
  }

  @Test
  void shouldKeepTheDoorsBeforeAStartJustAfterTheClocksGoForward() {
    TestShop shop = TestShop.open(server, "after-hours");
    String doors = "'doorsAt':'2099-03-22T01:30:00Z','timeZone':'Europe/Zurich'";
    describe(shop, "'startsAt':'2099-03-22T02:00:00Z'", doors);

    assertThat(describe(shop, "'startsAt':'2099-03-29T01:00:00Z'", doors).getString("doorsAt"))
        .isEqualTo("2099-03-29T00:30:00Z");
  }

  @ParameterizedTest
  @CsvSource({"doors, /doorsAt", "end, /endsAt"})
  void shouldNameAKeptTimeThatContradictsTheStart(String kept, String field) {
    TestShop shop = TestShop.open(server, "stale-" + kept);
    describe(shop, MARCH, TIMES);

    Response response = put(shop, "/show", JULY, TIMES, "'rescheduling':{'keep':['" + kept + "']}");

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.body()).contains(field);
    assertThat(server.get(shop.path("/show")).body()).doesNotContain("2099-07");
  }

  @Test
  void shouldRejectASalesEndAfterTheEvent() {
    TestShop shop = TestShop.open(server, "overrun");

    assertThat(put(shop, "/show", MARCH, TIMES.replace("03-05T17", "03-06T17")).body())
        .contains("Sales must not end after the event ends.");
  }

  @Test
  void shouldRejectASaleThatEndsBeforeItOpensWhicheverIsSetLast() {
    succeeded(server.post("/v1/events", "{\"key\":\"never\",\"chart\":\"house\",\"draft\":true}"));
    TestShop shop = new TestShop(server, "never", 600_000);
    describe(shop, MARCH, TIMES);

    assertThat(put(shop, "/sale/schedule", "'onSaleAt':'2099-03-05T17:30:00Z'").body())
        .contains("before the general sale starts");
    succeeded(put(shop, "/sale/schedule", "'onSaleAt':'2099-03-01T10:00:00Z'"));
    assertThat(put(shop, "/show", "'startsAt':'2099-02-05T19:00:00Z'", TIMES).body())
        .contains("before the general sale starts");
  }

  @Test
  void shouldReopenASaleThatEndedBeforeThePostponement() {
    TestShop shop = TestShop.open(server, "reopened");
    String ended = "'saleEndsAt':'" + inDays(-1) + "'";
    describe(shop, startsAt(inDays(1)), ended);
    awaitSale(shop, "closed");

    describe(shop, startsAt(inDays(30)), ended);

    awaitSale(shop, "on-sale");
    assertThat(shop.state(shop.buy("Stalls-A-1"))).isEqualTo("captured");
  }

  @Test
  void shouldReopenASaleThatWasArchivedBeforeThePostponement() {
    TestShop shop = TestShop.open(server, "archived");
    String ended = "'saleEndsAt':'" + inDays(-2) + "'";
    describe(shop, startsAt(inDays(-1)), ended);
    awaitSale(shop, "closed");
    TestArchives.all(server, shop.event());

    describe(shop, startsAt(inDays(30)), ended);

    awaitSale(shop, "on-sale");
  }

  @ParameterizedTest
  @CsvSource({"/sale/state, state, '\"closed\"'", "/calling-off, returnMoney, false"})
  void shouldNotReopenASaleThatStaffClosedOrCancelled(String path, String field, String value) {
    TestShop shop = TestShop.open(server, "final-" + field.length());
    describe(shop, "'saleEndsAt':'" + inDays(-1) + "'");
    awaitSale(shop, "closed");

    succeeded(put(shop, path, "'" + field + "':" + value));

    await(
        "it is closed for good",
        () ->
            server
                .shard()
                .read(view ->
                    view.residentEvents().stream()
                        .noneMatch(
                            each -> each.key().equals(shop.event()) && each.sale().mayReopen())));
  }

  @Test
  void shouldFollowUpOnTheNewDateOfAnEventThatWasPostponedWithoutOne() {
    TestShop shop = TestShop.open(server, "undated");
    Opened order = reserve(shop, 30);
    TestResale gala = TestResale.open(server, "undated-gala", 1);
    describe(gala.shop(), MARCH);
    gala.sell("undated@example.org", "A-1");
    describe(shop);
    describe(gala.shop());
    await("the buyer is told", () -> updatesTo("undated@example.org").size() == 1);
    server.advance(Duration.ofMinutes(1));

    describe(shop, startsAt(inDays(60)));
    describe(gala.shop(), JULY);
    awaitFollowUp(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(60).minus(Duration.ofHours(2)));
    await("the buyer is told again", () -> updatesTo("undated@example.org").size() == 2);
    assertThat(updatesTo("undated@example.org").getLast()).contains("July");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldMoveTheTimesOfAWithdrawnStartToTheNextOne(boolean sendsOldTimes) {
    TestShop shop = TestShop.open(server, "withdrawn-" + sendsOldTimes);
    String times = sendsOldTimes ? TIMES : "'timeZone':'Europe/Zurich'";
    describe(shop, MARCH, TIMES);
    describe(shop, TIMES);
    awaitWork(shop);
    describe(shop, times, "'place':{'name':'New Hall'}");

    assertThat(describe(shop, JULY, times).getMap())
        .containsEntry("doorsAt", "2099-07-05T17:00:00Z")
        .containsEntry("endsAt", "2099-07-05T21:00:00Z")
        .containsEntry("saleEndsAt", "2099-07-05T16:00:00Z");
  }

  @Test
  void shouldEndNothingWhileTheStartIsWithdrawn() {
    TestShop shop = TestShop.open(server, "endless");
    String ended = "'endsAt':'" + inDays(-1) + "','saleEndsAt':'" + inDays(-2) + "'";
    describe(shop, startsAt(inDays(-2)), ended);
    awaitSale(shop, "closed");

    assertThat(describe(shop, ended).getMap()).doesNotContainKeys("endsAt", "saleEndsAt");

    awaitSale(shop, "on-sale");
    assertThat(server.get(shop.path("/run")).body()).doesNotContain("\"past\"");
  }

  @Test
  void shouldNotLockAnEventThatHasOnlyAnEndAsPast() {
    TestShop shop = TestShop.open(server, "only-an-end");

    describe(shop, "'endsAt':'" + inDays(-1) + "'");

    assertThat(succeeded(server.get(shop.path("/run"))).body()).doesNotContain("\"past\"");
  }

  @Test
  void shouldLeaveASalesEndThatWasSetWhileTheStartWasWithdrawn() {
    TestShop shop = TestShop.open(server, "set-undated");
    String salesEnd = "'saleEndsAt':'2099-06-01T10:00:00Z'";
    describe(shop, MARCH, TIMES);
    describe(shop, TIMES);
    describe(shop, salesEnd);

    assertThat(describe(shop, JULY, salesEnd).getString("saleEndsAt"))
        .isEqualTo("2099-06-01T10:00:00Z");
  }

  @Test
  void shouldMoveTheTimesOfAStartThatWasWithdrawnWithoutABaseline() {
    TestShop shop = TestShop.open(server, "old-undated");
    String salesEnd = "'saleEndsAt':'" + inDays(29) + "'";
    describe(shop, salesEnd);
    storeOldFollowUp(shop, "", JsonObject.of("lastStart", inDays(30).toString()));

    assertThat(describe(shop, startsAt(inDays(60)), salesEnd).getInstant("saleEndsAt"))
        .isEqualTo(inDays(59));
  }

  @Test
  void shouldEmailAnyoneWhoBoughtDuringAChangeThatIsUndoneAtOnce() {
    TestResale gala = TestResale.open(server, "slip", 1);
    describe(gala.shop(), MARCH);

    describe(gala.shop(), JULY);
    gala.sell("slip@example.org", "A-1");
    describe(gala.shop(), MARCH);
    awaitFollowUp(gala.shop());
    awaitLaterEmail("after-slip");

    assertThat(updatesTo("slip@example.org")).hasSize(1);
  }

  @Test
  void shouldEmailBuyersHoldersAndFansOnceEvenIfStaffAskToo() {
    TestResale gala = TestResale.open(server, "told", 2);
    describe(gala.shop(), MARCH);
    Opened order = gala.sell("buyer@example.org", "A-1", "A-2");
    succeeded(gala.transfer(order, "holder@example.org"));
    await("the friend is invited", () -> !smtp.emailsTo("holder@example.org").isEmpty());
    succeeded(
        gala.accept(
            gala.transferIn(smtp.emailsTo("holder@example.org").getFirst().text("text/plain"))));
    gala.join("fan@example.org", 1);
    List<String> addresses = List.of("buyer@example.org", "holder@example.org", "fan@example.org");

    describe(gala.shop(), JULY);
    await("all are told", () -> addresses.stream().noneMatch(to -> updatesTo(to).isEmpty()));
    succeeded(server.post(gala.shop().path("/mails"), "{\"kind\":\"changed\"}"));
    awaitLaterEmail("after-told");

    assertThat(addresses)
        .allSatisfy(to -> assertThat(updatesTo(to)).singleElement().asString().contains("July"));
  }

  /** The outbox sends in order, so every earlier email has then arrived. */
  private void awaitLaterEmail(String event) {
    TestResale.open(server, event, 1).sell(event + "@example.org", "A-1");
    await("a later email arrives", () -> !smtp.emailsTo(event + "@example.org").isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "declined | 0 | " + JULY + ",'rescheduling':{'notifyBuyers':false}",
        "subtitle | 0 | " + MARCH + ",'subtitle':'Two acts'",
        "offset | 0 | 'startsAt':'2099-03-05T20:00:00+01:00'",
        "past | 0 | 'startsAt':'2020-03-05T19:00:00Z'",
        "venue | 1 | " + MARCH + ",'place':{'name':'New Hall'}"
      })
  void shouldEmailOnlyAboutAChangeThatBuyersMustKnow(String event, int emails, String fields) {
    TestResale gala = TestResale.open(server, event, 1);
    String place = "'place':{'name':'Old Hall'}";
    describe(gala.shop(), MARCH, place);
    gala.sell(event + "@example.org", "A-1");

    describe(gala.shop(), fields.contains("place") ? fields : fields + "," + place);
    awaitWork(gala.shop());
    awaitLaterEmail("after-" + event);

    await("the email arrives", () -> updatesTo(event + "@example.org").size() >= emails);
    assertThat(updatesTo(event + "@example.org")).hasSize(emails);
  }

  @ParameterizedTest
  @CsvSource({"festival, 2099-07-14T23:00:00Z, true", "night, 2099-07-13T04:00:00Z, false"})
  void shouldNameTheLastDayOnlyOfAnEventOfSeveralDays(String event, String end, boolean named) {
    TestResale gala = TestResale.open(server, event, 1);
    describe(gala.shop(), "'startsAt':'2099-07-12T22:00:00Z','endsAt':'" + end + "'");

    Opened order = gala.sell(event + "@example.org", "A-1");
    await("the tickets arrive", () -> !smtp.emailsTo(event + "@example.org").isEmpty());

    assertThat(gala.tickets(order).getFirst().getJsonObject("show").containsKey("endsAt"))
        .isEqualTo(named);
    assertThat(smtp.emailsTo(event + "@example.org").getFirst().text("text/plain"))
        .containsPattern(named ? "12 Jul 2099, 22:00 – Tue,? 14 Jul 2099, 23:00" : "12 July 2099");
  }
}
