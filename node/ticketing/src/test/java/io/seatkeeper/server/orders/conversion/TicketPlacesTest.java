package io.seatkeeper.server.orders.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.IssuedFacts.FormerTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.server.orders.conversion.TicketPlaces.Areas;
import java.util.List;
import org.junit.jupiter.api.Test;

class TicketPlacesTest {
  private static final int GALA = 1;
  private static final int FLOOR = 100;
  private static final Areas AREAS = (_, object) -> object == FLOOR;

  private static OrderLine line(int object, int quantity, String type) {
    return new OrderLine(GALA, object, quantity, type, 1000, 0);
  }

  private static TicketPlaces after(
      List<OrderLine> first, List<OrderLine> now, Statement... exchanges) {
    return TicketPlaces.of(
        first, List.of(exchanges), now, AREAS, TicketHistory.NONE, exchanges.length);
  }

  private static Statement exchange(long millis, List<OrderLine> returned, List<OrderLine> added) {
    return new Statement(millis, returned, added, 0);
  }

  private static TicketPlace place(int object, int ordinal, String type) {
    return new TicketPlace(GALA, object, ordinal, type);
  }

  @Test
  void shouldKeepTheOtherTicketsWhenOneIsReturned() {
    OrderLine adult = line(FLOOR, 1, "adult");
    OrderLine child = line(FLOOR, 2, "child");

    TicketPlaces places =
        after(List.of(adult, child), List.of(child), exchange(5000, List.of(adult), List.of()));

    assertThat(places.places()).containsExactly(place(FLOOR, 1, "child"), place(FLOOR, 2, "child"));
  }

  @Test
  void shouldReportTheTicketNameOfAnEarlierRelease() {
    OrderLine adult = line(FLOOR, 1, "adult");
    OrderLine child = line(FLOOR, 1, "child");

    TicketPlaces places =
        after(List.of(adult, child), List.of(child), exchange(5000, List.of(adult), List.of()));

    assertThat(places.former())
        .containsExactly(
            new FormerTicket(place(FLOOR, 0, "child"), place(FLOOR, 1, "child"), 5000));
  }

  @Test
  void shouldFollowAGuestFromSeatToSeat() {
    OrderLine first = line(1, 1, "");
    OrderLine second = line(2, 1, "");
    OrderLine third = line(3, 1, "");

    TicketPlaces places =
        after(
            List.of(first),
            List.of(third),
            exchange(5000, List.of(first), List.of(second)),
            exchange(6000, List.of(second), List.of(third)));

    assertThat(places.places()).containsExactly(place(3, 0, ""));
    assertThat(places.former())
        .containsExactly(
            new FormerTicket(place(1, 0, ""), place(3, 0, ""), 0),
            new FormerTicket(place(2, 0, ""), place(3, 0, ""), 0));
  }

  @Test
  void shouldDropTheMoveOfAGuestWhoMovedBack() {
    OrderLine first = line(1, 1, "");
    OrderLine second = line(2, 1, "");

    TicketPlaces places =
        after(
            List.of(first),
            List.of(first),
            exchange(5000, List.of(first), List.of(second)),
            exchange(6000, List.of(second), List.of(first)));

    assertThat(places.places()).containsExactly(place(1, 0, ""));
    assertThat(places.former())
        .containsExactly(new FormerTicket(place(2, 0, ""), place(1, 0, ""), 0));
  }

  @Test
  void shouldKeepATicketWhosePriceChanges() {
    OrderLine adult = line(FLOOR, 1, "adult");
    OrderLine student = line(FLOOR, 1, "student");

    TicketPlaces places =
        after(List.of(adult), List.of(student), exchange(5000, List.of(adult), List.of(student)));

    assertThat(places.places()).containsExactly(place(FLOOR, 0, "student"));
    assertThat(places.former()).isEmpty();
  }

  @Test
  void shouldNotGiveATicketsNameToAnotherOne() {
    OrderLine two = line(FLOOR, 2, "");
    OrderLine one = line(FLOOR, 1, "");

    TicketPlaces places =
        after(
            List.of(two),
            List.of(two),
            exchange(5000, List.of(one), List.of()),
            exchange(6000, List.of(), List.of(one)));

    assertThat(places.places()).containsExactly(place(FLOOR, 0, ""), place(FLOOR, 2, ""));
  }

  private static TicketHistory transferOf(int object, int ordinal, int corrections) {
    return TicketHistory.NONE.withChange(
        new TicketChange(
            TicketAction.TRANSFER, GALA, object, ordinal, "", corrections, 4000, 77, ""));
  }

  @Test
  void shouldKeepATicketWithItsRecipientWhenItsSeatIsExchanged() {
    List<OrderLine> first = List.of(line(1, 1, ""));
    List<OrderLine> now = List.of(line(2, 1, ""));

    TicketPlaces places =
        TicketPlaces.of(
            first, List.of(exchange(5000, first, now)), now, AREAS, transferOf(1, 0, 0), 1);

    assertThat(places.places()).containsExactly(place(2, TicketHistory.MAX_ORDINAL, ""));
    assertThat(places.former())
        .extracting(FormerTicket::ticket)
        .containsExactly(place(1, 0, ""), place(1, TicketHistory.MAX_ORDINAL, ""));
  }

  @Test
  void shouldTransferTheNewSeatAfterAnExchange() {
    List<OrderLine> first = List.of(line(1, 1, ""));
    List<OrderLine> now = List.of(line(2, 1, ""));

    TicketPlaces places =
        TicketPlaces.of(
            first, List.of(exchange(3000, first, now)), now, AREAS, transferOf(2, 0, 1), 1);

    assertThat(places.places()).containsExactly(place(2, TicketHistory.MAX_ORDINAL, ""));
    assertThat(places.former())
        .extracting(FormerTicket::ticket)
        .containsExactly(place(1, 0, ""), place(2, 0, ""));
  }

  @Test
  void shouldTakeBackTheBuyersStandingTicketBeforeARecipients() {
    List<OrderLine> one = List.of(line(FLOOR, 1, ""));

    TicketPlaces places =
        TicketPlaces.of(
            List.of(line(FLOOR, 2, "")),
            List.of(exchange(5000, one, List.of())),
            one,
            AREAS,
            transferOf(FLOOR, 1, 0),
            1);

    assertThat(places.places()).containsExactly(place(FLOOR, TicketHistory.MAX_ORDINAL, ""));
  }

  @Test
  void shouldKeepTheNumbersOfAnOrderThatWasChangedBeforeItsPayment() {
    OrderLine kept = new OrderLine(1, 2, 1, "adult", 0, 0);
    OrderLine moved = new OrderLine(1, 7, 1, "adult", 0, 0);
    TicketHistory history =
        TicketHistory.NONE.withNumbering(List.of(new OrderLine(1, 1, 1, "adult", 0, 0), kept), 0);
    List<OrderLine> paid = List.of(kept, moved);
    List<Statement> returning = List.of(exchange(1, List.of(moved), List.of()));

    TicketPlaces before = TicketPlaces.of(paid, List.of(), paid, (_, _) -> false, history, 1);
    TicketPlaces after =
        TicketPlaces.of(paid.reversed(), returning, List.of(kept), (_, _) -> false, history, 2);

    assertThat(after.numbers()).containsExactly(before.numbers().getFirst());
  }
}
