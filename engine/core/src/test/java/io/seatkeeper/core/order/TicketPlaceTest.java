package io.seatkeeper.core.order;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The name by which a link refers to a ticket. */
final class TicketPlaceTest {
  private static final TicketPlace PLACE = new TicketPlace(3, 12, 1, "adult");

  @Test
  void shouldReadItsOwnNameWithoutTheType() {
    assertThat(TicketPlace.parse(3, PLACE.name())).isEqualTo(new TicketPlace(3, 12, 1, ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "12", "12-", "-1-1", "12-1-1", "A-1", "9999999999-1"})
  void shouldFindNoPlaceForAMalformedName(String name) {
    assertThat(TicketPlace.parse(3, name)).isNull();
  }

  @Test
  void shouldKeepItsNameWithAnotherType() {
    assertThat(PLACE.hasSameName(PLACE.withTicketType("child"))).isTrue();
  }

  @Test
  void shouldTellEventsObjectsAndPeopleApart() {
    assertThat(PLACE.hasSameName(PLACE.withEvent(4))).isFalse();
    assertThat(PLACE.hasSameName(new TicketPlace(3, 13, 1, "adult"))).isFalse();
    assertThat(PLACE.hasSameName(PLACE.withOrdinal(0))).isFalse();
  }
}
