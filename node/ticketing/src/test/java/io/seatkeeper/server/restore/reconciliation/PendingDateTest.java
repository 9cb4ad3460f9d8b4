package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While a later date is pending, nothing that cannot be undone follows the restored one. */
@Tag("integration")
class PendingDateTest {
  @Started private RestoreFixture scene;
  private Instant today;

  @BeforeEach
  void start() throws IOException {
    today = scene.server.time().instant().truncatedTo(ChronoUnit.SECONDS);
    startIn(scene.gala, 3);
  }

  @Test
  void shouldRemindNobodyUntilTheDateIsDecided() throws Exception {
    scene.send("PUT", "/v1/mails/reminder", "{\"hours\":48}");
    TestShop other = TestShop.open(scene.server, "other");
    startIn(other, 3);
    scene.buy("ada", "Stalls-A-1");
    buy(other, "grace");
    restoreBeforePostponement(scene.gala);

    scene.server.advance(Duration.ofHours(36));
    awaitReminder("grace");
    assertThat(scene.awaitMails("ada", 1)).noneMatch(PendingDateTest::isReminder);

    scene.decide("discard");
    awaitReminder("ada");
  }

  @Test
  void shouldBringBackTheTimesOfAWithdrawnStartThatWasApplied() throws Exception {
    String show = scene.gala.path("/show");
    Instant starts = today.plus(Duration.ofDays(30));
    String salesEnd = starts.minusSeconds(3600).toString();
    scene.send(
        "PUT", show, JsonObject.of("startsAt", starts.toString(), "saleEndsAt", salesEnd).encode());
    scene.markRestorePoint();
    scene.send("PUT", show, JsonObject.of("saleEndsAt", salesEnd).encode());
    scene.restore(false);
    scene.decide("apply");

    Instant next = starts.plus(Duration.ofDays(30));
    scene.send("PUT", show, JsonObject.of("startsAt", next.toString()).encode());

    assertThat(scene.get(show).body()).contains("\"saleEndsAt\":\"" + next.minusSeconds(3600));
  }

  @Test
  void shouldHoldAQueuedAnnouncementUntilTheDateIsDecided() throws Exception {
    TestShop other = TestShop.open(scene.server, "other");
    startIn(other, 3);
    scene.buy("ada", "Stalls-A-1");
    buy(other, "grace");
    int port = scene.post.port();
    scene.post.close();
    scene.markRestorePoint();
    startIn(scene.gala, 400);
    for (TestShop shop : List.of(scene.gala, other)) {
      scene.send("POST", shop.path("/mails"), "{\"kind\":\"changed\"}");
    }
    scene.restore(true);

    try (TestMailServer post = TestMailServer.at(port)) {
      scene.send("POST", "/v1/restore/promotion", "{}");
      awaitMail(post, "grace");
      scene.decide("apply");

      int year = today.plus(Duration.ofDays(400)).atZone(ZoneOffset.UTC).getYear();
      assertThat(awaitMail(post, "ada").text("text/plain")).contains(Integer.toString(year));
    }
  }

  private Received awaitMail(TestMailServer post, String buyer) {
    String address = buyer + "@example.org";
    scene.server.advanceUntil(
        buyer + " has an email", Duration.ofSeconds(1), () -> !post.emailsTo(address).isEmpty());
    return post.emailsTo(address).getFirst();
  }

  @Test
  void shouldNotRequestPaymentOfAReservationWithALaterSale() throws Exception {
    startIn(scene.gala, 30);
    scene.send("PUT", scene.gala.path("/payment-ways"), "{\"counter\":{\"days\":5}}");
    Opened paid = reserve("ada", "Stalls-A-1");
    reserve("grace", "Stalls-A-2");
    scene.markRestorePoint();
    succeeded(scene.gala.step(paid, "payments", "{\"payment\":\"cash\"}"));
    scene.awaitMails("ada", 2);
    scene.restore(false);

    scene.server.advance(Duration.ofDays(3));
    scene.server.advanceUntil(
        "the other buyer is reminded",
        Duration.ofMinutes(30),
        () -> scene.post.emailsTo("grace@example.org").size() > 1);

    assertThat(scene.awaitMails("ada", 2)).hasSize(2);
  }

  @Test
  void shouldLeaveThePendingDateOutOfAPaymentReminder() throws Exception {
    startIn(scene.gala, 30);
    scene.send("PUT", scene.gala.path("/payment-ways"), "{\"counter\":{\"days\":5}}");
    reserve("ada", "Stalls-A-1");
    String restored = dayIn(30);
    assertThat(scene.awaitMails("ada", 1).getFirst().text("text/plain")).contains(restored);
    restoreBeforePostponement(scene.gala);

    scene.server.advance(Duration.ofDays(3));
    scene.server.advanceUntil(
        "the buyer is reminded",
        Duration.ofMinutes(30),
        () -> scene.post.emailsTo("ada@example.org").size() > 1);

    assertThat(scene.awaitMails("ada", 2).getLast().text("text/plain")).doesNotContain(restored);
  }

  @Test
  void shouldLeaveThePendingDateOutOfADiscardNotice() throws Exception {
    scene.markRestorePoint();
    startIn(scene.gala, 400);
    Opened order = scene.buy("ada", "Stalls-A-1");
    scene.restore(false);

    scene.decide("discard", order);

    assertThat(scene.awaitMails("ada", 2).getLast().text("text/plain")).doesNotContain(dayIn(3));
  }

  @Test
  void shouldNotifyALaterBuyerOfTheRestoredDateOnceTheSaleIsApplied() throws Exception {
    scene.markRestorePoint();
    scene.buy("grace", "Stalls-A-2");
    startIn(scene.gala, 400);
    scene.buy("ada", "Stalls-A-1");
    scene.restore(false);

    scene.decideChange("discard", "date");
    scene.server.advance(Duration.ofMinutes(1));
    scene.decide("apply");

    assertThat(scene.awaitMails("ada", 2).getLast().text("text/plain")).contains(dayIn(3));
    assertThat(scene.awaitMails("grace", 1)).as("her tickets name the restored date").hasSize(1);
  }

  @Test
  void shouldDropAQueuedAnnouncementOfADiscardedDate() throws Exception {
    scene.buy("ada", "Stalls-A-1");
    int port = scene.post.port();
    scene.post.close();
    scene.markRestorePoint();
    startIn(scene.gala, 400);
    scene.send("POST", scene.gala.path("/mails"), "{\"kind\":\"changed\"}");
    scene.restore(false);

    try (TestMailServer post = TestMailServer.at(port)) {
      scene.decide("discard");
      scene.awaitMails("ada", 0);

      assertThat(post.emailsTo("ada@example.org")).isEmpty();
    }
  }

  @Test
  void shouldDropAQueuedReminderOnceTheLaterDateIsApplied() throws Exception {
    scene.send("PUT", "/v1/mails/reminder", "{\"hours\":48}");
    Opened order = scene.buy("ada", "Stalls-A-1");
    int port = scene.post.port();
    scene.post.close();
    scene.markRestorePoint();
    scene.server.advance(Duration.ofHours(36));
    scene.server.advanceUntil(
        "the reminder is queued",
        Duration.ofSeconds(20),
        () -> scene.get(scene.path(order, "/buyer")).body().contains("\"reminder\""));
    startIn(scene.gala, 400);
    scene.restore(false);

    try (TestMailServer post = TestMailServer.at(port)) {
      scene.decide("apply");
      scene.awaitMails("ada", 0);

      assertThat(post.emailsTo("ada@example.org")).isEmpty();
    }
  }

  /** A day as emails name it. */
  private String dayIn(int days) {
    return DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH)
        .format(today.plus(Duration.ofDays(days)).atZone(ZoneOffset.UTC));
  }

  private Opened reserve(String buyer, String seat) {
    Opened order = scene.open(buyer, seat);
    succeeded(scene.gala.step(order, "payment", "{\"way\":\"counter\"}"));
    scene.awaitMails(buyer, 1);
    return order;
  }

  @Test
  void shouldKeepBuyersUntilTheDateIsDecided() throws Exception {
    TestShop other = TestShop.open(scene.server, "other");
    startIn(other, 3);
    scene.buy("ada", "Stalls-A-1");
    buy(other, "grace");
    restoreBeforePostponement(scene.gala);

    scene.server.advance(Duration.ofDays(40));
    awaitErasure("grace");
    assertThat(isKnown("ada")).isTrue();

    scene.decide("discard");
    awaitErasure("ada");
  }

  @Test
  void shouldNotArchiveAnEventWhoseDateIsPending() throws Exception {
    startIn(TestShop.open(scene.server, "other"), 3);
    restoreBeforePostponement(scene.gala);

    scene.server.advance(Duration.ofDays(150));
    scene.server.advanceUntil(
        "the other event is archived", Duration.ofMinutes(1), () -> isArchived("other"));

    assertThat(isArchived("gala")).isFalse();
  }

  @Test
  void shouldKeepATicketOfferedBeyondTheRestoredDate() throws Exception {
    TestResale pending = TestResale.open(scene.server, "club", 1);
    TestResale other = TestResale.open(scene.server, "other", 1);
    for (TestResale resale : List.of(pending, other)) {
      startIn(resale.shop(), 3);
      succeeded(resale.offerReturn(resale.sell("seller@example.org", "A-1")));
    }
    restoreBeforePostponement(pending.shop());

    scene.server.advance(Duration.ofDays(4));
    scene.server.advanceUntil(
        "the other event's return has ended", Duration.ofSeconds(1), () -> !hasOffer("other"));

    assertThat(hasOffer("club")).isTrue();
  }

  private void restoreBeforePostponement(TestShop shop) throws Exception {
    scene.markRestorePoint();
    startIn(shop, 400);
    scene.restore(false);
  }

  private void startIn(TestShop shop, int days) {
    JsonObject show =
        JsonObject.of(
            "startsAt",
            today.plus(Duration.ofDays(days)).toString(),
            "rescheduling",
            JsonObject.of("notifyBuyers", false));
    scene.send("PUT", shop.path("/show"), show.encode());
  }

  private void buy(TestShop shop, String buyer) {
    Opened order = shop.order("Stalls-A-1");
    scene.send(
        "PUT",
        shop.path("/orders/" + order.order() + "/buyer"),
        JsonObject.of("name", "Buyer", "mail", buyer + "@example.org").encode());
    succeeded(shop.step(order, "payments", "{\"payment\":\"charge-" + buyer + "\"}"));
    scene.awaitMails(buyer, 1);
  }

  private static boolean isReminder(Received mail) {
    return mail.subject().startsWith("Reminder");
  }

  private void awaitReminder(String buyer) {
    scene.server.advanceUntil(
        buyer + " is reminded",
        Duration.ofSeconds(20),
        () ->
            scene.post.emailsTo(buyer + "@example.org").stream()
                .anyMatch(PendingDateTest::isReminder));
  }

  private void awaitErasure(String buyer) {
    scene.server.advanceUntil(buyer + " is erased", Duration.ofHours(1), () -> !isKnown(buyer));
  }

  private boolean isKnown(String buyer) {
    String search = JsonObject.of("mail", buyer + "@example.org").encode();
    return scene.send("POST", "/v1/people/copy", search).body().contains("\"Buyer\"");
  }

  private boolean isArchived(String key) {
    return scene
        .server
        .shard()
        .read(view -> Objects.requireNonNull(view.eventByKey(key)).archived());
  }

  private boolean hasOffer(String key) {
    return scene
        .server
        .shard()
        .read(view -> !Objects.requireNonNull(view.eventByKey(key)).returnOffers().isEmpty());
  }
}
