package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome.SaleStateSet;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Something is wrong with a sale: nobody takes anything until somebody has looked. */
final class StoppedSaleTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture house = orders.house;

  @BeforeEach
  void switchBehaviour() {
    house.done(new SwitchBehaviour(VersionedFeature.STOPPING.sinceVersion()));
  }

  private void stop(int event, SaleState then) {
    assertThat(house.done(new StopSale(event))).isEqualTo(new SaleStateSet(event, then));
  }

  @Test
  void shouldStopTheShopsServersToo() {
    int event = house.event("show");
    stop(event, SaleState.PAUSED);

    house.refused(house.hold(1, event, 0), Rejection.SALE_STOPPED);
    house.refused(
        EngineFixture.bookFree("o", "anna", Selection.of(event, 0)), Rejection.SALE_STOPPED);
    house.refused(orders.holdByBuyer(1, event, "", 0), Rejection.SALE_PAUSED);
  }

  @Test
  void shouldBringPaymentsThatAreUnderWayToTheirEnd() {
    int event = house.event("show");
    house.done(house.hold(1, event, 0));
    house.done(orders.open(event, "o", 1));
    house.done(house.hold(2, event, 1));
    house.done(house.hold(3, event, 2));
    stop(event, SaleState.PAUSED);

    house.done(confirmFree(event, "o"));
    house.done(EngineFixture.bookHeld(2, "paid-at-the-shop", Selection.of(event, 1)));
    house.refused(orders.open(event, "late", 3), Rejection.SALE_STOPPED);
    assertThat(house.statusOf(event, 2)).isEqualTo("held");
  }

  @Test
  void shouldGoOnWithTheStateThatIsSetNext() {
    int event = house.event("show");
    stop(event, SaleState.PAUSED);

    house.done(new SetSaleState(event, SaleState.PAUSED));
    house.done(house.hold(1, event, 0));
    house.refused(orders.holdByBuyer(2, event, "", 1), Rejection.SALE_PAUSED);
  }

  @Test
  void shouldStopTheBoxOfficeOfAClosedSaleWithoutOpeningItAfterwards() {
    int event = house.event("show");
    house.done(new SetSaleState(event, SaleState.CLOSED));
    stop(event, SaleState.CLOSED);
    house.refused(house.hold(1, event, 0), Rejection.SALE_STOPPED);
    house.refused(new SetSaleState(event, SaleState.ON_SALE), Rejection.SALE_STEP_NOT_POSSIBLE);

    house.done(new SetSaleState(event, SaleState.CLOSED));

    house.done(house.hold(1, event, 0));
  }

  @Test
  void shouldNotOpenByItselfWhatIsStopped() {
    int event = orders.draft("show");
    stop(event, SaleState.DRAFT);
    house.done(new ScheduleSale(event, new SaleSchedule(1_000_000 + house.now + 50, List.of())));

    house.pass(100);

    house.refused(house.hold(1, event, 0), Rejection.SALE_STOPPED);
    assertThat(house.view(event).sale().state()).isEqualTo(SaleState.PAUSED);
  }

  @Test
  void shouldStayStoppedInAnEngineThatGoesOnFromACopy() {
    int event = house.event("show");
    stop(event, SaleState.PAUSED);

    EngineFixture copy = house.restored();

    copy.refused(copy.hold(1, event, 0), Rejection.SALE_STOPPED);
  }

  /** The file says what the first build with behaviour version 5 wrote. */
  @Test
  void shouldWriteTheSameBytesAndHashes() throws IOException {
    int event = house.event("show");
    stop(event, SaleState.PAUSED);
    List<String> written = new ArrayList<>();
    written.add("%016x".formatted(house.engine.view().stateHash()));

    SnapshotCodec.capture(house.engine)
        .writeFrames(frame -> written.add(HexFormat.of().formatHex(frame)));

    Golden.assertSame("behaviour-5/stop.txt", written);
  }
}
