package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.seatkeeper.testsupport.Chromium;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocks of seats are made and named as halls have them. */
class BlockPlanTest {
  private static final String HOUSE = "http://house.example/";

  @AutoClose private static Chromium chromium;
  private static Page page;

  @BeforeAll
  static void open() {
    chromium = new Chromium();
    page = chromium.launch().newPage();
    page.route(HOUSE + "**", BlockPlanTest::answer);
    page.navigate(HOUSE);
  }

  /** The modules as they are served, without a node. */
  private static void answer(Route route) {
    String name = route.request().url().substring(HOUSE.length());
    try (InputStream module = BlockPlanTest.class.getResourceAsStream("/page/draw/" + name)) {
      route.fulfill(
          name.isEmpty() || module == null
              ? new Route.FulfillOptions().setContentType("text/html").setBody("")
              : new Route.FulfillOptions()
                  .setContentType("text/javascript")
                  .setBodyBytes(module.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What a function of the module makes of a plan; single quotes stand for double ones. */
  private static String made(String function, String plan) {
    return String.valueOf(
        page.evaluate(
            "async ([name, plan]) =>"
                + " JSON.stringify((await import('/block-plan.js'))[name](JSON.parse(plan)))",
            List.of(function, plan.replace('\'', '"'))));
  }

  private static List<JsonObject> rows(String plan) {
    return objects(new JsonArray(made("rowsOf", plan)));
  }

  private static List<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast).toList();
  }

  private static List<JsonObject> seats(JsonObject row) {
    return objects(row.getJsonArray("seats"));
  }

  private static String names(List<JsonObject> things) {
    return things.stream().map(thing -> thing.getString("name")).collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      value = {
        "{'rows':3}                                                | A B C",
        "{'rows':3,'rowsFrom':'back'}                              | C B A",
        "{'rows':3,'firstRow':'h','rowNames':'clear-letters'}      | H J K",
        "{'rows':3,'firstRow':'Z'}                                 | Z AA AB",
        "{'rows':3,'firstRow':'Z','doubled':true}                  | Z AA BB",
        "{'rows':3,'firstRow':'12','rowNames':'numbers'}           | 12 13 14",
        "{'rows':3,'firstRow':'?'}                                 | A B C",
        "{'rows':3,'exceptions':[{'row':2,'name':'Box row'}]}      | A Box row C",
      })
  void shouldNameTheRows(String plan, String names) {
    assertThat(names(rows(plan))).isEqualTo(names);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      value = {
        "'seatNumbers':'left'                      | 1 2 3 4 5 6",
        "'seatNumbers':'right'                     | 6 5 4 3 2 1",
        "'seatNumbers':'middle'                    | 2 1 3 4 5 6",
        "'seatNumbers':'odd-even'                  | 3 1 2 4 6 8",
        "'seatNumbers':'even-odd'                  | 4 2 1 3 5 7",
        "'firstSeat':11                            | 11 12 13 14 15 16",
        "'restarts':true                           | 1 2 101 102 103 104",
        "'restarts':true,'seatNumbers':'right'     | 102 101 4 3 2 1",
        "'skipped':[{'row':1,'seat':3}]            | 1 2 4 5 6",
        "'skipped':[{'row':1,'seat':3}],'skippedCount':false | 1 2 3 4 5",
        "'exceptions':[{'row':1,'seat':6,'name':'6a'}]       | 1 2 3 4 5 6a",
      })
  void shouldNumberTheSeats(String choice, String numbers) {
    String plan = "{'rows':1,'seats':6,'aisles':[{'after':2,'width':100}]," + choice + "}";

    assertThat(names(seats(rows(plan).getFirst()))).isEqualTo(numbers);
  }

  @Test
  void shouldLeaveAnAisleFreeAndStraightInAFan() {
    List<JsonObject> rows =
        rows(
            "{'rows':5,'seats':8,'lastSeats':12,'seatGap':50,"
                + "'aisles':[{'after':4,'width':120}]}");

    assertThat(rows).extracting(row -> seats(row).size()).containsExactly(8, 10, 10, 12, 12);
    assertThat(rows)
        .allSatisfy(row ->
            assertThat(seats(row))
                .extracting(seat -> seat.getDouble("x"))
                .contains(-85.0, 85.0)
                .noneMatch(x -> Math.abs(x) < 85));
  }

  @Test
  void shouldBendRowsAroundTheStage() {
    List<JsonObject> rows = rows("{'rows':2,'seats':21,'seatGap':50,'rowGap':100,'curve':90}");
    JsonObject middle = seats(rows.getFirst()).get(10);
    JsonObject end = seats(rows.getFirst()).getFirst();

    assertThat(middle).isEqualTo(JsonObject.of("name", "11", "x", 0, "y", 0));
    assertThat(end.getDouble("y")).as("the end is nearer to the stage").isLessThan(-150);
    assertThat(seats(rows.getLast()).get(10).getDouble("y")).isEqualTo(100);
  }

  @Test
  void shouldLetEachRowLookBetweenTheHeadsBefore() {
    List<JsonObject> rows = rows("{'rows':2,'seats':2,'seatGap':60,'stagger':true}");

    assertThat(rows)
        .extracting(row -> seats(row).getFirst().getDouble("x"))
        .containsExactly(-45.0, -15.0);
  }

  /** W is a wheelchair place, c a companion's seat, | an aisle. */
  @ParameterizedTest
  @CsvSource({
    "1, 8, 4, Wc......",
    "3, 8, 4, WcWc..cW",
    "4, 6, 3, Wc..cW",
    "9, 4, 2, WccW",
    "2, 5, 1, .Wc cW",
  })
  void shouldPutWheelchairPlacesAtTheEndsOfARow(int count, int seats, int aisle, String marks) {
    List<JsonObject> rows =
        rows(
            "{'rows':2,'seats':%d,'aisles':[{'after':%d,'width':120}],'wheelchairs':%d,'wheelchairRow':2}"
                .formatted(seats, aisle, count));

    assertThat(marks(rows.getFirst())).isEqualTo(".".repeat(seats));
    assertThat(marks(rows.getLast())).isEqualTo(marks.replace(" ", ""));
  }

  private static String marks(JsonObject row) {
    return seats(row).stream()
        .map(seat ->
            seat.containsKey("wheelchair") ? "W" : seat.containsKey("companion") ? "c" : ".")
        .collect(Collectors.joining());
  }

  @Test
  void shouldMakeABlockOfAPlanThatIsHalfTyped() {
    assertThat(rows("{'rows':'','seats':-3,'curve':'x','lastSeats':null}"))
        .hasSize(10)
        .allSatisfy(row -> assertThat(seats(row)).hasSize(1));
  }

  /** What people write about single seats and rows is shown to them again, and what is none. */
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      value = {
        "readMissing | missingText | b-2, A1, C-9, D-1       | B-2, A-1               | C-9,D-1",
        "readRenamed | renamedText | C: Royal row, c-3: 3a, x | C: Royal row, C-3: 3a | x",
      })
  void shouldRoundTripSeatAndRowOverridesAndReportUnknownOnes(
      String read, String shown, String typed, String again, String unknown) {
    Object answer =
        page.evaluate(
            "async ([read, shown, typed]) => {"
                + " const { wholePlan } = await import('/block-plan.js');"
                + " const words = await import('/plan-exceptions.js');"
                + " const plan = wholePlan({ rows: 3, seats: 5 });"
                + " const { unknown, ...change } = words[read](plan, typed);"
                + " return [words[shown]({ ...plan, ...change }), unknown.join()]; }",
            List.of(read, shown, typed));

    assertThat(answer).isEqualTo(List.of(again, unknown));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      value = {
        "{'chairs':8}                                    | 8 | 3",
        "{'chairs':8,'openFront':true}                   | 8 | 2",
        "{'chairs':8,'shape':'long'}                     | 8 | 4",
        "{'chairs':8,'shape':'long','ends':true}         | 8 | 3",
        "{'chairs':8,'shape':'long','openFront':true}    | 8 | 0",
      })
  void shouldPutChairsAroundATable(String plan, int chairs, int before) {
    List<JsonObject> places = objects(new JsonArray(made("chairsOf", plan)));

    assertThat(places).hasSize(chairs).doesNotHaveDuplicates();
    assertThat(places).filteredOn(chair -> chair.getDouble("y") < -1).hasSize(before);
  }
}
