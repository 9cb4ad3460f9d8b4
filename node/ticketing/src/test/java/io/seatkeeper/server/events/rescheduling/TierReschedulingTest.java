package io.seatkeeper.server.events.rescheduling;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestShop;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Price tiers follow the start. */
@Tag("integration")
class TierReschedulingTest extends ReschedulingFixture {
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

  private String period(int fromDays, int untilDays) {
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
  void shouldLeaveATierThatWasEditedWhileTheStartWasWithdrawn() {
    TestShop shop = TestShop.open(server, "tier-undated");
    describe(shop, startsAt(inDays(30)));
    setTier(shop, until(inDays(10)));
    describe(shop);
    setTier(shop, until(inDays(100)));

    describe(shop, startsAt(inDays(120)));

    assertThat(server.get(shop.path("/prices")).body()).contains(until(inDays(100)));
  }

  @Test
  void shouldShiftTheTierAndTimesOfACopyWhileTheOriginalsStartIsWithdrawn() {
    TestShop shop = TestShop.open(server, "copy-undated");
    String salesEnd = "'saleEndsAt':'" + inDays(29) + "'";
    describe(shop, startsAt(inDays(30)), salesEnd);
    setTier(shop, until(inDays(10)));
    describe(shop, salesEnd);

    String dates = ("{'dates':[{" + startsAt(inDays(90)) + "}]}").replace('\'', '"');
    JsonObject copied = new JsonObject(succeeded(server.post(shop.path("/copies"), dates)).body());

    String copy = "/v1/events/" + copied.getJsonArray("items").getJsonObject(0).getString("key");
    assertThat(server.get(copy + "/prices").body()).contains(until(inDays(70)));
    assertThat(server.get(copy + "/show").body()).contains("\"saleEndsAt\":\"" + inDays(89));
  }
}
