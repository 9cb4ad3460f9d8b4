package io.seatkeeper.server.api.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.api.changes.ChangeDocuments.ChangeData;
import io.seatkeeper.server.api.changes.ChangeDocuments.WorkspaceChange;
import io.seatkeeper.server.api.changes.Progress.Parcel;
import io.seatkeeper.server.webhook.Courier.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressTest {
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
  private static Progress full() {
    return full(AWAY);
  }

  private static Progress full(Receipt receipt) {
    List<Parcel> tried =
        IntStream.range(0, Progress.MOST_WAITING).mapToObj(ProgressTest::parcel).toList();
    for (int round = 0; round < 12; round++) {
      tried = tried.stream().map(each -> each.tried(receipt, START)).toList();
    }
    return Progress.NONE.after(tried, "c", Map.of());
  }

  @Test
  void shouldTryWithGrowingPausesForThreeDays() {
    List<Long> pauses = new ArrayList<>();
    Parcel parcel = parcel(1).tried(AWAY, START);
    while (parcel.waits()) {
      pauses.add((parcel.nextMillis() - parcel.triedMillis()) / 1000);
      parcel = parcel.tried(AWAY, parcel.nextMillis());
    }

    assertThat(pauses).startsWith(5L, 10L, 20L).endsWith(3600L).isSorted();
    assertThat(Duration.ofMillis(parcel.triedMillis() - START).toHours()).isEqualTo(72);
  }

  @Test
  void shouldLeaveChangesInTheirTrailsAndAskWithOneWhileManyWait() {
    Progress full = full();

    assertThat(full.room(Set.copyOf(ChangeTypes.ALL))).isZero();
    assertThat(full.due(START + 29_000)).isEmpty();
    assertThat(full.due(START + 30_000)).hasSize(1);
  }

  @Test
  void shouldSendAllThatWaitsOnceTheAddressIsBack() {
    Progress full = full();
    Parcel arrived =
        full.due(START + 30_000).getFirst().tried(new Receipt(204, ""), START + 30_000);

    assertThat(full.after(List.of(arrived), "c", Map.of()).due(START + 30_001))
        .hasSize(Progress.MOST_WAITING - 1);
  }

  private static Interest interest(String... types) {
    return new Interest("main", Set.of(), new ChangeTypes(Set.of(types)));
  }

  @Test
  void shouldMakeRoomForOtherTypesWhenOneIsRejected() {
    Progress unblocked = full(new Receipt(400, "")).unblocked(interest("order.paid", "scan.in"));

    assertThat(unblocked.deferred()).isEqualTo(Map.of("order.paid", "c"));
    assertThat(unblocked.waiting()).hasSize(Progress.MOST_WAITING);
    assertThat(unblocked.room(Set.of("scan.in"))).isEqualTo(Progress.MOST_WAITING);
  }

  @Test
  void shouldKeepTheOrderOfAllTypesThroughAnOutage() {
    for (Progress full : List.of(full(), full(new Receipt(503, "")))) {
      assertThat(full.unblocked(interest("order.paid", "scan.in"))).isEqualTo(full);
    }
  }

  @Test
  void shouldGiveUpWhatIsNotWantedAnyMore() {
    assertThat(full().unblocked(interest("scan.in")).waiting()).isEmpty();
  }
}
