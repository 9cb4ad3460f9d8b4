package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.load.FinalReply.Verdict;
import io.seatkeeper.testbed.load.FinalSeatOwnership.OwnerShare;
import io.seatkeeper.testbed.load.SeatMapSnapshot.AreaCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Hand-made worlds: the sound one passes, and each broken one is seen for what it is. */
class SaleVerifierTest {
  private static final ClientVenueModel HOUSE =
      new ClientVenueModel(
          List.of(
              new ClientVenueModel.BookableObject("A-1", false, 1, 0, 1),
              new ClientVenueModel.BookableObject("A-2", false, 1, 0, 2),
              new ClientVenueModel.BookableObject("GA", true, 10, -1, 0)));

  private final BookingLedger ledger = new BookingLedger();
  private final List<OwnerShare> owned = new ArrayList<>();
  private String states = "\u0002\u0001\u0000";
  private int areaHeld = 1;
  private int areaBooked = 3;
  private boolean quiet = true;
  private boolean fenced;

  SaleVerifierTest() {
    order("run-1-o1", Verdict.OK, new ObjectQuantity("A-1", 1));
    order("run-2-o1", Verdict.OK, new ObjectQuantity("GA", 3));
    owned.add(new OwnerShare("A-1", true, "run-1-o1", "", 1));
    owned.add(new OwnerShare("A-2", false, "", "", 1));
    owned.add(new OwnerShare("GA", true, "run-2-o1", "", 3));
    owned.add(new OwnerShare("GA", false, "", "", 1));
  }

  @Test
  void shouldPassASaleWithoutFaults() {
    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.faults()).isEmpty();
    assertThat(verdict.ok()).isTrue();
    assertThat(verdict.sold()).isEqualTo(4);
    assertThat(verdict.doubleSold()).isZero();
    assertThat(verdict.lostAcks()).isZero();
  }

  @Test
  void shouldFailAFencedEvent() {
    fenced = true;

    assertThat(verify().faults()).singleElement().asString().contains("fenced");
  }

  @Test
  void shouldPassARejectedOrderAndAnUnknownOneThatHappened() {
    order("run-3-o1", Verdict.FAILED, new ObjectQuantity("A-1", 1));
    order("run-4-o1", Verdict.UNKNOWN, new ObjectQuantity("A-2", 1));
    owned.set(1, new OwnerShare("A-2", true, "run-4-o1", "", 1));
    states = "\u0002\u0002\u0000";

    assertThat(verify().ok()).isTrue();
  }

  @Test
  void shouldPassSomebodyElsesOrder() {
    owned.set(1, new OwnerShare("A-2", true, "box-office", "", 1));
    states = "\u0002\u0002\u0000";

    assertThat(verify().ok()).isTrue();
  }

  @Test
  void shouldCountALostBooking() {
    owned.removeFirst();
    states = "\u0000\u0001\u0000";

    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.lostAcks()).isEqualTo(1);
    assertThat(verdict.ok()).isFalse();
  }

  @Test
  void shouldCountABookingThatBelongsToAnother() {
    owned.set(0, new OwnerShare("A-1", true, "box-office", "", 1));

    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.lostAcks()).isEqualTo(1);
    assertThat(verdict.ok()).isFalse();
  }

  @Test
  void shouldCountALostPartOfAnArea() {
    owned.set(2, new OwnerShare("GA", true, "run-2-o1", "", 2));
    areaBooked = 2;

    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.lostAcks()).isEqualTo(1);
    assertThat(verdict.ok()).isFalse();
  }

  @Test
  void shouldCountASeatAcknowledgedTwice() {
    order("run-3-o1", Verdict.OK, new ObjectQuantity("A-1", 1));

    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.doubleSold()).isEqualTo(1);
    assertThat(verdict.ok()).isFalse();
  }

  @Test
  void shouldCountASeatWithTwoOwners() {
    owned.add(new OwnerShare("A-1", true, "box-office", "", 1));

    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.doubleSold()).isEqualTo(1);
    assertThat(verdict.ok()).isFalse();
  }

  @Test
  void shouldCountPeopleAcknowledgedBeyondAnAreasCapacity() {
    order("run-3-o1", Verdict.OK, new ObjectQuantity("GA", 9));
    owned.add(new OwnerShare("GA", true, "run-3-o1", "", 9));

    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.doubleSold()).isEqualTo(2);
    assertThat(verdict.ok()).isFalse();
  }

  @Test
  void shouldCountPeopleOnTheMapBeyondAnAreasCapacity() {
    areaHeld = 8;

    SaleVerifier.Verdict verdict = verify();

    assertThat(verdict.doubleSold()).isEqualTo(1);
    assertThat(verdict.ok()).isFalse();
  }

  @Test
  void shouldDetectSharesThatDoNotSum() {
    areaBooked = 4;

    assertThat(verify().ok()).isFalse();
  }

  @Test
  void shouldDetectAMapThatDisagreesWithTheOwners() {
    states = "\u0000\u0001\u0000";

    assertThat(verify().ok()).isFalse();
  }

  @Test
  void shouldDetectARejectedOrderThatIsBooked() {
    order("run-3-o1", Verdict.FAILED, new ObjectQuantity("A-2", 1));
    owned.set(1, new OwnerShare("A-2", true, "run-3-o1", "", 1));
    states = "\u0002\u0002\u0000";

    assertThat(verify().ok()).isFalse();
  }

  @Test
  void shouldDetectAnUnrequestedOrder() {
    owned.set(1, new OwnerShare("A-2", true, "run-9-o1", "", 1));
    states = "\u0002\u0002\u0000";

    assertThat(verify().ok()).isFalse();
  }

  @Test
  void shouldDetectAnOrderWithMorePlacesThanRequested() {
    owned.set(1, new OwnerShare("A-2", true, "run-1-o1", "", 1));
    states = "\u0002\u0002\u0000";

    assertThat(verify().ok()).isFalse();
  }

  @Test
  void shouldDetectAnOwnerOfAnUnknownPlace() {
    owned.add(new OwnerShare("Z-1", true, "box-office", "", 1));

    assertThat(verify().ok()).isFalse();
  }

  @Test
  void shouldExpectOnlyBookingsAcknowledgedBeforeTheRead() {
    quiet = false;
    BookingLedger.Snapshot before = ledger.snapshot();
    order("run-3-o1", Verdict.OK, new ObjectQuantity("A-2", 1));

    assertThat(SaleVerifier.verify(before, ledger.snapshot(), "run", state()).ok()).isTrue();
  }

  private void order(String order, Verdict verdict, ObjectQuantity... places) {
    ledger.recordRequest(order, List.of(places));
    ledger.recordOutcome(order, verdict);
  }

  private SaleVerifier.Verdict verify() {
    return SaleVerifier.verify(ledger.snapshot(), ledger.snapshot(), "run", state());
  }

  private FinalSeatOwnership state() {
    AreaCount area = new AreaCount(10, areaHeld, areaBooked, 10 - areaHeld - areaBooked);
    String json =
        MapViews.json(7, states.getBytes(US_ASCII), Map.of(2, area)).put("fenced", fenced).encode();
    return new FinalSeatOwnership(HOUSE, SeatMapSnapshot.parse(HOUSE, json), owned, quiet);
  }
}
