package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.imports.guests.BroughtLists.faults;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Guests, and the buyers of another system, come in a list with their seats. */
class GuestListTest {
  private static final String TWO =
      "Order,Name,Mail,Section,Row,Seat|71,First"
          + " buyer,%1$s-1@example.org,Stalls,A,1|71,,,Stalls,A,2|72,Second"
          + " buyer,%1$s-2@example.org,Stalls,B,5";
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  private final String event = "show" + EVENTS.incrementAndGet();
  private TestShop shop;

  @BeforeAll
  static void start() {
    server =
        TestServer.start(
            TestServer.config(directory).withMail(smtp.settings("https://tickets.example")));
  }

  @BeforeEach
  void openTheShow() {
    shop = TestShop.open(server, event);
  }

  private Response bring(String query, String list) {
    return BroughtLists.send(
        shop,
        "POST",
        "/guest-lists" + query,
        list.formatted(event).replace('|', '\n').getBytes(UTF_8));
  }

  private String pathOf(String seat) {
    return shop.path("/orders/" + shop.orderOf(seat));
  }

  private List<String> mailed() {
    return smtp.emails().stream()
        .map(letter -> letter.header("To"))
        .filter(to -> to.startsWith(event + "-"))
        .sorted()
        .toList();
  }

  @Test
  void shouldBookAnOrderWithTicketsForEachParty() {
    Response brought = succeeded(bring("", TWO));

    assertThat(brought.body())
        .startsWith("{\"orders\":2,\"people\":3,\"known\":0,\"mails\":0,\"failed\":0");
    Response order = server.get(pathOf("Stalls-A-1"));
    assertThat(TestShop.labels(order)).containsExactly("Stalls-A-1", "Stalls-A-2");
    assertThat(order.json("reference")).isEqualTo("71");
    assertThat(server.get(pathOf("Stalls-A-1") + "/buyer").json("name")).isEqualTo("First buyer");
    assertThat(succeeded(server.get(pathOf("Stalls-A-1") + "/tickets")).body())
        .contains("Stalls-A-1", "Stalls-A-2");
    assertThat(shop.status("Stalls-B-5")).isEqualTo("booked");
  }

  @Test
  void shouldNameJsonThatComesAsAList() {
    Response brought = bring("", "[{\"name\":\"A guest\",\"seat\":\"Stalls-A-1\"}]");

    assertThat(brought.status()).isEqualTo(422);
    assertThat(brought.body()).contains("JSON, not a table");
  }

  @Test
  void shouldCountNeitherMoneyNorADiscount() {
    succeeded(bring("", TWO));

    Response order = server.get(pathOf("Stalls-A-1"));
    assertThat(order.number("total")).isZero();
    assertThat(order.json()).doesNotContainKeys("code", "saved");
    assertThat(server.get(shop.path("/orders.csv")).body())
        .contains("Stalls-A-1")
        .doesNotContain("65.00", "130.00");
  }

  @Test
  void shouldSendTicketsOnlyOnRequestAndOnce() {
    succeeded(bring("", TWO));
    succeeded(bring("?mails=true", "Name,Mail,Seat|A guest,%s-3@example.org,Stalls-A-8"));
    Until.holds("the guest has tickets", () -> !mailed().isEmpty());
    assertThat(mailed()).containsExactly(event + "-3@example.org");

    assertThat(succeeded(bring("?mails=true", TWO)).number("mails")).isEqualTo(2);
    assertThat(succeeded(bring("?mails=true", TWO)).number("mails")).isZero();

    Until.holds("all have tickets", () -> mailed().size() >= 3);
    assertThat(mailed()).doesNotHaveDuplicates();
  }

  @Test
  void shouldKeepTheLanguageOfALineOrElseThatOfTheList() {
    succeeded(bring("?language=de", "Name,Seat,Language|One,A1,Français|Two,A2,"));

    assertThat(server.get(pathOf("Stalls-A-1") + "/buyer").json("language")).isEqualTo("fr");
    assertThat(server.get(pathOf("Stalls-A-2") + "/buyer").json("language")).isEqualTo("de");
  }

  @Test
  void shouldNotifyOfACancellationThoughNoTicketsWereSent() {
    succeeded(bring("", TWO));

    succeeded(server.post(pathOf("Stalls-B-5") + "/cancellation", "{}"));

    Until.holds("the buyer hears of it", () -> mailed().contains(event + "-2@example.org"));
  }

  @Test
  void shouldGiveAPartyAnotherSeatAtThePriceOfBefore() {
    succeeded(bring("", TWO));
    String order = shop.orderOf("Stalls-B-5");

    succeeded(
        server.post(
            pathOf("Stalls-B-5") + "/corrections",
            "{\"returned\":[{\"label\":\"Stalls-B-5\"}],\"taken\":[{\"label\":\"Stalls-B-6\",\"price\":0}]}"));

    assertThat(shop.orderOf("Stalls-B-6")).isEqualTo(order);
    assertThat(succeeded(bring("", TWO)).number("orders")).isZero();
  }

  @Test
  void shouldBookOnlyNewGuestsWhenAListIsImportedAgain() {
    succeeded(bring("", TWO));
    succeeded(server.post(pathOf("Stalls-B-5") + "/cancellation", "{}"));

    Response again = succeeded(bring("", TWO + "|73,Third buyer,,Stalls,B,1"));

    assertThat(again.body()).startsWith("{\"orders\":1,\"people\":1,\"known\":2");
    assertThat(again.list("notes"))
        .containsExactly(
            "An earlier import booked 1 of this list's orders. This one adds the other 1.",
            "These orders were cancelled here and are not booked again: line 4.");
    assertThat(shop.status("Stalls-B-5")).isEqualTo("free");
  }

  @Test
  void shouldNotBookStandingPlacesTwiceWhenTheirNumberChanges() {
    succeeded(bring("", "Name,Section,Quantity|A class,Floor,4"));

    Response again = succeeded(bring("", "Name,Section,Quantity|A class,Floor,5"));

    assertThat(again.number("orders")).isZero();
    assertThat(again.list("notes"))
        .containsExactly(
            "These orders already exist with other places, ticket types or buyers and were not"
                + " changed: line 2.");
  }

  @Test
  void shouldNotMistakeACustomerNumberForTheName() {
    succeeded(bring("", "Customer no.,Customer,Seat|4711,A buyer,A1"));

    assertThat(server.get(pathOf("Stalls-A-1") + "/buyer").json("name")).isEqualTo("A buyer");
  }

  @Test
  void shouldOnlyValidateInCheckMode() {
    assertThat(succeeded(bring("?check=true", TWO)).number("people")).isEqualTo(3);
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          Guest;Seats|A guest;Stalls-A-1, Stalls-A-2 : Stalls-A-1 Stalls-A-2
          Guest;Seats|A guest;A1-A2 : Stalls-A-1 Stalls-A-2
          Guest;Seats|A guest;A1 and B3 : Stalls-A-1 Stalls-B-3
          Guest;Seat name|A guest;Stalls, Row A, Seat 1 : Stalls-A-1
          Vorname;Name;Reihe;Platz|Ein;Gast;a;1-3 : Stalls-A-1 Stalls-A-2 Stalls-A-3
          Attendee name;Seat zone;Seat row;Seat number|A guest;STALLS;A;1 : Stalls-A-1
          Guest list|Name;Row;Seat|A guest;A;1|;A;2|Total;;2 : Stalls-A-1 Stalls-A-2
          Name;Section;Row;Seat;Qty|A guest;Stalls;A;1;1|A guest;Floor;;;3 : Stalls-A-1 Floor
          Name;Table;Row;Seat|A guest;;;Stalls A1|A guest;T1;; : Stalls-A-1 T1
          """)
  void shouldFindPlacesHoweverTheyAreWritten(String list, String labels) {
    succeeded(bring("", list));

    assertThat(TestShop.labels(server.get(pathOf("Stalls-A-1"))))
        .containsExactlyInAnyOrder((Object[]) labels.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Other,,Stalls-Z-1, ; This matches no seat in the venue
          Other,,Stalls-A-1, ; Line 2 has the same seat
          Other,,Stalls-B-1, ; Someone is holding this place
          Other,,, ; This row has no seat
          Other,,Stalls-A-2,2 ; This row is for 2 people but has seats for 1
          Other,,Floor,11 ; This area has room for 10 more
          Other,nobody,Stalls-A-2, ; Enter a single email address
          Other,,01-Feb, ; The spreadsheet has turned this line's seat into a date
          """)
  void shouldBookNothingOfAListWithAFault(String line, String fault) {
    shop.holdToken("Stalls-B-1");

    Response rejected = bring("", "Name,Mail,Seat,Quantity|A guest,,Stalls-A-1,|" + line);

    assertThat(faults(rejected)).singleElement().asString().startsWith("line 3: " + fault);
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldReportOmissionsAndGuesses() {
    Response brought =
        succeeded(
            bring(
                "?ask=false",
                "Name,Seat,Status,Ticket"
                    + " type,Barcode|One,A1,Paid,Child,1|Two,A2,Canceled,,2|Three,A3,pending,Senior,3"));

    assertThat(brought.list("notes"))
        .containsExactly(
            "Skipped because their status gives them no ticket: line 3.",
            "Booked although their status is not paid: line 4 (pending).",
            "The event does not offer these ticket types for those seats, so the first one offered"
                + " was used: Senior.",
            "These columns were not read: Barcode.");
    assertThat(TestShop.line(server.get(pathOf("Stalls-A-1"))))
        .containsEntry("ticketType", "child");
    assertThat(shop.status("Stalls-A-2")).isEqualTo("free");
  }

  @Test
  void shouldAskWhichShowOfASeasonIsMeant() {
    String season = "Event,Name,Seat|Hamlet,One,A1|Faust,Two,A1|Faust,Two,A2";

    assertThat(bring("", season).body()).contains("\"code\":\"SHOW\"", "\"value\":\"Faust\"");
    assertThat(succeeded(bring("?show=Faust", season)).number("people")).isEqualTo(2);
  }

  @Test
  void shouldBypassRulesThatApplyOnlyToBuyers() {
    succeeded(
        server.patch(
            shop.path(""),
            "{\"settings\":{\"objectsPerToken\":2,\"purchaseLimit\":2,\"refuseLoneSeats\":true}}"));
    succeeded(server.put(shop.path("/sale/state"), "{\"state\":\"paused\"}"));
    String list = "Name,Seat,Quantity|A class,Floor,5|A guest,A2,";

    assertThat(succeeded(bring("", list)).body())
        .startsWith("{\"orders\":4,\"people\":6,\"known\":0,\"mails\":0,\"failed\":0");
    assertThat(succeeded(bring("", list)).number("known")).isEqualTo(4);
  }

  @Test
  void shouldReportUnbookedGuestsWhenTheSaleIsStopped() {
    succeeded(server.put(shop.path("/sale/state"), "{\"state\":\"stopped\"}"));

    Response brought = succeeded(bring("", TWO));

    assertThat(brought.number("failed")).isEqualTo(2);
    assertThat(brought.list("notes").getLast()).asString().contains("line 2", "line 4", "stopped");
  }
}
