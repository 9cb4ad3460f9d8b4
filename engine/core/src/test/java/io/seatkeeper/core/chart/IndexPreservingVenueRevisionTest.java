package io.seatkeeper.core.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.seatkeeper.core.codec.VenueCodec;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndexPreservingVenueRevisionTest {
  private static final Venue BEFORE = row("A-1", "A-2", "A-3");

  /** Seats side by side, each at the place that its number says. */
  private static Venue row(String... labels) {
    return venue(Arrays.stream(labels).map(label -> seat(label, numberOf(label))).toList());
  }

  private static int numberOf(String label) {
    return label.charAt(label.length() - 1);
  }

  private static VenueObject seat(String label, int x) {
    return new VenueObject(label, ObjectKind.SEAT, 0, 0, x, 0, x, false, 1);
  }

  private static VenueBuilder empty() {
    VenueBuilder venue = new VenueBuilder("Hall");
    venue.category(new Category("all", "All", "", false));
    venue.section(new Section("", "", ""));
    return venue;
  }

  private static Venue venue(List<VenueObject> seats) {
    VenueBuilder venue = empty();
    venue.addRun(seats);
    return venue.build();
  }

  private static List<String> labels(Venue venue) {
    return IntStream.range(0, venue.objectCount())
        .mapToObj(
            index -> (venue.object(index).isRemoved() ? "no " : "") + venue.object(index).label())
        .toList();
  }

  private static List<String> drawn(Venue venue) {
    return IntStream.range(0, venue.spotCount())
        .mapToObj(spot -> venue.objectAtSpot(spot).label())
        .toList();
  }

  @Test
  void shouldPreserveTheSeatingChartAsDrawn() {
    Venue drawing = row("A-0", "A-1", "A-3");

    Venue drawn =
        IndexPreservingVenueRevision.inChartOrder(IndexPreservingVenueRevision.of(BEFORE, drawing));

    assertThat(VenueCodec.encode(drawn)).isEqualTo(VenueCodec.encode(drawing));
    assertThat(IndexPreservingVenueRevision.inChartOrder(drawing)).isSameAs(drawing);
  }

  @Test
  void shouldGiveNewPlacesNewIndexes() {
    Venue renewed = IndexPreservingVenueRevision.of(BEFORE, row("A-0", "A-1", "A-2", "A-3", "A-4"));

    assertThat(labels(renewed)).containsExactly("A-1", "A-2", "A-3", "A-0", "A-4");
    assertThat(drawn(renewed)).containsExactly("A-0", "A-1", "A-2", "A-3", "A-4");
    assertThat(renewed.runCount()).isEqualTo(1);
    assertThat(renewed.runAt(renewed.spotOf(3))).isEqualTo(renewed.runAt(renewed.spotOf(0)));
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, renewed)).isTrue();
  }

  @Test
  void shouldKeepTheIndexOfARemovedPlace() {
    Venue renewed = IndexPreservingVenueRevision.of(BEFORE, row("A-3", "A-1"));

    assertThat(labels(renewed)).containsExactly("A-1", "no A-2", "A-3");
    assertThat(renewed.spotOf(1)).isEqualTo(-1);
    assertThat(renewed.indexOf("A-2")).isEqualTo(-1);
    assertThat(renewed.seatCount()).isEqualTo(2);
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, renewed)).isTrue();
  }

  @Test
  void shouldTreatANewLabelAtTheSamePositionAsARename() {
    Venue renewed = IndexPreservingVenueRevision.of(BEFORE, row("A-1", "B-2", "A-3"));

    assertThat(labels(renewed)).containsExactly("A-1", "B-2", "A-3");
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, renewed)).isTrue();
  }

  @Test
  void shouldMatchAMovedSeatByItsLabel() {
    Venue swapped = venue(List.of(seat("A-2", numberOf("1")), seat("A-1", numberOf("2"))));

    Venue renewed = IndexPreservingVenueRevision.of(BEFORE, swapped);

    assertThat(labels(renewed)).containsExactly("A-1", "A-2", "no A-3");
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, swapped)).isFalse();
  }

  @Test
  void shouldNotMatchByPositionWhenSeveralPlacesShareIt() {
    Venue stacked = venue(List.of(seat("A", 5), seat("B", 5)));

    Venue renewed = IndexPreservingVenueRevision.of(stacked, venue(List.of(seat("C", 5))));

    assertThat(labels(renewed)).containsExactly("no A", "no B", "C");
  }

  @Test
  void shouldGiveARestoredPlaceItsOldIndex() {
    Venue without = IndexPreservingVenueRevision.of(BEFORE, row("A-1", "A-3"));

    Venue renewed = IndexPreservingVenueRevision.of(without, row("A-1", "A-2", "A-3"));

    assertThat(labels(renewed)).containsExactly("A-1", "A-2", "A-3");
    assertThat(IndexPreservingVenueRevision.preservesIndexes(without, renewed)).isTrue();
  }

  @Test
  void shouldTreatAChangedKindAsANewObject() {
    VenueBuilder drawing = empty();
    int booth =
        drawing.object(
            new VenueObject("A-2", ObjectKind.BOOTH, 0, 0, numberOf("2"), 0, 9, false, 1));
    drawing.outline(
        new Outline(
            booth,
            List.of(new Outline.Point(0, 0), new Outline.Point(9, 0), new Outline.Point(9, 9))));

    Venue renewed = IndexPreservingVenueRevision.of(BEFORE, drawing.build());

    assertThat(labels(renewed)).containsExactly("no A-1", "no A-2", "no A-3", "A-2");
    assertThat(renewed.outlines()).singleElement().extracting(Outline::object).isEqualTo(3);
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, renewed)).isTrue();
  }

  @Test
  void shouldDetectVenuesThatDoNotPreserveIndexes() {
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, row("A-1", "A-2"))).isFalse();
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, row("A-2", "A-1", "A-3")))
        .isFalse();
    assertThat(IndexPreservingVenueRevision.preservesIndexes(BEFORE, row("A-1", "A-2", "A-4")))
        .isFalse();
    assertThat(
            IndexPreservingVenueRevision.preservesIndexes(BEFORE, row("A-1", "A-2", "A-3", "A-4")))
        .isTrue();
  }

  @Test
  void shouldRejectAnInvalidChartOrder() {
    VenueBuilder venue = empty();
    venue.object(seat("A-1", 1));
    venue.object(new VenueObject("X", ObjectKind.BOOTH, 0, 0, 1, 0, 9, false, 1));
    List<int[]> noRuns = List.of();

    assertThatIllegalArgumentException().isThrownBy(() -> venue.addRemoved(seat("A-2", 1)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> venue.setChartOrder(new int[] {0}, noRuns));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> venue.setChartOrder(new int[] {0, 2}, noRuns));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> venue.setChartOrder(new int[] {0, 0}, noRuns));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> venue.setChartOrder(new int[] {0, 1}, List.of(new int[] {0, 2})))
        .withMessage("only seats have neighbours");
  }
}
