package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome.SaleStateSet;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Something is wrong with a sale: nobody takes anything until somebody has looked. */
final class StoppedSaleTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;

  @BeforeEach
  void switchFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.STOPPING.sinceVersion()));
  }

  private void stop(int event, SaleState then) {
    assertThat(shard.done(new StopSale(event))).isEqualTo(new SaleStateSet(event, then));
  }

  @Test
  void shouldStopTheShopsServersToo() {
    int event = shard.event("show");
    stop(event, SaleState.PAUSED);

    shard.rejected(shard.hold(1, event, 0), Rejection.SALE_STOPPED);
    shard.rejected(
        EngineFixture.bookFree("o", "anna", Selection.of(event, 0)), Rejection.SALE_STOPPED);
    shard.rejected(orders.holdByBuyer(1, event, "", 0), Rejection.SALE_PAUSED);
  }

  @Test
  void shouldCompletePaymentsInProgress() {
    int event = shard.event("show");
    shard.done(shard.hold(1, event, 0));
    shard.done(orders.open(event, "o", 1));
    shard.done(shard.hold(2, event, 1));
    shard.done(shard.hold(3, event, 2));
    stop(event, SaleState.PAUSED);

    shard.done(confirmFree(event, "o"));
    shard.done(EngineFixture.bookHeld(2, "paid-at-the-shop", Selection.of(event, 1)));
    shard.rejected(orders.open(event, "late", 3), Rejection.SALE_STOPPED);
    assertThat(shard.statusOf(event, 2)).isEqualTo("held");
  }

  @Test
  void shouldLiftTheStopWhenASaleStateIsSet() {
    int event = shard.event("show");
    stop(event, SaleState.PAUSED);

    shard.done(new SetSaleState(event, SaleState.PAUSED));
    shard.done(shard.hold(1, event, 0));
    shard.rejected(orders.holdByBuyer(2, event, "", 1), Rejection.SALE_PAUSED);
  }

  @Test
  void shouldStopTheBoxOfficeOfAClosedSaleWithoutOpeningItAfterwards() {
    int event = shard.event("show");
    shard.done(new SetSaleState(event, SaleState.CLOSED));
    stop(event, SaleState.CLOSED);
    shard.rejected(shard.hold(1, event, 0), Rejection.SALE_STOPPED);
    shard.rejected(new SetSaleState(event, SaleState.ON_SALE), Rejection.SALE_STEP_NOT_POSSIBLE);

    shard.done(new SetSaleState(event, SaleState.CLOSED));

    shard.done(shard.hold(1, event, 0));
  }

  @Test
  void shouldNotOpenAStoppedSaleOnSchedule() {
    int event = orders.draft("show");
    stop(event, SaleState.DRAFT);
    shard.done(new ScheduleSale(event, new SaleSchedule(1_000_000 + shard.now + 50, List.of())));

    shard.advance(100);

    shard.rejected(shard.hold(1, event, 0), Rejection.SALE_STOPPED);
    assertThat(shard.view(event).sale().state()).isEqualTo(SaleState.PAUSED);
  }

  @Test
  void shouldStayStoppedAfterASnapshotRestore() {
    int event = shard.event("show");
    stop(event, SaleState.PAUSED);

    EngineFixture copy = shard.restored();

    copy.rejected(copy.hold(1, event, 0), Rejection.SALE_STOPPED);
  }

  /** The file says what the first build with feature version 5 wrote. */
  @Test
  void shouldWriteTheSameBytesAndHashes() throws IOException {
    int event = shard.event("show");
    stop(event, SaleState.PAUSED);
    List<String> written = new ArrayList<>();
    written.add("%016x".formatted(shard.engine.view().stateHash()));

    written.addAll(Golden.snapshot(shard.engine));

    Golden.assertSame("behaviour-5/stop.txt", written);
  }
}
