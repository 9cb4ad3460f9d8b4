package io.seatkeeper.server.charts.jsonformats;

import static io.seatkeeper.server.charts.jsonformats.Drawings.assertFaults;
import static io.seatkeeper.server.charts.jsonformats.Drawings.fault;
import static io.seatkeeper.server.charts.jsonformats.Drawings.labels;
import static io.seatkeeper.server.charts.jsonformats.Drawings.venue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Seatkeeper's own format as people write it. */
class SeatkeeperDrawingTest {
  private static final String BLOCK = "'type':'block','x':100,'y':50,'category':'c'";

  private static String drawing(String... things) {
    return "{'seatkeeperDrawing':1,'name':'House','categories':[{'key':'c','name':'All'},"
        + "{'key':'w','name':'Wheelchairs','wheelchair':true}],'zones':[{'key':'east'}],"
        + "'floors':[{'things':["
        + String.join(",", things)
        + "]}]}";
  }

  private static String row(String fields, String... seats) {
    return "{" + fields + "'seats':[" + String.join(",", seats) + "]}";
  }

  private static String block(String fields, String... rows) {
    return "{" + BLOCK + "," + fields + "'rows':[" + String.join(",", rows) + "]}";
  }

  private static String seat(String name, int x, String more) {
    return "{'name':'" + name + "','x':" + x + ",'y':0" + more + "}";
  }

  private static List<String> shown(Venue venue) {
    return IntStream.range(0, venue.objectCount())
        .mapToObj(object -> SeatLabelRowSplitter.displayedLabel(venue.object(object)))
        .toList();
  }

  @Test
  void shouldMakeLabelsOfThePartsThatHaveNames() {
    String seat = seat("1", 0, "");

    assertThat(
            labels(
                venue(
                    drawing(
                        block("'section':'Stalls',", row("'name':'A',", seat)),
                        block("'section':'Box 1',", row("", seat)),
                        block("", row("'name':'B',", seat)),
                        block("", row("", seat))))))
        .containsExactly("Stalls-A-1", "Box 1-1", "B-1", "1");
  }

  @Test
  void shouldTakeAGivenLabelAsItIs() {
    Venue venue =
        venue(
            drawing(
                block(
                    "'section':'Stalls',",
                    row("'name':'A',", seat("1", 0, ",'label':'old 17'"), seat("2", 50, ""))),
                "{'type':'table','name':'T1','section':'Stalls','label':'Tisch 1','category':'c',"
                    + "'x':0,'y':200,'whole':true,'seats':["
                    + seat("1", 0, "")
                    + "]}"));

    assertThat(labels(venue)).containsExactly("old 17", "Stalls-A-2", "Tisch 1");
  }

  @Test
  void shouldShowBuyersOtherNames() {
    Venue venue =
        venue(
            drawing(
                block(
                    "'section':'S','sectionShown':'Stalls',",
                    row(
                        "'name':'A','shown':'First',",
                        seat("1", 0, ",'shown':'1a'"),
                        seat("2", 50, ",'labelShown':'The best seat'")))));

    assertThat(labels(venue)).containsExactly("S-A-1", "S-A-2");
    assertThat(shown(venue)).containsExactly("Stalls-First-1a", "The best seat");
  }

  @Test
  void shouldTurnABlockClockwiseAroundItsPlace() {
    String turned = block("'turn':90,", row("'name':'A',", seat("1", 0, ""), seat("2", 50, "")));

    Venue venue = venue(drawing(turned));

    assertThat(List.of(venue.object(0), venue.object(1)))
        .extracting(VenueObject::x, VenueObject::y)
        .containsExactly(tuple(1000, 500), tuple(1000, 1000));
  }

  @Test
  void shouldMarkSeatsWithARestrictedView() {
    String row = row("", seat("1", 0, ",'restrictedView':true"), seat("2", 50, ""));

    Venue venue = venue(drawing(block("", row)));

    assertThat(venue.object(0).restrictedView()).isTrue();
    assertThat(venue.object(1).restrictedView()).isFalse();
  }

  @Test
  void shouldKeepTheOutlineOfAShape() {
    String stage = "{'type':'shape','x':10,'y':0,'outline':[[0,0],[50,0],[20,30]]}";

    Venue venue = venue(drawing(block("", row("", seat("1", 0, ""))), stage));

    assertThat(venue.decorations().getFirst().corners())
        .containsExactly(
            new Outline.Point(100, 0), new Outline.Point(600, 0), new Outline.Point(300, 300));
  }

  @Test
  void shouldFindTheBestSeatsInFrontOfTheStage() {
    String stage =
        "{'type':'shape','kind':'stage','x':100,'y':-200,"
            + "'outline':[[-400,-100],[400,-100],[400,100],[-400,100]]}";

    String far = row("'name':'Z',", "{'name':'1','x':0,'y':3000}");

    Venue venue = venue(drawing(stage, block("", row("", seat("1", 0, "")), far)));

    assertThat(venue.object(0).distance())
        .as("the seat is 1.5 m from the stage, and the best place 8 m")
        .isEqualTo(6500);
  }

  @Test
  void shouldFindTheBestSeatsInTheMiddleOfTheHallOrWhereTheyAreMarked() {
    String stage =
        "{'type':'shape','kind':'stage','x':200,'y':-200,"
            + "'outline':[[-400,-100],[400,-100],[400,100],[-400,100]]}";
    String[] rows = new String[5];
    for (int row = 0; row < rows.length; row++) {
      String[] seats = new String[5];
      for (int at = 0; at < seats.length; at++) {
        seats[at] = "{'name':'%d','x':%d,'y':%d}".formatted(at + 1, 50 * at, 90 * row);
      }
      rows[row] = row("'name':'" + "ABCDE".charAt(row) + "',", seats);
    }
    String hall = drawing(stage, block("", rows));
    String marked = hall.replace("{'things'", "{'focus':{'x':100,'y':410},'things'");

    assertThat(best(venue(hall))).isEqualTo("C-3");
    assertThat(best(venue(marked))).isEqualTo("E-1");
  }

  private static String best(Venue venue) {
    return IntStream.range(0, venue.objectCount())
        .mapToObj(venue::object)
        .min(Comparator.comparingLong(VenueObject::distance))
        .orElseThrow()
        .label();
  }

  @Test
  void shouldBreakRowsWhereTheChartSpecifies() {
    String seats = seat("1", 0, "") + "," + seat("2", 50, "") + "," + seat("3", 200, "");

    assertThat(venue(drawing(block("", row("", seats)))).runCount()).isEqualTo(2);
    assertThat(venue(drawing(block("", row("'aisles':[],", seats)))).runCount()).isEqualTo(1);
    assertThat(venue(drawing(block("", row("'aisles':[1,2],", seats)))).runCount()).isEqualTo(3);
  }

  @Test
  void shouldMergeElementsOfTheSameSection() {
    String table =
        "{'type':'table','name':'T','section':'S','x':0,'y':300,'category':'c','seats':["
            + seat("1", 0, "")
            + "]}";
    String rows =
        block(
            "'section':'S','sectionShown':'Stalls','zone':'east','entrance':'B',",
            row("'name':'A',", seat("1", 0, "")));

    Venue venue = venue(drawing(table, rows));

    assertThat(venue.sections()).containsExactly(new Section("S", "east", "B", "Stalls"));
    assertThat(shown(venue)).containsExactly("Stalls-T-1", "Stalls-A-1");
  }

  @Test
  void shouldSellAreasBoothsAndWholeTables() {
    String reach = "'outline':[[0,0],[300,0],[300,200],[0,200]],";
    Venue venue =
        venue(
            drawing(
                "{'type':'area','name':'Floor','capacity':250,"
                    + reach
                    + "'x':0,'y':0,'category':'c'}",
                "{'name':'Bar','x':500,'y':0,'width':200,'height':100,'category':'w','type':'booth'}",
                "{'type':'table','name':'T','x':900,'y':0,'shape':'round','width':90,'height':90,"
                    + "'category':'c','whole':true,'seats':["
                    + seat("1", 0, "")
                    + ","
                    + seat("2", 0, "")
                    + "]}"));

    assertThat(IntStream.range(0, 3).mapToObj(venue::object))
        .extracting(VenueObject::kind)
        .containsExactly(ObjectKind.AREA, ObjectKind.BOOTH, ObjectKind.TABLE);
    assertThat(venue.object(0).capacity()).isEqualTo(250);
    assertThat(venue.object(0).x()).isEqualTo(1500);
    assertThat(venue.object(1).accessible()).isTrue();
    assertThat(venue.object(2).capacity()).isEqualTo(2);
    assertThat(venue.outlines()).hasSize(3);
  }

  @Test
  void shouldReportTheExactLocationOfFaults() {
    assertFaults(
        drawing(
            block(
                "'section':'S',",
                row("'name':'A',", seat("1", 0, "")),
                row("'name':'A',", seat("2", 0, ""), seat("1", 0, ""), seat("", 50, "")))),
        fault("floors[0].things[0].rows[1].seats[1]", "S-A-1", ImportError.Code.DUPLICATE_LABEL),
        fault("floors[0].things[0].rows[1].seats[2]", "", ImportError.Code.MISSING_LABEL));
    assertFaults(
        drawing(
            "{'type':'table','name':'T','x':0,'y':0,'seats':[" + seat("1", 0, "") + "]}",
            "{'type':'sofa','name':'Sofa','x':0,'y':0}",
            "{'type':'booth','name':'B','category':'c','x':0}"),
        fault("floors[0].things[1]", "Sofa", ImportError.Code.WRONG_TYPE),
        fault("floors[0].things[2]", "B", ImportError.Code.BAD_POSITION),
        fault("floors[0].things[0].seats[0]", "T-1", ImportError.Code.NO_CATEGORY));
  }

  @Test
  void shouldReportMissingFields() {
    assertFaults(
        "{'seatkeeperDrawing':1}",
        fault("", "", ImportError.Code.MISSING_FIELD),
        fault("", "", ImportError.Code.MISSING_FIELD),
        fault("", "", ImportError.Code.MISSING_FIELD));
  }

  @Test
  void shouldRejectANewerVersion() {
    assertThat(Drawings.faults(drawing().replace("'seatkeeperDrawing':1", "'seatkeeperDrawing':2")))
        .first()
        .extracting(ImportError::place, ImportError::code)
        .containsExactly("seatkeeperDrawing", ImportError.Code.UNKNOWN_FORMAT);
  }

  @Test
  void shouldRejectALongPlan() {
    String plan = "'plan':{'notes':'" + "x".repeat(20_000) + "'},";

    assertFaults(
        drawing(block(plan, row("", seat("1", 0, "")))),
        fault("floors[0].things[0].plan", "", ImportError.Code.BEYOND_LIMITS));
  }
}
