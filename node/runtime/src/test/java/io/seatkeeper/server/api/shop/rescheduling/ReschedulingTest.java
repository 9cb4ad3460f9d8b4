package io.seatkeeper.server.api.shop.rescheduling;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows an event to a new start. */
@Tag("integration")
class ReschedulingTest {
  private static final String TIMES =
      "'doorsAt':'2099-03-05T18:00:00Z','endsAt':'2099-03-05T22:00:00Z',"
          + "'saleEndsAt':'2099-03-05T17:00:00Z','timeZone':'Europe/Zurich'";
  private static final String MARCH = "'startsAt':'2099-03-05T19:00:00Z'";

  /** The same local time as in March, with summer time in between. */
  private static final String JULY = "'startsAt':'2099-07-05T18:00:00Z'";

  @TempDir private static Path directory;
  @AutoClose private static TestServer server;
  @AutoClose private static TestMailServer smtp;

  @BeforeAll
  static void start() {
    smtp = TestMailServer.open();
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory).withMail(smtp.settings("https://t.example")));
  }

  private static Response put(TestShop shop, String path, String... fields) {
    return server.put(shop.path(path), ("{" + String.join(",", fields) + "}").replace('\'', '"'));
  }

  private static JsonObject describe(TestShop shop, String... fields) {
    return new JsonObject(succeeded(put(shop, "/show", fields)).body()).getJsonObject("show");
  }

  private static Instant inDays(int days) {
    return server.time().instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(days));
  }

  private static String startsAt(Instant time) {
    return "'startsAt':'" + time + "'";
  }

  private static void await(String what, BooleanSupplier condition) {
    server.advanceUntil(what, Duration.ofSeconds(1), condition);
  }

  private static boolean hasFollowUp(TestShop shop, String containing) {
    String name = PendingFollowUp.KIND.prefix() + shop.event();
    return server
        .shard()
        .read(
            view ->
                Stream.ofNullable(view.document(view.workspaces().getFirst().workspace(), name))
                    .anyMatch(
                        each -> new String(each.bytes().toArray(), UTF_8).contains(containing)));
  }

  private static void awaitFollowUp(TestShop shop) {
    await("nothing is left to do", () -> !hasFollowUp(shop, ""));
  }

  /** For a change after which the baseline is kept. */
  private static void awaitWork(TestShop shop) {
    await("only the baseline is left", () -> !hasFollowUp(shop, "\"previousBaseline\":{"));
  }

  private static void awaitSale(TestShop shop, String state) {
    await("the sale is " + state, () -> state.equals(server.get(shop.path("/sale")).json("state")));
  }

  private static List<String> updatesTo(String address) {
    return smtp.emailsTo(address).stream()
        .filter(email -> email.subject().startsWith("Event update"))
        .map(email -> email.text("text/plain"))
        .toList();
  }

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
                .read(
                    view ->
                        view.residentEvents().stream()
                            .noneMatch(
                                each ->
                                    each.key().equals(shop.event()) && each.sale().mayReopen())));
  }

  @ParameterizedTest
  @CsvSource({"tiers, 10", "doors, 40"})
  void shouldMoveOnlyTheTierTimesThatAreStillToCome(String kept, int days) {
    TestShop shop = TestShop.open(server, "tiered-" + kept);
    describe(shop, startsAt(inDays(20)));
    String prices =
        TestShop.PRICES
            .replace("\"Child\"", "\"Child\",\"tier\":{\"until\":\"" + inDays(-1) + "\"}")
            .replace("\"Adult\"", "\"Adult\",\"tier\":{\"until\":\"" + inDays(10) + "\"}");
    succeeded(server.put(shop.path("/prices"), prices));

    describe(shop, startsAt(inDays(50)), "'rescheduling':{'keep':['" + kept + "']}");
    awaitFollowUp(shop);

    assertThat(server.get(shop.path("/prices")).body())
        .contains("\"until\":\"" + inDays(days), "\"until\":\"" + inDays(-1));
  }

  @Test
  void shouldKeepATierWhileAStartInThePastIsCorrected() {
    TestShop shop = TestShop.open(server, "tier-last-year");
    describe(shop, startsAt(inDays(20)));
    String until = "\"until\":\"" + inDays(10) + "\"";
    succeeded(
        server.put(
            shop.path("/prices"),
            TestShop.PRICES.replace("\"Child\"", "\"Child\",\"tier\":{" + until + "}")));

    describe(shop, startsAt(inDays(-345)));
    describe(shop, startsAt(inDays(20)));

    assertThat(server.get(shop.path("/prices")).body()).contains(until);
  }

  private static void setTier(TestShop shop, String times) {
    String tier = "\"Child\",\"tier\":{" + times.replace('\'', '"') + "}";
    succeeded(server.put(shop.path("/prices"), TestShop.PRICES.replace("\"Child\"", tier)));
  }

  private static String period(int fromDays, int untilDays) {
    return "\"from\":\"" + inDays(fromDays) + "\",\"until\":\"" + inDays(untilDays) + "\"";
  }

  @ParameterizedTest
  @ValueSource(ints = {5, -5})
  void shouldReviveATierThatAMistypedStartHasEnded(int from) {
    TestShop shop = TestShop.open(server, "tier-mistyped" + from);
    describe(shop, startsAt(inDays(50)));
    setTier(shop, period(from, 10));
    for (int mistyped : List.of(20, 15)) {
      describe(shop, startsAt(inDays(mistyped)));
      server.advance(Duration.ofMinutes(1));
    }
    assertThat(server.get(shop.path("/prices")).body()).doesNotContain(period(from, 10));

    describe(shop, startsAt(inDays(50)));

    assertThat(server.get(shop.path("/prices")).body()).contains(period(from, 10));
  }

  @Test
  void shouldNotReviveATierThatStaffEndedAfterAnAdvance() {
    TestShop shop = TestShop.open(server, "tier-edited");
    describe(shop, startsAt(inDays(50)));
    setTier(shop, period(5, 40));
    describe(shop, startsAt(inDays(20)));
    setTier(shop, period(-25, -1));

    describe(shop, startsAt(inDays(50)));

    assertThat(server.get(shop.path("/prices")).body()).contains(period(-25, -1));
  }

  private static Opened reserve(TestShop shop, int startsInDays) {
    describe(shop, startsAt(inDays(startsInDays)));
    succeeded(put(shop, "/payment-ways", "'counter':{'hoursBefore':2}"));
    return reserve(shop);
  }

  private static Opened reserve(TestShop shop) {
    Opened order = shop.order("Stalls-A-1");
    String choice =
        JsonObject.of(
                "key",
                order.key(),
                "way",
                "counter",
                "buyer",
                JsonObject.of("mail", "r@example.org"))
            .encode();
    succeeded(
        server.post(
            shop.path("/orders/" + order.order() + "/payment"), choice, server.publicKey()));
    return order;
  }

  private static Instant deadline(TestShop shop, Opened order) {
    return Instant.parse(
        new JsonObject(shop.getAsShop(order).body()).getJsonObject("awaited").getString("until"));
  }

  @ParameterizedTest
  @CsvSource({"60, doors, 60", "10, doors, 10", "60, payment-deadlines, 30", "-3, doors, 30"})
  void shouldMoveAPaymentDeadlineWithTheStart(int days, String kept, int expectedDays) {
    TestShop shop = TestShop.open(server, "due" + days + kept);
    Opened order = reserve(shop, 30);

    describe(shop, startsAt(inDays(days)), "'rescheduling':{'keep':['" + kept + "']}");
    awaitWork(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(expectedDays).minus(Duration.ofHours(2)));
  }

  @Test
  void shouldGiveBackADeadlineThatAMistypedStartHasShortened() {
    TestShop shop = TestShop.open(server, "mistyped");
    Opened order = reserve(shop, 30);
    Instant soon =
        server.time().instant().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);
    describe(shop, startsAt(soon));
    awaitFollowUp(shop);
    assertThat(deadline(shop, order)).isEqualTo(soon);

    describe(shop, startsAt(inDays(30)));
    awaitFollowUp(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(30).minus(Duration.ofHours(2)));
  }

  @Test
  void shouldTakeBackADeadlineThatAnUnfinishedFollowUpHasMoved() {
    TestShop shop = TestShop.open(server, "undone");
    Opened order = reserve(shop, 30);
    describe(shop, startsAt(inDays(60)));
    // This is what the follow-up does to the first of many reservations.
    String until = "{\"until\":\"" + inDays(60).minus(Duration.ofHours(2)) + "\"}";
    succeeded(server.post(shop.path("/orders/" + order.order() + "/extensions"), until));

    describe(shop, startsAt(inDays(30)));
    awaitFollowUp(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(30).minus(Duration.ofHours(2)));
  }

  @Test
  void shouldAdvanceADeadlineWhenAStartInThePastIsCorrected() {
    TestShop shop = TestShop.open(server, "due-last-year");
    Opened order = reserve(shop, 30);
    describe(shop, startsAt(inDays(-355)));
    awaitWork(shop);

    describe(shop, startsAt(inDays(10)));
    awaitFollowUp(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(10).minus(Duration.ofHours(2)));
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

  private static void extend(TestShop shop, Opened order, Instant until) {
    succeeded(
        server.post(
            shop.path("/orders/" + order.order() + "/extensions"),
            JsonObject.of("until", until.toString()).encode()));
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 1", "-9000, 1"})
  void shouldNotShortenAnExtendedDeadlineByPostponingInTwoSteps(int firstHours, int hours) {
    TestShop shop = TestShop.open(server, "twice" + firstHours);
    Opened order = reserve(shop, 10);
    succeeded(put(shop, "/payment-ways", "'counter':{'hoursBefore':48}"));
    extend(shop, order, inDays(10));

    describe(shop, startsAt(inDays(10).plus(Duration.ofHours(firstHours))));
    describe(shop, startsAt(inDays(10).plus(Duration.ofHours(hours))));
    awaitWork(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(10));
  }

  @ParameterizedTest
  @CsvSource({"6, 60, 40", "6, 30, 30", "6, 90, 40"})
  void shouldGiveBackAnExtensionThatAnEarlierStartHasShortened(int first, int last, int due) {
    TestShop shop = TestShop.open(server, "extended" + last);
    describe(shop, startsAt(inDays(60)));
    succeeded(put(shop, "/payment-ways", "'counter':{'days':14,'hoursBefore':0}"));
    Opened order = reserve(shop);
    extend(shop, order, inDays(40));
    describe(shop, startsAt(inDays(first)));
    awaitWork(shop);
    assertThat(deadline(shop, order)).isEqualTo(inDays(first));

    describe(shop, startsAt(inDays(last)));
    awaitWork(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(due));
  }

  @Test
  void shouldGiveBackAnExtensionWhenAPostponementIsTakenBack() {
    TestShop shop = TestShop.open(server, "extended-back");
    Opened order = reserve(shop, 10);
    extend(shop, order, inDays(10));
    describe(shop, startsAt(inDays(60)));
    awaitWork(shop);

    describe(shop, startsAt(inDays(10)));
    awaitWork(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(10));
  }

  /** Replaces the follow-up with one in the form that had no baseline. */
  private static void storeOldFollowUp(TestShop shop, String start, JsonObject fields) {
    JsonObject document =
        JsonObject.of(
                "facts",
                List.of(start, "", "", "", ""),
                "tiers",
                List.of(),
                "notifiesBuyers",
                false)
            .mergeIn(fields);
    StorePaper store =
        new StorePaper(
            server.shard().read(view -> view.workspaces().getFirst().workspace()),
            PendingFollowUp.KIND.prefix() + shop.event(),
            PaperCommand.ANY_REVISION,
            Bytes.copyOf(document.encode().getBytes(UTF_8)));
    var _ = server.shard().submit(Request.unkeyed(store));
    await("it is stored", () -> hasFollowUp(shop, document.encode()));
  }

  @Test
  void shouldCompleteAFollowUpThatHasNoBaseline() {
    TestShop shop = TestShop.open(server, "old-work");
    Opened order = reserve(shop, 30);
    describe(shop, startsAt(inDays(60)), "'rescheduling':{'keep':['payment-deadlines']}");
    String from = inDays(30).toString();

    storeOldFollowUp(
        shop, inDays(60).toString(), JsonObject.of("deadlinesFrom", from, "lastStart", from));
    awaitFollowUp(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(60).minus(Duration.ofHours(2)));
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

  private static String until(Instant time) {
    return "\"until\":\"" + time + "\"";
  }

  @ParameterizedTest
  @CsvSource({"20, 30, 60, 20", "40, 60, 120, 100"})
  void shouldMoveATierAsIfAStartInThePastHadNotBeen(int tier, int first, int last, int expected) {
    TestShop shop = TestShop.open(server, "tier-detour" + tier);
    describe(shop, startsAt(inDays(60)));
    setTier(shop, until(inDays(tier)));
    describe(shop, startsAt(inDays(first)));
    describe(shop, startsAt(inDays(-305)));
    awaitWork(shop);

    describe(shop, startsAt(inDays(last)));

    assertThat(server.get(shop.path("/prices")).body()).contains(until(inDays(expected)));
  }

  @ParameterizedTest
  @ValueSource(ints = {40, -5})
  void shouldMoveTheTierOfACopyWhoseYearIsCorrected(int tier) {
    TestShop shop = TestShop.open(server, "tier-copied" + tier);
    describe(shop, startsAt(inDays(60)));
    setTier(shop, until(inDays(tier)));
    String dates = ("{'dates':[{" + startsAt(inDays(-275)) + "}]}").replace('\'', '"');
    JsonObject copied = new JsonObject(succeeded(server.post(shop.path("/copies"), dates)).body());
    TestShop copy =
        new TestShop(
            server, copied.getJsonArray("items").getJsonObject(0).getString("key"), 600_000);
    server.advance(Duration.ofMinutes(1));

    describe(copy, startsAt(inDays(90)));

    assertThat(server.get(copy.path("/prices")).body()).contains(until(inDays(tier + 30)));
  }

  @Test
  void shouldNotMakeUpForADeclinedTierMoveAtTheNextChange() {
    TestShop shop = TestShop.open(server, "tier-declined");
    describe(shop, startsAt(inDays(60)));
    setTier(shop, until(inDays(40)));
    describe(shop, startsAt(inDays(50)));
    describe(shop, startsAt(inDays(80)), "'rescheduling':{'keep':['tiers']}");

    describe(shop, startsAt(inDays(80).plus(Duration.ofHours(1))));

    assertThat(server.get(shop.path("/prices")).body())
        .contains(until(inDays(30).plus(Duration.ofHours(1))));
  }

  @Test
  void shouldEmailWhoeverBoughtDuringAChangeThatIsUndoneAtOnce() {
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
  private static void awaitLaterEmail(String event) {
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
