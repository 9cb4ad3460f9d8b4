package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What buyers and holders were told after a restore point is undone only by a decision. */
@Tag("integration")
class LaterEventChangeTest {
  private static final String FIRST = "2099-05-01T19:00:00Z";
  private static final String POSTPONED = "2099-05-08T19:00:00Z";
  private static final String THIRD = "2099-05-15T19:00:00Z";

  @Started private RestoreFixture scene;

  @BeforeEach
  void start() throws IOException {
    announce(FIRST, "Old Hall");
  }

  @Test
  void shouldSellNothingUntilALaterCancellationIsDiscarded() throws Exception {
    scene.markRestorePoint();
    scene.send("PUT", scene.gala.path("/calling-off"), "{}");
    scene.restore(false);

    assertThat(pendingChanges()).containsExactly("cancellation");
    assertThat(scene.get("/v1/restore").number("pending")).isEqualTo(1);
    assertThat(book().code()).isEqualTo("SALE_STOPPED");
    assertThat(scene.server.put(scene.gala.path("/sale/state"), "{\"state\":\"on-sale\"}").code())
        .isEqualTo("EVENT_CHANGE_PENDING");

    assertThat(scene.decide("discard").number("pending")).isZero();

    assertThat(scene.gala.state(scene.buy("ada", "Stalls-A-1"))).isEqualTo("captured");
  }

  @Test
  void shouldKeepAnEventCancelledWhoseLaterDeletionIsDiscarded() throws Exception {
    scene.markRestorePoint();
    scene.gala.pause();
    scene.send("PUT", scene.gala.path("/calling-off"), "{\"note\":\"Storm.\"}");
    scene.send("DELETE", scene.gala.path(""), null);
    scene.restore(true);
    assertThat(pendingChanges()).containsExactly("cancellation", "deletion");

    scene.decideChange("discard", "deletion");
    scene.decide("apply");

    assertThat(scene.get(scene.gala.path("/calling-off")).json("note")).isEqualTo("Storm.");
    assertThat(scene.get(scene.gala.path("/sale")).json("state")).isEqualTo("closed");
  }

  @Test
  void shouldDecideADateAndAVenueSeparately() throws Exception {
    scene.markRestorePoint();
    announce(POSTPONED, "New Hall");
    scene.restore(false);

    assertThat(scene.decideChange("apply", "date").number("pending")).isEqualTo(1);
    assertThat(book().code()).isEqualTo("SALE_STOPPED");
    scene.decideChange("discard", "venue");

    assertThat(scene.get(scene.gala.path("/show")).body()).contains(POSTPONED, "Old Hall");
    succeeded(book());
  }

  @Test
  void shouldApplyThePostponementOfARunWhoseDatesTakeEachOthersTimes() throws Exception {
    String second = addDate(scene.gala.path(""), POSTPONED);
    scene.markRestorePoint();
    JsonObject last =
        JsonObject.of(
            "startsAt",
            "2099-05-15T19:00:00Z",
            "timeZone",
            "UTC",
            "place",
            JsonObject.of("name", "Old Hall"));
    scene.send("PUT", second + "/show", last.encode());
    announce(POSTPONED, "Old Hall");
    scene.restore(false);
    JsonObject alone = JsonObject.of("decision", "apply", "event", "gala");
    assertThat(
            scene
                .send("POST", "/v1/restore/reconciliations", alone.encode())
                .list("eventConflicts"))
        .hasSize(1);

    assertThat(scene.decide("apply").number("pending")).isZero();

    assertThat(scene.get(scene.gala.path("/show")).body()).contains(POSTPONED);
  }

  @Test
  void shouldApplyADateThatWasMeantToShareItsStart() throws Exception {
    addDate(scene.gala.path(""), POSTPONED);
    scene.markRestorePoint();
    moveOntoOtherDate(scene.gala.path(""), POSTPONED);
    scene.restore(false);

    assertThat(scene.decide("apply").number("pending")).isZero();

    assertThat(scene.get(scene.gala.path("/show")).body()).contains(POSTPONED);
  }

  @Test
  void shouldApplySwappedDatesOneByOne() throws Exception {
    String second = restoreBeforeSwap();

    assertThat(decideEvent("apply", "gala").number("decided")).isEqualTo(1);
    assertThat(decideEvent("apply", "gala-2099-05-08").number("pending")).isZero();

    assertThat(scene.get(scene.gala.path("/show")).body()).contains(POSTPONED);
    assertThat(scene.get(second + "/show").body()).contains(FIRST);
  }

  @Test
  void shouldNotDiscardHalfOfASwap() throws Exception {
    restoreBeforeSwap();
    decideEvent("apply", "gala");

    assertThat(scene.decide("discard").list("eventConflicts"))
        .extracting("event")
        .containsExactly("gala-2099-05-08");
  }

  @Test
  void shouldApplyADateThatTakesTheTimeOfACancelledOne() throws Exception {
    String second = addDate(scene.gala.path(""), POSTPONED);
    scene.markRestorePoint();
    scene.send("PUT", second + "/calling-off", "{}");
    announce(POSTPONED, "Old Hall");
    scene.restore(false);

    assertThat(scene.decide("apply").number("pending")).isZero();
  }

  @Test
  void shouldNotDiscardADateWhoseStartARecreatedOneHas() throws Exception {
    scene.markRestorePoint();
    announce(POSTPONED, "Old Hall");
    String replacement = sellCopyOf(scene.gala.path(""));
    scene.restore(false);
    decideEvent("apply", "gala-2099-05-01");

    assertThat(decideEvent("discard", "gala").list("eventConflicts")).hasSize(1);

    moveOntoOtherDate(replacement, THIRD);
    assertThat(decideEvent("discard", "gala").number("pending")).isZero();
  }

  @Test
  void shouldNotDiscardACancellationWhoseReplacementWasRecreated() throws Exception {
    String other = addDate(scene.gala.path(""), POSTPONED);
    scene.markRestorePoint();
    scene.send("PUT", scene.gala.path("/calling-off"), "{}");
    sellCopyOf(other);
    scene.restore(false);

    assertThat(decideEvent("discard", "gala").list("eventConflicts")).hasSize(1);
    assertThat(scene.decide("apply").number("pending")).isZero();
  }

  @Test
  void shouldDiscardADateThatSharedItsStartAtTheRestorePoint() throws Exception {
    moveOntoOtherDate(addDate(scene.gala.path(""), POSTPONED), FIRST);
    scene.markRestorePoint();
    announce(POSTPONED, "Old Hall");
    scene.restore(false);

    assertThat(scene.decide("discard").number("pending")).isZero();
  }

  @Test
  void shouldNotApplyADateWhoseStartADiscardHasKeptTaken() throws Exception {
    restoreBeforeChain();
    decideEvent("discard", "gala-2099-05-08");

    assertThat(scene.decide("apply").list("eventConflicts"))
        .extracting("reason")
        .singleElement()
        .asString()
        .contains("gala-2099-05-08", "Discard this change");
    assertThat(scene.decide("discard").number("pending")).isZero();
  }

  @Test
  void shouldNameTheDateThatMustBeAppliedFirst() throws Exception {
    restoreBeforeChain();

    assertThat(decideEvent("apply", "gala").body()).contains("Apply its later date first");

    decideEvent("apply", "gala-2099-05-08");
    assertThat(decideEvent("apply", "gala").number("pending")).isZero();
  }

  /** The second date has joined the third on purpose, and the first has taken its start. */
  private void restoreBeforeChain() throws Exception {
    String second = addDate(scene.gala.path(""), POSTPONED);
    addDate(scene.gala.path(""), THIRD);
    scene.markRestorePoint();
    moveOntoOtherDate(second, THIRD);
    announce(POSTPONED, "Old Hall");
    scene.restore(false);
  }

  /** Adds a date at the first start and sells a seat there. Returns its path. */
  private String sellCopyOf(String original) {
    String copy = addDate(original, FIRST);
    scene.send("PUT", copy + "/sale/state", "{\"state\":\"on-sale\"}");
    scene.send("POST", copy + "/bookings", "{\"order\":\"late\",\"objects\":[\"Stalls-A-1\"]}");
    return copy;
  }

  /** Returns the path of the second date. */
  private String restoreBeforeSwap() throws Exception {
    String second = addDate(scene.gala.path(""), POSTPONED);
    scene.markRestorePoint();
    moveOntoOtherDate(second, FIRST);
    announce(POSTPONED, "Old Hall");
    scene.restore(false);
    return second;
  }

  private void moveOntoOtherDate(String event, String starts) {
    JsonObject show =
        showAt(starts, "Old Hall").put("rescheduling", JsonObject.of("allowSameTime", true));
    scene.send("PUT", event + "/show", show.encode());
  }

  private Response decideEvent(String decision, String event) {
    JsonObject body = JsonObject.of("decision", decision, "event", event);
    return scene.send("POST", "/v1/restore/reconciliations", body.encode());
  }

  @Test
  void shouldLetADraftFollowTheScheduleThatItGotWhileAChangeWasPending() throws Exception {
    String draft = addDate(scene.gala.path(""), POSTPONED);
    scene.markRestorePoint();
    scene.send("PUT", draft + "/calling-off", "{}");
    scene.restore(true);
    scene.send("PUT", draft + "/sale/schedule", "{\"onSaleAt\":\"2099-01-01T10:00:00Z\"}");

    scene.decide("discard");

    assertThat(scene.get(draft + "/sale").json())
        .containsEntry("state", "scheduled")
        .containsEntry("stopped", false);
  }

  @Test
  void shouldKeepADraftWithAPendingChangeAndItsCopyOffSale() throws Exception {
    String draft = addDate(scene.gala.path(""), POSTPONED);
    scene.markRestorePoint();
    scene.send("PUT", draft + "/calling-off", "{}");
    scene.restore(false);

    String copy = addDate(draft, "2099-05-15T19:00:00Z");
    assertThat(scene.get(copy + "/sale").json("state")).isEqualTo("draft");
    scene.send("POST", scene.gala.path("/run/opening"), "{}");
    assertThat(scene.get(draft + "/sale").json("state")).isEqualTo("draft");
    scene.decide("discard");

    assertThat(scene.get(draft + "/sale").json())
        .containsEntry("state", "draft")
        .containsEntry("stopped", false);
  }

  /** Returns the path of a copy that is a draft. */
  private String addDate(String original, String starts) {
    JsonObject body = JsonObject.of("dates", List.of(JsonObject.of("startsAt", starts)));
    scene.send("POST", original + "/copies", body.encode());
    return "/v1/events/gala-" + starts.substring(0, "2099-05-01".length());
  }

  @Test
  void shouldNotAcceptAStopThatTheDecisionWouldEnd() throws Exception {
    scene.markRestorePoint();
    announce(POSTPONED, "Old Hall");
    scene.restore(true);

    assertThat(scene.server.put(scene.gala.path("/sale/state"), "{\"state\":\"stopped\"}").code())
        .isEqualTo("EVENT_CHANGE_PENDING");
  }

  @Test
  void shouldNotOverwriteADateThatWasSetAfterTheRestore() throws Exception {
    scene.markRestorePoint();
    announce(POSTPONED, "Old Hall");
    scene.restore(false);
    announce("2099-06-01T19:00:00Z", "Old Hall");

    assertThat(scene.decide("apply").list("eventConflicts")).hasSize(1);
    assertThat(scene.get(scene.gala.path("/show")).body()).contains("2099-06-01");
  }

  @Test
  void shouldSellAgainOnceAPostponementIsAppliedAfterTheOldSalesEnd() throws Exception {
    Instant end = scene.server.time().instant().plus(Duration.ofDays(1));
    JsonObject show = JsonObject.of("startsAt", FIRST, "saleEndsAt", end.toString());
    scene.send("PUT", scene.gala.path("/show"), show.encode());
    scene.markRestorePoint();
    show.put("startsAt", POSTPONED).put("saleEndsAt", FIRST);
    scene.send("PUT", scene.gala.path("/show"), show.encode());
    scene.restore(false);
    scene.server.advance(Duration.ofDays(2));
    awaitSale("closed");

    scene.decide("apply");

    awaitSale("on-sale");
  }

  private void awaitSale(String state) {
    scene.server.advanceUntil(
        "the sale is " + state,
        Duration.ofSeconds(1),
        () -> state.equals(scene.get(scene.gala.path("/sale")).json("state")));
  }

  @Test
  void shouldLeaveAPausedSalePausedAfterTheDecision() throws Exception {
    scene.gala.pause();
    scene.markRestorePoint();
    announce(POSTPONED, "Old Hall");
    scene.restore(true);

    scene.decide("apply");

    assertThat(scene.get(scene.gala.path("/sale")).json())
        .containsEntry("state", "paused")
        .containsEntry("stopped", false);
  }

  @Test
  void shouldDeleteAnEventOnlyAfterItsLaterSalesAreDecided() throws Exception {
    scene.send("PUT", scene.gala.path("/show"), "{}");
    scene.markRestorePoint();
    scene.buy("ada", "Stalls-A-1");
    scene.gala.delete();
    scene.restore(true);
    assertThat(scene.decideChange("apply", "deletion").list("eventConflicts")).hasSize(1);

    assertThat(scene.decide("apply").number("pending")).isZero();

    assertThat(scene.get("/v1/deleted-events").body()).contains("\"gala\"");
  }

  @Test
  void shouldNotifyBuyersOfTheRestoredDateWhenALaterOneIsDiscarded() throws Exception {
    scene.buy("ada", "Stalls-A-1");
    scene.markRestorePoint();
    announce(POSTPONED, "Old Hall");
    scene.send("POST", scene.gala.path("/mails"), "{\"kind\":\"changed\"}");
    scene.awaitMails("ada", 2);
    scene.restore(false);

    scene.decide("discard");

    assertThat(scene.awaitMails("ada", 3).getLast().text("text/plain"))
        .containsPattern("May 1\\b|\\b1 May");
  }

  @Test
  void shouldNotifyTheRecipientOfADiscardedTransferAndEndTheInvitation() throws Exception {
    TestResale resale = TestResale.open(scene.server, "club", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");
    scene.markRestorePoint();
    succeeded(resale.transfer(sender, "friend@example.org"));
    Link transfer = resale.transferIn(scene.awaitMails("friend", 1).getFirst().text("text/plain"));
    succeeded(resale.accept(transfer));
    scene.awaitMails("friend", 2);
    scene.restore(false);

    scene.decide("discard");

    assertThat(scene.awaitMails("friend", 3).getLast().text("text/plain")).contains("cancelled");
    assertThat(new TestResale(resale.shop().on(scene.server)).accept(transfer).code())
        .isEqualTo("TRANSFER_UNKNOWN");
  }

  private void announce(String starts, String venue) {
    scene.send("PUT", scene.gala.path("/show"), showAt(starts, venue).encode());
  }

  private static JsonObject showAt(String starts, String venue) {
    return JsonObject.of(
        "startsAt", starts, "timeZone", "UTC", "place", JsonObject.of("name", venue));
  }

  private Response book() {
    return scene.server.post(
        scene.gala.path("/bookings"), "{\"order\":\"staff\",\"objects\":[\"Stalls-A-2\"]}");
  }

  private List<Object> pendingChanges() {
    return scene.get("/v1/restore/later-sales").list("eventChanges").stream()
        .<Object>map(item -> ((Map<?, ?>) item).get("change"))
        .toList();
  }
}
