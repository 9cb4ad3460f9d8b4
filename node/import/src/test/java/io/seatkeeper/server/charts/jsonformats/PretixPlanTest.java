package io.seatkeeper.server.charts.jsonformats;

import static io.seatkeeper.server.charts.jsonformats.Drawings.assertFaults;
import static io.seatkeeper.server.charts.jsonformats.Drawings.fault;
import static io.seatkeeper.server.charts.jsonformats.Drawings.imported;
import static io.seatkeeper.server.charts.jsonformats.Drawings.labels;
import static io.seatkeeper.server.charts.jsonformats.Drawings.venue;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Decoration;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PretixPlanTest {
  private static final String PLAN =
      "{'name':'Hall','size':{'width':600,'height':400},"
          + "'categories':[{'name':'Stalls','color':'#00ff00'}],"
          + "'zones':[{'name':'Ground','position':{'x':100,'y':50},'rows':[%s],"
          + "'areas':[{'shape':'rectangle','color':'#333','position':{'x':0,'y':-40},"
          + "'rectangle':{'width':200,'height':30},'text':{'text':'Stage','color':'#fff'}}]}]}";
  private static final String AREA =
      "{'name':'Hall','categories':[{'name':'Stalls'}],'zones':[{'name':'Ground',"
          + "'position':{'x':100,'y':50},'rows':[{'row_number':'1','seats':["
          + seat("g", "1", 0)
          + "]}],'areas':[%s]}]}";

  private static String row(String number, String... seats) {
    return "{'row_number':'"
        + number
        + "','position':{'x':10,'y':5},'seats':["
        + String.join(",", seats)
        + "]}";
  }

  private static String seat(String guid, String number, int x) {
    return "{'seat_guid':'"
        + guid
        + "','seat_number':'"
        + number
        + "','position':{'x':"
        + x
        + ",'y':1},'category':'Stalls'}";
  }

  @Test
  void shouldNestPositionsAndNameSeatsByZoneRowAndNumber() {
    Venue venue = venue(PLAN.formatted(row("A", seat("g-1", "1", 0), seat("g-2", "2", 20))));

    assertThat(labels(venue)).containsExactly("Ground-A-1", "Ground-A-2");
    assertThat(venue.object(1).x()).isEqualTo(1300);
    assertThat(venue.object(1).y()).isEqualTo(560);
    assertThat(venue.sections()).containsExactly(new Section("Ground", "", ""));
    assertThat(venue.categories())
        .containsExactly(new Category("Stalls", "Stalls", "#00ff00", false));
    assertThat(venue.runCount()).isEqualTo(1);
  }

  @Test
  void shouldKeepAWheelchairMarkAndReportOtherCustomFields() {
    String seat =
        seat("g", "1", 0).replace("{'seat_guid'", "{'wheelchair':true,'sponsor':'X','seat_guid'");

    ImportResult.Success imported = Drawings.imported(PLAN.formatted(row("A", seat)));

    assertThat(imported.venue().object(0).accessible()).isTrue();
    assertThat(imported.notes()).contains("These fields of the plan were not read: sponsor.");
  }

  @Test
  void shouldTakeSeatsOfSeveralRowsThatShareAGuid() {
    Venue venue =
        venue(PLAN.formatted(row("A", seat("g", "1", 0)) + "," + row("AA", seat("g", "1", 0))));

    assertThat(labels(venue)).containsExactly("Ground-A-1", "Ground-AA-1");
  }

  @Test
  void shouldNotRepeatTheRowThatAnEditorWritesBeforeNumbers() {
    Venue venue = venue(PLAN.formatted(row("0", seat("0-0", "0-0", 0), seat("0-1", "0-1", 20))));

    assertThat(labels(venue)).containsExactly("Ground-0-0", "Ground-0-1");
  }

  @Test
  void shouldCountSeatsThatHaveNoNumbers() {
    Venue venue = venue(PLAN.formatted(row("Table 5", seat("a", "", 0), seat("b", " ", 20))));

    assertThat(labels(venue)).containsExactly("Ground-Table 5-1", "Ground-Table 5-2");
  }

  @Test
  void shouldDistinguishAndReportSeatsThatShareAName() {
    Success imported =
        imported(
            PLAN.formatted(
                row("A", seat("a", "1", 0))
                    + ","
                    + row("A", seat("b", "1", 90))
                    + ","
                    + row("A", seat("c", "1", 180))));

    assertThat(labels(imported.venue()))
        .containsExactly("Ground-A-1", "Ground-A-1 (2)", "Ground-A-1 (3)");
    assertThat(imported.notes())
        .singleElement()
        .satisfies(note -> assertThat(note).contains("2", "Ground-A-1 (2)"));
  }

  @Test
  void shouldReportASeatThatIsThereTwice() {
    assertFaults(
        PLAN.formatted(row("A", seat("g", "1", 0), seat("g", "1", 20))),
        fault("zones[0].rows[0].seats[1]", "Ground-A-1", ImportError.Code.DUPLICATE_LABEL));
  }

  @Test
  void shouldCallAZoneWithoutANameByItsId() {
    Venue venue =
        venue(
            PLAN.formatted(row("A", seat("g", "1", 0)))
                .replace("'name':'Ground'", "'zone_id':'Hall'"));

    assertThat(labels(venue)).containsExactly("Hall-A-1");
  }

  @Test
  void shouldTreatAreasAsDecoration() {
    Venue venue = venue(PLAN.formatted(row("1", seat("g-1", "1", 0))));

    assertThat(venue.areaCount()).isZero();
    assertThat(venue.decorations())
        .containsExactly(new Decoration("Stage", 1000, 100, 2000, 300, "#333"));
  }

  @Test
  void shouldTurnAreasAboutTheirPosition() {
    String turned = "'rotation':90,'position':{'x':50,'y':0},'text':{'text':'Bar'}";
    Venue venue =
        venue(
            AREA.formatted(
                "{'shape':'rectangle','rectangle':{'width':200,'height':30},"
                    + turned
                    + "},{'shape':'polygon','polygon':{'points':[{'x':0,'y':0},{'x':200,'y':0},"
                    + "{'x':200,'y':30}]},"
                    + turned
                    + "}"));

    List<Outline.Point> corners =
        List.of(
            new Outline.Point(1500, 500),
            new Outline.Point(1500, 2500),
            new Outline.Point(1200, 2500));
    assertThat(venue.decorations())
        .containsExactly(
            new Decoration("Bar", 1200, 500, 300, 2000, ""),
            new Decoration("Bar", 1200, 500, 300, 2000, "", corners));
  }

  @Test
  void shouldReadAPretixApiResponse() {
    String plan = PLAN.formatted(row("A", seat("g", "1", 0)));

    assertThat(labels(venue("{'id':2,'name':'Main plan','layout':" + plan + "}")))
        .containsExactly("Ground-A-1");
  }

  @Test
  void shouldReadALargePlanThatTheApiReturnsAsText() {
    String[] seats =
        IntStream.rangeClosed(1, 2000)
            .mapToObj(number -> seat("g" + number, Integer.toString(number), 20 * number))
            .toArray(String[]::new);
    String plan = PLAN.formatted(row("A", seats)).replace("'", "\\'");

    Venue venue = venue("{'id':2,'layout':'" + plan + "'}");

    assertThat(plan).hasSizeGreaterThan(100_000);
    assertThat(labels(venue))
        .isEqualTo(
            IntStream.rangeClosed(1, 2000).mapToObj(number -> "Ground-A-" + number).toList());
  }

  @Test
  void shouldReadEveryCharacterOfAPlanThatTheApiReturnsAsText() {
    String row = "\\u00dc\\ud83c\\udfad \\\"B\\\" \\\\";
    String plan = PLAN.formatted(row(row, seat("g", "1", 0))) + "\n\t ";
    String text =
        new String(JsonStringEncoder.getInstance().quoteAsString(plan.replace('\'', '"')));

    assertThat(labels(venue("{'layout':'" + text + "','id':2}")))
        .containsExactly("Ground-Ü\ud83c\udfad \"B\" \\-1");
  }

  @Test
  void shouldReportMissingRequiredFields() {
    assertFaults(
        "{'zones':[{'rows':[{'seats':[{'seat_number':'1','position':{'x':0,'y':0},"
            + "'category':'Box'},{}]}]}]}",
        fault("zones[0].rows[0].seats[1]", "", ImportError.Code.MISSING_FIELD),
        fault("zones[0].rows[0]", "", ImportError.Code.MISSING_FIELD),
        fault("zones[0]", "", ImportError.Code.MISSING_FIELD),
        fault("", "", ImportError.Code.MISSING_FIELD),
        fault("", "", ImportError.Code.MISSING_FIELD),
        fault("zones[0].rows[0].seats[0]", "1", ImportError.Code.UNKNOWN_CATEGORY),
        fault("zones[0].rows[0].seats[1]", "2", ImportError.Code.NO_CATEGORY),
        fault("zones[0].rows[0].seats[1]", "2", ImportError.Code.BAD_POSITION));
  }

  @Test
  void shouldSellAnAreaThatHasACapacity() {
    Venue venue =
        venue(
            AREA.formatted(
                "{'position':{'x':0,'y':90},'width':80,'height':40,'color':'#f00','text':'Pit','capacity':120}"));

    assertThat(venue.object(venue.indexOf("Pit")).capacity()).isEqualTo(120);
    assertThat(venue.categories().getLast()).isEqualTo(new Category("Pit", "Pit", "#f00", false));
    assertThat(venue.decorations()).isEmpty();
  }

  @Test
  void shouldPutAddedStandingPlacesBehindTheSeats() {
    String plan =
        AREA.formatted("")
            .replaceFirst("\\{", "{'standing':{'name':'Terrace','capacity':248,'available':0},");

    ImportResult.Success imported = Drawings.imported(plan);

    Venue venue = imported.venue();
    assertThat(venue.outlines().getFirst().points())
        .hasSize(4)
        .allMatch(corner -> corner.y() > venue.object(0).y());
    assertThat(imported.notes())
        .containsExactly(
            "These fields of the plan were not read: standing.available.",
            "These areas are for sale as standing places: Terrace (248 people).");
  }
}
