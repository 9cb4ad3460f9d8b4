package io.seatkeeper.server.sales.waitingroom;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestLine;
import io.seatkeeper.server.http.TestLine.Kept;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.sales.waitingroom.draw.TestBeacon;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What happens to a line on an evening: pauses, postponements, the last seconds, the organiser's
 * hand.
 */
class LineEveningTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Started("startAdjustable")
  private static TestServer server;

  @BeforeAll
  static void start() {
    server.createEvent("house-is-there");
  }

  @Test
  void shouldKeepAdmittedBuyersAndTheirSeatsThroughALongPause() {
    TestLine line = TestLine.open(server, "paused", ",'insideMillis':60000");
    String looking = line.enter(line.join());
    String holding = line.enter(line.join());
    succeeded(line.hold(holding, "Stalls-A-1"));
    String elsewhere =
        succeeded(server.post("/v1/hold-tokens", "{\"holdMillis\":62000}"))
            .json("holdToken")
            .toString();

    Response paused = line.turn("paused");
    server.advanceUntil(
        "more than their time has passed",
        Duration.ofSeconds(1),
        () -> line.leftMillis(elsewhere) == 0);
    line.turn("on-sale");

    assertThat(paused.body()).contains("The pause affects 0 people in the queue");
    assertThat(line.leftMillis(holding)).isBetween(1L, 66_000L);
    assertThat(line.hold(looking, "Stalls-A-1").status()).isEqualTo(409);
    assertThat(line.hold(looking, "Stalls-A-2").status()).isEqualTo(201);
  }

  @Test
  void shouldAddTimeOnceForARepeatedRequest() {
    TestLine line = TestLine.open(server, "longer", ",'insideMillis':60000");
    String token = line.enter(line.join());

    IntStream.range(0, 2)
        .forEach(_ ->
            succeeded(
                server.send(
                    "POST",
                    "/v1/events/longer/waiting-room/extensions",
                    server.secretKey(),
                    "{\"millis\":300000}",
                    Map.of("Idempotency-Key", "one-extension"))));

    assertThat(line.leftMillis(token)).isBetween(300_001L, 360_000L);
  }

  @Test
  void shouldAdmitAGivenNumberWhileAdmissionIsPaused() {
    TestLine line = TestLine.open(server, "by-hand", "");
    succeeded(line.put("/waiting-room/door", "{'paused':true}"));
    Kept first = line.join();
    Kept second = line.join();

    succeeded(line.post("/waiting-room/calls", "{'people':1}"));

    assertThat(line.tryEntry(first).status()).isEqualTo(201);
    assertThat(line.tryEntry(second).code()).isEqualTo("NOT_YOUR_TURN");
  }

  @Test
  void shouldShowAMessageToAllWaitingVisitorsUntilItIsRemoved() {
    TestLine line = TestLine.open(server, "told", "");

    succeeded(line.put("/waiting-room/message", "{'text':' <b>Soon</b> '}"));
    line.await("message", "<b>Soon</b>");
    succeeded(line.put("/waiting-room/message", "{'text':''}"));

    server.advance(Duration.ofSeconds(1));
    Until.holds("it is gone", () -> !line.read("/line").containsKey("message"));
  }

  @Test
  void shouldReportThatAShowIsCancelled() {
    TestLine line = TestLine.open(server, "off", "");

    succeeded(line.put("/calling-off", "{'note':'The singer is ill.'}"));

    assertThat(line.await("state", "over").getString("calledOff")).isEqualTo("The singer is ill.");
    assertThat(line.join().place().code()).isEqualTo("ROOM_NOT_OPEN");
  }

  @Test
  @Tag("integration")
  void shouldGiveNewcomersADrawOfTheirOwnAfterAPostponement() {
    TestLine line = TestLine.draft(server, "postponed", ",'drawBeforeMillis':200");
    line.opensIn(600_000);
    line.await("state", "open");
    Kept early = line.join();
    succeeded(line.put("/waiting-room", "{'on':true,'puzzleBits':0,'drawBeforeMillis':300000}"));
    assertThat(line.opensIn(200_000).body()).contains("The waiting room's draw closes now");
    line.await("state", "drawn");

    assertThat(line.opensIn(86_400_000).body()).contains("enter a separate draw");
    assertThat(line.await("state", "soon").getLong("opensInMillis")).isGreaterThan(82_000_000);
    line.opensIn(600_000);
    line.await("state", "open");
    Kept newcomer = line.join();
    line.turn("on-sale");

    assertThat(newcomer.place().json("late")).isEqualTo(false);
    line.enter(early);
    line.enter(newcomer);
    JsonObject later = line.await("state", "moving").getJsonArray("laterDraws").getJsonObject(0);
    assertThat(later.getMap())
        .containsEntry("before", 1)
        .containsEntry("people", 1)
        .containsKey("seed");
  }

  @Test
  void shouldRejectNewSlipsInTheQuietPeriodButReplayALostResponse() {
    TestLine line = TestLine.draft(server, "quiet", ",'drawBeforeMillis':120000");
    line.opensIn(150_000);
    line.await("state", "open");
    Kept lost = line.join();

    line.opensIn(134_000);
    server.advance(Duration.ofSeconds(1));
    Until.holds("the draw closes soon", () -> line.read("/line").getLong("drawInMillis") < 14_500);
    Kept stranger = line.join(TestLine.secret(), ",'again':true");
    Kept again = line.join(lost.secret(), ",'again':true");

    assertThat(stranger.place().code()).isEqualTo("DRAW_CLOSING");
    assertThat(again.place().body()).isEqualTo(succeeded(lost.place()).body());
    assertThat(line.read("/line/draw").getLong("people")).isOne();
    succeeded(line.put("/waiting-room", "{'on':false}"));
  }

  @Test
  void shouldRequireTheSameMinimumWorkOfEveryDraw() {
    List<Long> steps =
        Stream.of("work-1", "work-2")
            .map(
                event -> TestLine.draft(server, event, "").read("/line/draw").getLong("chainSteps"))
            .toList();

    assertThat(steps.getFirst()).isEqualTo(steps.getLast()).isGreaterThanOrEqualTo(240_000_000);
  }

  @Test
  @Tag("integration")
  void shouldAdmitNobodyWithAnInvalidBeaconUntilItIsAbandoned() throws IOException {
    try (TestBeacon beacon = new TestBeacon()) {
      beacon.lie();
      TestLine line =
          TestLine.draft(server, "lied", ",'drawBeforeMillis':100,'beacon':" + beacon.json());
      line.opensIn(600_000);
      line.await("state", "open");
      Kept kept = line.join();
      line.turn("on-sale");
      Until.holds("the beacon is asked again", TIMEOUT, () -> beacon.asked() > 1);
      assertThat(line.tryEntry(kept).code()).isEqualTo("NOT_YOUR_TURN");

      succeeded(line.put("/waiting-room", "{'on':true,'puzzleBits':0,'drawBeforeMillis':100}"));

      line.enter(kept);
      assertThat(line.read("/line/draw").getJsonObject("mixed").fieldNames())
          .containsExactly("beacon", "round");
    }
  }

  @Test
  void shouldRejectABeaconWithAnInvalidKey() {
    TestLine line = TestLine.draft(server, "keyless", "");

    Response rejected =
        line.put("/waiting-room", "{'on':true,'beacon':{'publicKey':'" + "ab".repeat(96) + "'}}");

    assertThat(rejected.json("pointer")).isEqualTo("/beacon/publicKey");
  }
}
