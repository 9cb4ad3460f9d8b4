package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.imports.guests.BroughtLists.answering;
import static io.seatkeeper.server.imports.guests.BroughtLists.asked;
import static io.seatkeeper.server.imports.guests.BroughtLists.faults;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Guest lists whose sections, rows or seats have unknown headings. Answers are remembered by their
 * headings, so each {@code ?} in a list becomes a heading that no other list has.
 */
class PlaceColumnsTest {
  private static final AtomicInteger EVENTS = new AtomicInteger();
  private static final AtomicInteger HEADINGS = new AtomicInteger();
  private static final List<String> KNOWN_HEADINGS = List.of("Section", "Row", "Seat");

  /** Only the stalls have a row C, and the blocks have more seats than rows. */
  private static final String THEATRE =
      """
      Section,Row,Seats
      Stalls,A,1-9
      Stalls,B,1-9
      Stalls,C,1-9
      Balcony Left,A,1-9
      Balcony Right,A,1-9
      101,1,1-9
      101,2,1-9
      102,1,1-9
      102,2,1-9
      """;

  @Started private static TestServer server;

  @BeforeAll
  static void createCharts() {
    createChart("theatre", THEATRE);
    createChart("numbered", "Row,Seats\n1,1-9\n2,1-9\n3,1-9\n4,1-9\n5,1-9\n");
  }

  private static void createChart(String key, String seats) {
    succeeded(
        server.sendBytes(
            "POST",
            "/v1/charts/" + key,
            server.secretKey(),
            seats.getBytes(UTF_8),
            Map.of("Content-Type", "text/csv", "Idempotency-Key", key)));
  }

  private static TestShop newEvent(String chart) {
    String event = "places-" + EVENTS.incrementAndGet();
    if (chart.equals("house")) {
      return TestShop.open(server, event);
    }
    succeeded(server.post("/v1/events", JsonObject.of("key", event, "chart", chart).encode()));
    return new TestShop(server, event, 600_000);
  }

  private static String withUnknownHeadings(String list) {
    String named = list.replace('|', '\n');
    while (named.contains("?")) {
      named = named.replaceFirst("\\?", "Поле " + HEADINGS.incrementAndGet());
    }
    return named;
  }

  private static Response upload(TestShop shop, String query, String list) {
    return BroughtLists.send(shop, "POST", "/guest-imports?ask=true" + query, list.getBytes(UTF_8));
  }

  private static String booked(TestShop shop) {
    return Audience.attendees(shop).stream().map(row -> row.get(1)).sorted().collect(joining("|"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          house ; Name,?,Row,Seat|One,Floor,,|Two,Floor,, ; name,section,row,seat ; Floor|Floor
          house ; Name,?,Row,Seat|One,Floor,,|Two,Stalls,A,2 ; name,section,row,seat ; Floor|Stalls-A-2
          house ; Name,Section,?,Seat|One,Stalls,A,1|Two,Stalls,A,2 ; name,section,row,seat ; Stalls-A-1|Stalls-A-2
          house ; Name,Seat,?|One,4,B ; name,seat,row ; Stalls-B-4
          house ; Name,?,Row|One,5,A|Two,5,B ; name,seat,row ; Stalls-A-5|Stalls-B-5
          house ; Name,?,Row,?|One,1,A,5|Two,1,A,6 ; name,,row,seat ; Stalls-A-5|Stalls-A-6
          house ; Name,?,First seat,Last seat|One,B,1,2 ; name,row,first-seat,last-seat ; Stalls-B-1|Stalls-B-2
          house ; Name,Row,First seat,?|One,B,1,2 ; name,row,first-seat,last-seat ; Stalls-B-1|Stalls-B-2
          house ; Name,Row,First seat,?|One,A,3,4|Two,B,4,4 ; name,row,first-seat,last-seat ; Stalls-A-3|Stalls-A-4|Stalls-B-4
          house ; Name,Row,First seat,?|One,A,1,2|Two,B,5,2 ; name,row,first-seat,count ; Stalls-A-1|Stalls-A-2|Stalls-B-5|Stalls-B-6
          house ; Name,Row,?,Last seat|One,B,1,2 ; name,row,seat,last-seat ; Stalls-B-1|Stalls-B-2
          house ; Name,Row,?,?|One,B,1,2|Two,B,4,4 ; name,row,seat,last-seat ; Stalls-B-1|Stalls-B-2|Stalls-B-4
          theatre ; Name,Seat,?|One,A1,STALLS|Two,A2-3,Stalls ; name,seat,section ; Stalls-A-1|Stalls-A-2|Stalls-A-3
          theatre ; Name,Section,?|One,Stalls,A1|Two,Balcony Left,A1 ; name,section,seat ; Balcony Left-A-1|Stalls-A-1
          theatre ; Name,?,Section,Row,Seat|One,Balcony,Left,A,1 ; name,section,section,row,seat ; Balcony Left-A-1
          theatre ; Name,Section,?,Row,Seat|One,Balcony,Left,A,1 ; name,section,section,row,seat ; Balcony Left-A-1
          theatre ; Name,?,?,?|One,101,1,2|Two,101,2,1 ; name,section,row,seat ; 101-1-2|101-2-1
          theatre ; ?,Name,?,?,?,Status|1,One,Stalls,A,7,refunded|2,Two,Stalls,A,7,paid|3,Three,Stalls,A,8,paid ; ,name,section,row,seat,status ; Stalls-A-7|Stalls-A-8
          theatre ; ?,Name,Section,Row|1,One,Stalls,A|2,Two,Stalls,A ; seat,name,section,row ; Stalls-A-1|Stalls-A-2
          numbered ; ?,Name,?|1,One,3-5|2,Two,4-6 ; ,name,seat ; 3-5|4-6
          numbered ; Name,?,?,?|One,1,3,5|Two,2,3,6|Three,3,4,7|Four,4,4,8|Five,5,4,9 ; name,,row,seat ; 3-5|3-6|4-7|4-8|4-9
          numbered ; Name,?,Seat|One,3,5-6|Two,3,7-8 ; name,row,seat ; 3-5|3-6|3-7|3-8
          house ; Name,Row,?,Age|One,A,1,4|Two,B,2,6 ; name,row,seat, ; Stalls-A-1|Stalls-B-2
          house ; Name,Row,Price,?|One,A,5,1|Two,B,5,2 ; name,row,,seat ; Stalls-A-1|Stalls-B-2
          house ; Name,Row,?,?|One,A,1,5|Two,B,2,5 ; name,row,seat, ; Stalls-A-1|Stalls-B-2
          house ; Name,Row,?,?|One,A,2,4-5|Two,B,1,7 ; name,row,,seat ; Stalls-A-4|Stalls-A-5|Stalls-B-7
          house ; Name,Row,?,Quantity|One,A,1,2|Two,B,5,1 ; name,row,first-seat,count ; Stalls-A-1|Stalls-A-2|Stalls-B-5
          house ; Name,Row,?,?,Quantity|One,A,1,2,2|Two,B,5,5,1 ; name,row,first-seat,,count ; Stalls-A-1|Stalls-A-2|Stalls-B-5
          house ; Name,Row,Paid seat|One,A,5|Two,B,6 ; name,row,seat ; Stalls-A-5|Stalls-B-6
          house ; Name,Row,?,?|One,A,1,5|Two,B,1,7 ; name,row,,seat ; Stalls-A-5|Stalls-B-7
          house ; Name,Row,First seat,?,Status|One,A,1,2,refunded|Two,A,2,3,paid ; name,row,first-seat,last-seat,status ; Stalls-A-2|Stalls-A-3
          house ; Name,Row,?,?,Status|One,A,1,2,refunded|Two,A,2,3,paid ; name,row,seat,last-seat,status ; Stalls-A-2|Stalls-A-3
          theatre ; Name,Row,?,?|One,C,1-2,2|Two,C,7,1|Three,C,3-5,3 ; name,row,seat, ; Stalls-C-1|Stalls-C-2|Stalls-C-3|Stalls-C-4|Stalls-C-5|Stalls-C-7
          theatre ; Name,Section,Row,?,?|One,Stalls,A,1-2,9|Two,Stalls,B,4,5 ; name,section,row,seat, ; Stalls-A-1|Stalls-A-2|Stalls-B-4
          theatre ; Name,Ingresso,Row,Seat|One,Stalls,A,1|Two,Balcony Left,A,1 ; name,section,row,seat ; Balcony Left-A-1|Stalls-A-1
          house ; ?,Name,Row,First seat,?|1,One,A,1,2|2,Two,A,5,2|3,Three,B,1,2 ; ,name,row,first-seat,count ; Stalls-A-1|Stalls-A-2|Stalls-A-5|Stalls-A-6|Stalls-B-1|Stalls-B-2
          theatre ; Name,?,?|One,Stalls A,7|Two,Balcony Left A,3 ; name,row,seat ; Balcony Left-A-3|Stalls-A-7
          theatre ; Name,?,?,?,?,?,?,?,?|One,1,2,1,1,2,Stalls,A,7|Two,1,1,1,2,2,Stalls,A,9|Three,2,1,1,1,2,Stalls,A,8 ; name,,,,,,section,row,seat ; Stalls-A-7|Stalls-A-8|Stalls-A-9
          """)
  void shouldBookTheListedPlacesOnceItsProposalIsAccepted(
      String chart, String template, String proposal, String places) {
    TestShop shop = newEvent(chart);
    String list = withUnknownHeadings(template);

    JsonObject question = asked(upload(shop, "", list));

    assertThat(question.getString("proposal")).isEqualTo(proposal);
    succeeded(upload(shop, answering(question), list));
    assertThat(booked(shop)).isEqualTo(places);
  }

  /** In each list, all three columns are needed to find the seats. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Stalls,A,4",
        "Stalls,A,1|Balcony Left,A,1|Stalls,B,1",
        "101,2,7|101,2,8",
        "101,1,3|102,2,9|102,1,1"
      })
  void shouldFindAnyOfThePlaceColumnsInAnyOrder(String places) {
    TestShop shop = newEvent("theatre");
    for (String order : List.of("012", "021", "102", "120", "201", "210")) {
      for (String unknown : List.of("0", "1", "2", "01", "02", "12", "012")) {
        String headings =
            inOrder(order, at -> unknown.contains("" + at) ? "?" : KNOWN_HEADINGS.get(at));
        String rows =
            Stream.of(places.split("\\|", -1))
                .map(place -> "|Guest," + inOrder(order, at -> place.split(",", -1)[at]))
                .collect(joining());
        String list = withUnknownHeadings("Name," + headings + rows);

        assertThat(asked(upload(shop, "", list)).getString("proposal"))
            .as(list)
            .isEqualTo(
                "name," + inOrder(order, at -> KNOWN_HEADINGS.get(at).toLowerCase(Locale.ROOT)));
      }
    }
  }

  private static String inOrder(String order, IntFunction<String> cell) {
    return order.chars().map(Character::getNumericValue).mapToObj(cell).collect(joining(","));
  }

  @Test
  void shouldFindASectionThatOnlyTheLastRowNeeds() {
    String list =
        withUnknownHeadings("Name,?,Seat" + "|Guest,,A1".repeat(300) + "|Standing guest,Floor,");

    assertThat(asked(upload(newEvent("house"), "", list)).getString("proposal"))
        .isEqualTo("name,section,seat");
  }

  @Test
  void shouldReportATypingErrorAtItsLineOnceTheColumnIsConfirmed() {
    TestShop shop = newEvent("house");
    String list = withUnknownHeadings("Name,?,Seat|One,A,1|Two,Q,2|Three,B,3");

    Response response = upload(shop, answering(asked(upload(shop, "", list))), list);

    assertThat(faults(response)).singleElement().asString().startsWith("line 3: This matches no");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          house ; Name,Row,First seat,?|One,A,1,2|Two,B,3,4|Three,A,5,66 ; 4
          house ; Name,Row,?,?|One,A,1,2|Two,B,3,4|Three,A,5,66 ; 4
          house ; Name,Row,?,Quantity|One,A,1,2|Two,B,3,2|Three,A,5,22 ; 4
          theatre ; Name,?,Row,Seat|One,Stalls,C,1|Two,Balcony Left,C,2|Three,Stals,C,3 ; 3
          """)
  void shouldNotOverlookAColumnBecauseOfATypingError(String chart, String template, int line) {
    TestShop shop = newEvent(chart);
    String list = withUnknownHeadings(template);

    Response response = upload(shop, answering(asked(upload(shop, "", list))), list);

    assertThat(faults(response)).first().asString().startsWith("line " + line + ": ");
  }

  /** The 4 may be a price, a quantity or the last seat. */
  @Test
  void shouldAskAboutAConstantNumberBesideAnUnknownSeat() {
    String list = withUnknownHeadings("Name,Row,?,?|One,A,1,4|Two,B,3,4");

    assertThat(asked(upload(newEvent("house"), "", list)).getJsonArray("about"))
        .containsExactly(3, 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"7", "77"})
  void shouldReportAWrongSeatRatherThanBookTheLineNumbers(String seat) {
    TestShop shop = newEvent("house");
    String list = withUnknownHeadings("?,Name,?,?|1,One,A,7|2,Two,A," + seat + "|3,Three,A,8");

    Response response = upload(shop, answering(asked(upload(shop, "", list))), list);

    assertThat(faults(response)).singleElement().asString().startsWith("line 3: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          numbered ; ?,Name,Seat|1,One,1-5|2,Two,2-6|3,Three,3-7|4,Four,4-8|5,Five,5-9 ; 1-5|2-6|3-7|4-8|5-9
          numbered ; Name,Seat,?|One,2-3,1|Two,4-6,1 ; 2-3|4-6
          theatre ; Name,Entrance,Row,Seat|One,Balcony,C,1|Two,Balcony,C,2 ; Stalls-C-1|Stalls-C-2
          house ; Name,Row,First seat,Price|One,A,1,5|Two,B,2,5 ; Stalls-A-1|Stalls-B-2
          """)
  void shouldNotAskAboutOtherNumbersBesideCompletePlaces(
      String chart, String template, String places) {
    TestShop shop = newEvent(chart);

    succeeded(upload(shop, "", withUnknownHeadings(template)));

    assertThat(booked(shop)).isEqualTo(places);
  }

  /** Without the unknown column, each list would name one seat: Stalls-C-1 and Stalls-B-9. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          theatre ; Name,?,Row,Seat|One,Balcony Left,C,1 ; name,section,row,seat
          theatre ; Name,?,Row,Seat|One,Balcony,C,1 ; name,section,row,seat
          house ; Name,?,Seat|One,A,9 ; name,row,seat
          """)
  void shouldAskAboutAColumnThatContradictsTheOnlyMatchingSeat(
      String chart, String template, String proposal) {
    JsonObject question = asked(upload(newEvent(chart), "", withUnknownHeadings(template)));

    assertThat(question.getString("proposal")).isEqualTo(proposal);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Name,?,Row,Seat|One,Stalls,A,1|Two,Stalls,A,2",
        "Name,?,Seat|One,Stalls,Stalls-A-1|Two,Stalls,Stalls-A-2",
        "Name,?,Row,Seat|One,B,A,1|Two,B,A,2",
        "Name,?,Seat|One,Floor,Stalls-A-1|Two,Floor,Stalls-A-2",
        "Name,?,Seat|One,B,A1|Two,B,A2",
        "Name,Row,Seat,?|One,A,1,7|Two,A,2,7"
      })
  void shouldNotAskAboutAConstantThatChangesNoPlace(String template) {
    TestShop shop = newEvent("house");

    succeeded(upload(shop, "", withUnknownHeadings(template)));

    assertThat(booked(shop)).isEqualTo("Stalls-A-1|Stalls-A-2");
  }
}
