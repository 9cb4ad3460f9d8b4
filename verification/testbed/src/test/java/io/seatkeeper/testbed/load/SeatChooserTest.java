package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SeatChooserTest {
  private static final int ROW = 10;

  private final List<ClientVenueModel.BookableObject> things = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(7);

  SeatChooserTest() {
    for (int seat = 0; seat < 4 * ROW; seat++) {
      things.add(new ClientVenueModel.BookableObject("S-" + seat, false, 1, seat / ROW, seat));
    }
  }

  @Test
  void shouldPickFreeNeighboursOfOneRow() {
    ClientVenueModel venue = new ClientVenueModel(things);
    SeatMapSnapshot snapshot = MapViews.of(venue, seat -> seat % ROW < 6 ? 0 : 2);

    for (int fan = 0; fan < 500; fan++) {
      List<ObjectQuantity> places = chooser(venue).choose(snapshot, random, 3, true);

      assertThat(places).isNotEmpty().hasSizeLessThanOrEqualTo(3);
      List<Integer> seats = places.stream().map(p -> venue.indexOf(p.label())).toList();
      assertThat(seats).allMatch(snapshot::isFree);
      assertThat(seats.getLast() - seats.getFirst()).isEqualTo(seats.size() - 1);
      assertThat(seats.getFirst() / ROW).isEqualTo(seats.getLast() / ROW);
    }
  }

  @Test
  void shouldStayTogetherWhereThereIsRoom() {
    ClientVenueModel venue = new ClientVenueModel(things);
    SeatMapSnapshot snapshot = MapViews.of(venue, _ -> 0);

    for (int fan = 0; fan < 500; fan++) {
      assertThat(chooser(venue).choose(snapshot, random, 4, true)).hasSize(4);
    }
  }

  @Test
  void shouldPickGoodSeatsMoreOftenForAChoosyBuyer() {
    ClientVenueModel venue = new ClientVenueModel(things);
    SeatMapSnapshot snapshot = MapViews.of(venue, _ -> 0);

    assertThat(goodShare(venue, snapshot, true))
        .isGreaterThan(goodShare(venue, snapshot, false) + 100);
  }

  private int goodShare(ClientVenueModel venue, SeatMapSnapshot snapshot, boolean choosy) {
    int good = 0;
    for (int fan = 0; fan < 1_000; fan++) {
      String label = chooser(venue).choose(snapshot, random, 1, choosy).getFirst().label();
      good += venue.indexOf(label) < 2 * ROW ? 1 : 0;
    }
    return good;
  }

  @Test
  void shouldTakeASingleSeatThatIsLeft() {
    ClientVenueModel venue = new ClientVenueModel(things);
    SeatMapSnapshot snapshot = MapViews.of(venue, seat -> seat == 17 ? 0 : 2);

    assertThat(chooser(venue).choose(snapshot, random, 5, false))
        .containsExactly(new ObjectQuantity("S-17", 1));
  }

  @Test
  void shouldPickOnlyOneTableForAParty() {
    things.clear();
    things.add(new ClientVenueModel.BookableObject("T1", false, 1, -1, 5));
    things.add(new ClientVenueModel.BookableObject("T2", false, 1, -1, 6));
    ClientVenueModel venue = new ClientVenueModel(things);
    SeatMapSnapshot snapshot = MapViews.of(venue, _ -> 0);

    assertThat(chooser(venue).choose(snapshot, random, 4, true)).hasSize(1);
  }

  @Test
  void shouldTakeNoMoreOfAnAreaThanThereIs() {
    things.add(new ClientVenueModel.BookableObject("GA", true, 50, -1, 0));
    ClientVenueModel venue = new ClientVenueModel(things);
    SeatMapSnapshot snapshot =
        MapViews.of(venue, _ -> 2, new SeatMapSnapshot.AreaCount(50, 1, 46, 3));

    assertThat(chooser(venue).choose(snapshot, random, 6, true))
        .containsExactly(new ObjectQuantity("GA", 3));
  }

  @Test
  void shouldFindNothingWhenNothingIsLeft() {
    ClientVenueModel venue = new ClientVenueModel(things);
    SeatMapSnapshot snapshot = MapViews.of(venue, seat -> seat % 2 == 0 ? 2 : 0x40);

    assertThat(chooser(venue).choose(snapshot, random, 2, true)).isEmpty();
    assertThat(snapshot.soldOut()).isTrue();
  }

  private static SeatChooser chooser(ClientVenueModel venue) {
    return new SeatChooser(venue, OnSaleOptions.USUAL_FAVOUR);
  }
}
