package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Column detection, statuses, barcodes and repeated imports of guest lists. */
class GuestImportTest {
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @Started private static TestServer server;
  private TestShop shop;

  @BeforeEach
  void createEvent() {
    shop = TestShop.open(server, "import-" + EVENTS.incrementAndGet());
  }

  private Response upload(String query, String list) {
    return BroughtLists.send(
        shop, "POST", "/guest-imports" + query, list.replace('|', '\n').getBytes(UTF_8));
  }

  private static JsonObject question(Response response) {
    assertThat(response.status()).as(response.body()).isEqualTo(422);
    return new JsonObject(response.body()).getJsonObject("question");
  }

  private long standing() {
    return server.get("/seatsio/events/" + shop.event() + "/objects/Floor").number("numBooked");
  }

  @ParameterizedTest
  @ValueSource(strings = {"# of Seats", "No. of seats", "Number of tickets", "Anzahl Plätze"})
  void shouldReadACountAsAQuantity(String header) {
    succeeded(upload("", "Name,Section," + header + "|A guest,Floor,3"));

    assertThat(standing()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          Name,Section,Seats|A guest,Floor,3 : NAME_OR_COUNT
          Name,Seat,Remark|One,A1,|Two,A2,refunded : UNKNOWN_COLUMN
          Name,Section,Adults|A guest,Floor,3 : UNKNOWN_COLUMN
          Name,Seat,Night|One,A1,Friday|Two,A2,Saturday : UNKNOWN_COLUMN
          Name,Seat,Quantity,Tickets|A guest,Floor,2,3 : TWO_COLUMNS
          Name,Seat,Event date|One,A1,2027-03-01|Two,A2,2027-03-02 : SHOW
          Name,Seat,Status|One,A1,paid|Two,A2,pending : STATUS
          Who,Where|A guest,A1 : NO_HEADERS
          """)
  void shouldAskInsteadOfGuessing(String list, String code) {
    assertThat(question(upload("?ask=true", list)).getString("code")).isEqualTo(code);
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldReadTheColumnsAsTheCallerMapsThem() {
    succeeded(upload("?columns=name,,seat", "Who,Seat,Where|A guest,B2,A1"));

    assertThat(List.of(shop.status("Stalls-A-1"), shop.status("Stalls-B-2")))
        .containsExactly("booked", "free");
  }

  @ParameterizedTest
  @CsvSource({
    "Attendee Status,Attending,Refunded",
    "Status,paid,Storniert",
    "Cancelled,no,yes",
    "RSVP,yes,no",
    "Void status,,voided"
  })
  void shouldListACancelledRowAsLeftOut(String header, String valid, String cancelled) {
    Response imported =
        succeeded(
            upload("", "Name,Seat,%s|One,A1,%s|Two,A2,%s".formatted(header, valid, cancelled)));

    assertThat(List.of(shop.status("Stalls-A-1"), shop.status("Stalls-A-2")))
        .containsExactly("booked", "free");
    assertThat(new JsonObject(imported.body()).getJsonObject("preview").getJsonArray("leftOut"))
        .containsExactly(
            JsonObject.of("line", 3, "label", "Two", "reason", header + ": " + cancelled));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Suma", "Total", "Summe"})
  void shouldBookAGuestWhoseNameMeansTotal(String name) {
    succeeded(upload("", "Name,Section,Quantity|One,Floor,2|" + name + ",Floor,1|Total,,3"));

    assertThat(standing()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/orders.csv", "/attendees.csv"})
  void shouldImportItsOwnExport(String export) {
    succeeded(upload("", "Name,Seat,Quantity|One,A1,|Two,A2,|Three,Floor,4"));
    succeeded(
        server.post(shop.path("/orders/" + shop.orderOf("Stalls-A-2") + "/cancellation"), "{}"));
    String table = succeeded(server.get(shop.path(export))).body();
    createEvent();

    succeeded(upload("", table));

    assertThat(List.of(shop.status("Stalls-A-1"), shop.status("Stalls-A-2")))
        .containsExactly("booked", "free");
    assertThat(standing()).isEqualTo(4);
  }

  @Test
  void shouldAddAnAddressWithoutBookingAgain() {
    succeeded(upload("", "Name,Section,Quantity|A guest,Floor,4"));

    Response again =
        succeeded(upload("", "Name,Mail,Section,Quantity|A guest,guest@example.org,Floor,4"));

    assertThat(List.of(again.number("orders"), again.number("changed"), standing()))
        .containsExactly(0L, 1L, 4L);
  }

  @Test
  void shouldApplyTheDifferenceOnlyWithUpdateAndOnce() {
    succeeded(upload("", "Order,Name,Seat,Quantity|1,One,A1,|2,Two,A2,|3,Three,Floor,4"));
    String later =
        "Order,Name,Seat,Quantity,Status|1,One,A1,,paid|2,Two,A2,,refunded|3,Three,Floor,2,paid";

    assertThat(succeeded(upload("", later)).number("outdated")).isEqualTo(2);
    assertThat(succeeded(upload("?update=true&check=true", later)).number("changed")).isEqualTo(2);
    assertThat(standing()).isEqualTo(4);
    succeeded(upload("?update=true", later));

    assertThat(List.of(shop.status("Stalls-A-1"), shop.status("Stalls-A-2")))
        .containsExactly("booked", "free");
    assertThat(standing()).isEqualTo(2);
    Response again = succeeded(upload("?update=true", later));
    assertThat(List.of(again.number("orders"), again.number("changed"), standing()))
        .containsExactly(0L, 0L, 2L);
  }

  @Test
  void shouldGiveTheSeatOfARefundedOrderToItsNextBuyer() {
    succeeded(upload("", "Order,Name,Seat|1,One,A1"));

    succeeded(upload("?update=true", "Order,Name,Seat,Status|1,One,A1,refunded|2,Two,A1,paid"));

    assertThat(
            server.get(shop.path("/orders/" + shop.orderOf("Stalls-A-1") + "/buyer")).json("name"))
        .isEqualTo("Two");
  }

  @Test
  void shouldAskWhetherANamesakeIsTheSameGuest() {
    succeeded(upload("", "Name,Mail,Section,Quantity|A guest,one@example.org,Floor,2"));
    String namesake = "Name,Mail,Section,Quantity|A guest,two@example.org,Floor,2";

    assertThat(question(upload("", namesake)).getString("option")).isEqualTo("similar");
    succeeded(upload("?similar=new", namesake));

    assertThat(standing()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
          One,A1,SAME-1|Two,A2,same-1 : has the same barcode
          One,A1,1.23457E+12 : has shortened this number
          One,A1-3,CODE-1;CODE-2 : 2 barcodes for 3 people
          """)
  void shouldRejectBarcodesThatCannotWork(String rows, String message) {
    assertThat(BroughtLists.faults(upload("?barcodes=true", "Name,Seat,Barcode|" + rows)))
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  void shouldRejectFarMoreSeatsThanTheVenueHas() {
    Response rejected = upload("", "Name,Row,Seat" + "|A,A,1-999".repeat(5000));

    assertThat(rejected.status()).isEqualTo(413);
    succeeded(upload("", "Name,Row,Seat|A guest,A,1"));
  }
}
