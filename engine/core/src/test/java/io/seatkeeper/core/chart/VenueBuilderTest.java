package io.seatkeeper.core.chart;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A chart with two seats, objects 0 and 1, and a removed one, object 2. */
final class VenueBuilderTest {
  private static final int[] BOTH_SEATS = {0, 1};

  private final VenueBuilder builder = new VenueBuilder("Hall");

  @BeforeEach
  void addSeats() {
    builder.category(new Category("front", "Front", "", false));
    builder.section(new Section("Stalls", "", ""));
    builder.addRun(List.of(seat("A-1", 0, 0), seat("A-2", 0, 0)));
    builder.addRemoved(new VenueObject("A-3", ObjectKind.SEAT, 0, 0, 0, 0, 1, false, 0));
  }

  private static VenueObject seat(String label, int category, int section) {
    return new VenueObject(label, ObjectKind.SEAT, category, section, 0, 0, 1, false, 1);
  }

  private void assertRejected(VenueObject object, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.object(object))
        .withMessageContaining(message);
  }

  private void assertOrderRejected(int[] order, List<int[]> runs, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.setChartOrder(order, runs))
        .withMessageContaining(message);
  }

  @Test
  void shouldRequireAUniqueLabel() {
    assertRejected(seat("", 0, 0), "label missing or used twice");
    assertRejected(seat("A-1", 0, 0), "label missing or used twice");
  }

  @Test
  void shouldRequireAKnownCategory() {
    assertRejected(seat("B-1", -1, 0), "has no category");
    assertRejected(seat("B-1", 1, 0), "has no category");
  }

  @Test
  void shouldRequireAKnownSection() {
    assertRejected(seat("B-1", 0, -1), "has no section");
    assertRejected(seat("B-1", 0, 1), "has no section");
  }

  @Test
  void shouldOrderOnlyObjectsThatTheChartHas() {
    assertOrderRejected(new int[] {0, -1}, List.of(), "object -1");
    assertOrderRejected(new int[] {0, 2}, List.of(), "object 2");
    assertOrderRejected(new int[] {0, 3}, List.of(), "object 3");
  }

  @Test
  void shouldOrderEveryObjectExactlyOnce() {
    assertOrderRejected(new int[] {0, 0}, List.of(), "object 0");
    assertOrderRejected(new int[] {1}, List.of(), "some objects have no spot");
    assertOrderRejected(new int[0], List.of(), "some objects have no spot");
  }

  @Test
  void shouldRejectRunsThatAreEmptyOverlapOrOverrun() {
    assertOrderRejected(BOTH_SEATS, List.of(new int[] {1, 1}), "a run lies outside");
    assertOrderRejected(
        BOTH_SEATS, List.of(new int[] {0, 2}, new int[] {1, 2}), "a run lies outside");
    assertOrderRejected(BOTH_SEATS, List.of(new int[] {0, 3}), "a run lies outside");
  }
}
