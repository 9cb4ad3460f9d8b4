package io.seatkeeper.server.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.webhooks.WebhookProgress.Parcel;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangeData;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.changefeed.ChangeFilter;
import io.seatkeeper.server.webhooks.changefeed.ChangeTypeFilter;
import io.seatkeeper.server.webhooks.client.WebhookClient.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookProgressTest {
  private static final Receipt AWAY = new Receipt(0, "connection");
  private static final long START = 1_800_000_000_000L;

  private static Parcel parcel(int number) {
    return Parcel.of(
        new WorkspaceChange(
            "chg_" + number,
            "order.paid",
            "2027-01-15T08:00:00Z",
            new ChangeData("gala", null, null, null, null, null, null, null, null)));
  }

  /** So many that no more are taken, each with its next attempt an hour away. */
  private static WebhookProgress full() {
    return full(AWAY);
  }

  private static WebhookProgress full(Receipt receipt) {
    List<Parcel> tried =
        IntStream.range(0, WebhookProgress.MAX_WAITING)
            .mapToObj(WebhookProgressTest::parcel)
            .toList();
    for (int round = 0; round < 12; round++) {
      tried = tried.stream().map(parcel -> parcel.afterAttempt(receipt, START)).toList();
    }
    return WebhookProgress.NONE.afterRound(tried, "c", Map.of());
  }

  @Test
  void shouldTryWithGrowingPausesForThreeDays() {
    List<Long> pauses = new ArrayList<>();
    Parcel parcel = parcel(1).afterAttempt(AWAY, START);
    while (parcel.isPending()) {
      pauses.add(parcel.nextMillis() - parcel.triedMillis());
      parcel = parcel.afterAttempt(AWAY, parcel.nextMillis());
    }

    assertThat(pauses.get(0)).isBetween(2_500L, 5_000L);
    assertThat(pauses.get(2)).isBetween(10_000L, 20_000L);
    assertThat(pauses.getLast()).isBetween(1_800_000L, 3_600_000L);
    assertThat(Duration.ofMillis(parcel.triedMillis() - START).toHours()).isEqualTo(72);
  }

  @Test
  void shouldLeaveABacklogInTheAuditLogsAndProbeWithOneChange() {
    WebhookProgress full = full();

    assertThat(full.freeRetryCapacity(Set.copyOf(ChangeTypeFilter.ALL))).isZero();
    assertThat(full.dueRetries(START + 29_000)).isEmpty();
    assertThat(full.dueRetries(START + 30_000)).hasSize(1);
  }

  @Test
  void shouldSendTheBacklogOnceTheAddressIsBack() {
    WebhookProgress full = full();
    Parcel arrived =
        full.dueRetries(START + 30_000)
            .getFirst()
            .afterAttempt(new Receipt(204, ""), START + 30_000);

    assertThat(full.afterRound(List.of(arrived), "c", Map.of()).dueRetries(START + 30_001))
        .hasSize(WebhookProgress.MAX_WAITING - 1);
  }

  private static ChangeFilter interest(String... types) {
    return new ChangeFilter("main", Set.of(), new ChangeTypeFilter(Set.of(types)));
  }

  @Test
  void shouldMakeRoomForOtherTypesWhenOneIsRejected() {
    WebhookProgress unblocked =
        full(new Receipt(400, "")).unblockRetryQueue(interest("order.paid", "scan.in"));

    assertThat(unblocked.deferred()).isEqualTo(Map.of("order.paid", "c"));
    assertThat(unblocked.pendingDeliveries()).hasSize(WebhookProgress.MAX_WAITING);
    assertThat(unblocked.freeRetryCapacity(Set.of("scan.in")))
        .isEqualTo(WebhookProgress.MAX_WAITING);
  }

  @Test
  void shouldKeepTheOrderOfAllTypesThroughAnOutage() {
    for (WebhookProgress full : List.of(full(), full(new Receipt(503, "")))) {
      assertThat(full.unblockRetryQueue(interest("order.paid", "scan.in"))).isEqualTo(full);
    }
  }

  @Test
  void shouldDropChangesThatAreNoLongerSubscribed() {
    assertThat(full().unblockRetryQueue(interest("scan.in")).pendingDeliveries()).isEmpty();
  }

  private static WebhookProgress after(int status, long retryAfterSeconds) {
    Receipt receipt = new Receipt(status, "", Duration.ofSeconds(retryAfterSeconds));
    return WebhookProgress.NONE.afterRound(
        List.of(parcel(1).afterAttempt(receipt, START)), "c", Map.of());
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void shouldPauseAllDeliveriesUntilRetryAfter(int status) {
    assertThat(after(status, 120).isThrottled(START + 119_999)).isTrue();
    assertThat(after(status, 120).isThrottled(START + 120_000)).isFalse();
  }

  @Test
  void shouldBackOffAfterTooManyRequestsWithoutRetryAfter() {
    assertThat(after(429, 0).isThrottled(START + 2_499)).isTrue();
    assertThat(after(429, 0).isThrottled(START + 5_000)).isFalse();
  }

  @Test
  void shouldDelayOnlyTheRejectedChangeByItsRetryAfter() {
    assertThat(after(409, 120).isThrottled(START)).isFalse();
    assertThat(after(409, 120).dueRetries(START + 119_999)).isEmpty();
  }

  @Test
  void shouldKeepAChangeThatWasPostponedBehindAnAbandonedOne() {
    Receipt busy = new Receipt(429, "");
    Parcel last =
        parcel(1)
            .afterAttempt(busy, START)
            .afterAttempt(busy, START + Duration.ofDays(3).toMillis());

    assertThat(last.isPending()).isFalse();
    assertThat(parcel(2).postponeAfter(last).isPending()).isTrue();
  }
}
