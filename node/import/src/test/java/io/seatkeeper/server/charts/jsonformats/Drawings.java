package io.seatkeeper.server.charts.jsonformats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;

/** Writes small drawings and reads them; single quotes stand for double ones. */
public final class Drawings {
  static final String CATEGORIES =
      "'categories':{'list':[{'key':1,'label':'Front','color':'#aa0000'},"
          + "{'key':'back','label':'Back','color':'url(x)','accessible':true}]}";

  private Drawings() {}

  static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  /** A Seats.io drawing with two categories around the content of its sub-chart. */
  public static String seatsio(String subChart) {
    return "{'name':'House'," + CATEGORIES + ",'subChart':{" + subChart + "}}";
  }

  /** Such a drawing with nothing but these seats in row A. */
  public static String oneRow(String... seats) {
    return seatsio("'rows':[" + row("A", seats) + "]");
  }

  public static String seat(String label, double x, double y) {
    return "{'label':'" + label + "','x':" + x + ",'y':" + y + ",'categoryKey':1}";
  }

  public static String row(String label, String... seats) {
    return "{'label':'" + label + "','seats':[" + String.join(",", seats) + "]}";
  }

  static Success imported(String drawing) {
    return imported(json(drawing));
  }

  static Success imported(byte[] drawing) {
    ImportResult result = DrawingImporter.read(drawing);
    assertThat(result).isInstanceOf(Success.class);
    return (Success) result;
  }

  public static Venue venue(String drawing) {
    return imported(drawing).venue();
  }

  static List<ImportError> faults(byte[] drawing) {
    ImportResult result = DrawingImporter.read(drawing);
    assertThat(result).isInstanceOf(Failure.class);
    List<ImportError> faults = ((Failure) result).faults();
    assertThat(faults).allSatisfy(fault -> assertThat(fault.message()).isNotBlank().endsWith("."));
    return faults;
  }

  static List<ImportError> faults(String drawing) {
    return faults(json(drawing));
  }

  /** Holds a drawing to exactly these faults, each a place, a label and a code. */
  static void assertFaults(String drawing, Tuple... faults) {
    assertThat(faults(drawing))
        .extracting(ImportError::place, ImportError::label, ImportError::code)
        .containsExactly(faults);
  }

  static Tuple fault(String place, String label, ImportError.Code code) {
    return tuple(place, label, code);
  }

  public static List<String> labels(Venue venue) {
    return IntStream.range(0, venue.objectCount())
        .mapToObj(object -> venue.object(object).label())
        .toList();
  }
}
