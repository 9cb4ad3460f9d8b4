package io.seatkeeper.server.events.rescheduling;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payment deadlines follow the start. */
@Tag("integration")
class DeadlineReschedulingTest extends ReschedulingFixture {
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
  void shouldRestoreADeadlineThatAMistypedStartHasShortened() {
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
  void shouldRevertADeadlineThatAnUnfinishedFollowUpHasMoved() {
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

  private void extend(TestShop shop, Opened order, Instant until) {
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
  void shouldRestoreAnExtensionThatAnEarlierStartHasShortened(int first, int last, int due) {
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
  void shouldRestoreAnExtensionWhenAPostponementIsReverted() {
    TestShop shop = TestShop.open(server, "extended-back");
    Opened order = reserve(shop, 10);
    extend(shop, order, inDays(10));
    describe(shop, startsAt(inDays(60)));
    awaitWork(shop);

    describe(shop, startsAt(inDays(10)));
    awaitWork(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(10));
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
  void shouldEndADeadlineThatWasGivenWithoutAStartByTheNewOne() {
    TestShop shop = TestShop.open(server, "due-undated");
    describe(shop, startsAt(inDays(3)));
    succeeded(put(shop, "/payment-ways", "'counter':{'days':14}"));
    describe(shop);
    Opened order = reserve(shop);

    describe(shop, startsAt(inDays(7)));
    awaitWork(shop);

    assertThat(deadline(shop, order)).isEqualTo(inDays(7));
  }
}
