package io.seatkeeper.server.warmup;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestLine;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class SaleActivityTest {
  private static final long HOUR = 3_600_000;

  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    server.createEvent("first");
  }

  @Test
  void shouldFollowTheOpeningsOfPresaleWaitingRoomAndSale() {
    Instant start = server.time().instant().truncatedTo(ChronoUnit.SECONDS);
    long now = start.toEpochMilli();
    TestLine line = TestLine.draft(server, "gala", "");
    succeeded(
        line.put(
            "/sale/schedule",
            "{'onSaleAt':'%2$s','presales':[{'channel':'','code':'FANS','from':'%1$s','until':'%2$s'}]}"
                .formatted(start.plusMillis(HOUR), start.plusMillis(4 * HOUR))));
    try (SaleActivity activity = new SaleActivity(server.router(), () -> 0)) {
      assertThat(activity.sample(now).untilOpeningMillis()).isEqualTo(HOUR);
      assertThat(activity.sample(now + HOUR).untilOpeningMillis()).isEqualTo(2 * HOUR);
      assertThat(activity.sample(now + 5 * HOUR).sinceOpeningMillis()).isEqualTo(HOUR);
      assertThat(line.read("/warm-up").getLong("startsInMillis")).isBetween(HOUR / 2, HOUR * 3 / 4);

      line.turn("draft");

      Until.holds(
          "no opening is left", () -> activity.sample(now).untilOpeningMillis() == Long.MAX_VALUE);
    }
  }

  @Test
  void shouldNoticeAHold() {
    TestShop shop = TestShop.open(server, "show");
    try (SaleActivity activity = new SaleActivity(server.router(), () -> 0)) {
      shop.holdToken("Stalls-A-1");
      Until.holds("the hold is counted", () -> activity.sample(0).buyerActions() == 1);
    }
  }

  @Test
  void shouldNoticeSomebodyJoiningAQueue() {
    TestLine line = TestLine.draft(server, "queue", "");
    line.opensIn(HOUR / 2);
    try (SaleActivity activity = new SaleActivity(server.router(), () -> 0)) {
      long before = activity.sample(server.time().millis()).buyerActions();
      succeeded(line.join().place());
      assertThat(activity.sample(server.time().millis()).buyerActions()).isGreaterThan(before);
    } finally {
      line.turn("closed");
    }
  }

  @Test
  void shouldNoticeARequestThatFails() {
    try (SaleActivity activity = new SaleActivity(server.router(), server.server()::writeCount)) {
      long before = activity.sample(0).buyerActions();

      assertThat(server.post("/v1/events/first/purchases", "{}").status()).isEqualTo(400);

      assertThat(activity.sample(0).buyerActions()).isEqualTo(before + 1);
    }
  }
}
