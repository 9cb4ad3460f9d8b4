package io.seatkeeper.server.charts.seatlist;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The halls under {@code examples/}, which the manual sells from. */
class SampleHallsTest {
  private static final Path EXAMPLES = Repository.path("examples");

  @ParameterizedTest
  @CsvSource({"theatre.json,632", "club.json,424", "arena.json,4036", "playhouse.json,161"})
  void shouldImportEachHallWithoutFaultOrNote(String file, int places) throws IOException {
    ImportResult result = DrawingImporter.read(Files.readAllBytes(EXAMPLES.resolve(file)));

    assertThat(result).isInstanceOf(Success.class);
    assertThat(((Success) result).notes()).isEmpty();
    assertThat(((Success) result).venue().seatCount()).isEqualTo(places);
  }

  @Test
  void shouldHaveAsManyCompanionsSeatsAsWheelchairPlaces() throws IOException {
    for (String file : new String[] {"theatre.json", "arena.json", "playhouse.json"}) {
      Venue venue = hall(file);

      assertThat(count(venue, VenueObject::accessible))
          .as(file)
          .isPositive()
          .isEqualTo(count(venue, VenueObject::companion));
    }
  }

  @Test
  void shouldHaveEveryKindOfObjectInTheClub() throws IOException {
    Venue club = hall("club.json");

    for (ObjectKind kind : ObjectKind.values()) {
      assertThat(count(club, object -> object.kind() == kind)).as(kind.name()).isPositive();
    }
  }

  private static Venue hall(String file) throws IOException {
    return ((Success) DrawingImporter.read(Files.readAllBytes(EXAMPLES.resolve(file)))).venue();
  }

  private static long count(Venue venue, Predicate<VenueObject> wanted) {
    return IntStream.range(0, venue.objectCount()).mapToObj(venue::object).filter(wanted).count();
  }
}
