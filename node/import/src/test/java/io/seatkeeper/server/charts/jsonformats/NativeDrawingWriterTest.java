package io.seatkeeper.server.charts.jsonformats;

import static io.seatkeeper.server.charts.jsonformats.Drawings.imported;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.demo.DemoArena;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is read of a written venue is the same venue. */
@Tag("integration")
class NativeDrawingWriterTest {
  private static final int SEEDS = 2_000;

  @ParameterizedTest
  @ValueSource(strings = {"theatre.json", "club.json", "arena.json", "playhouse.json"})
  void shouldKeepEachSampleHall(String file) throws IOException {
    assertKept(imported(Files.readAllBytes(Repository.path("examples/" + file))).venue(), file);
  }

  @Test
  void shouldKeepALargeArena() {
    assertKept(DemoArena.venue(), "arena");
  }

  @Test
  void shouldKeepVenuesWithOddNames() {
    int sold = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      if (DrawingImporter.read(IrregularChartGenerator.draw(seed)) instanceof Success original) {
        assertKept(original.venue(), "seed " + seed);
        sold++;
      }
    }

    assertThat(sold).isGreaterThan(SEEDS / 2);
  }

  private static void assertKept(Venue venue, String which) {
    byte[] drawing = NativeDrawingWriter.write(venue);
    ImportResult result = DrawingImporter.read(drawing);

    assertThat(result).as(which).isInstanceOf(Success.class);
    Venue read = ((Success) result).venue();
    assertThat(read.name()).as(which).isEqualTo(venue.name());
    assertThat(read.categories()).as(which).isEqualTo(venue.categories());
    assertThat(read.zones()).as(which).isEqualTo(venue.zones());
    assertThat(read.decorations()).as(which).isEqualTo(venue.decorations());
    assertThat(read.outlines()).as(which).isEqualTo(venue.outlines());
    assertThat(read.objectCount()).as(which).isEqualTo(venue.objectCount());
    for (int object = 0; object < venue.objectCount(); object++) {
      VenueObject before = venue.object(object);
      String name = which + ": " + before.label();
      assertThat(withoutDistance(read.object(object))).as(name).isEqualTo(withoutDistance(before));
      assertThat(Math.abs(read.object(object).distance() - before.distance()))
          .as(name)
          .isLessThan(2);
      assertThat(read.runAt(object)).as(name).isEqualTo(venue.runAt(object));
      assertThat(sectionOf(read, object)).as(name).isEqualTo(sectionOf(venue, object));
    }
  }

  private static VenueObject withoutDistance(VenueObject object) {
    return new VenueObject(
        object.label(),
        object.kind(),
        object.category(),
        0,
        object.x(),
        object.y(),
        0,
        object.accessible(),
        object.capacity(),
        object.displayedLabel(),
        object.companion(),
        object.restrictedView());
  }

  private static Section sectionOf(Venue venue, int object) {
    return venue.sections().get(venue.object(object).section());
  }
}
