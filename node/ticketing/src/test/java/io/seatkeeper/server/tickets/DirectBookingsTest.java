package io.seatkeeper.server.tickets;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.util.Map;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Test;

/** A shop has booked a seat and three standing places without an order. */
class DirectBookingsTest {
  @Started private static TestServer server;

  @Test
  void shouldCountOnlyPlacesWithoutAnOrderInTheSettlement() {
    TestShop shop = bookedByShop("counted");
    shop.buy("Stalls-A-1");
    shop.order("Stalls-A-2");

    assertThat(server.get(shop.path("/settlement")).number("bookedWithoutOrder")).isEqualTo(4);
  }

  @Test
  void shouldCountThePlacesInTheSettlementsWorkbook() throws IOException, InterruptedException {
    TestShop shop = bookedByShop("exported");

    try (var book = new ReadableWorkbook(server.download(shop.path("/settlement.xlsx")))) {
      Row row = book.getFirstSheet().read().getLast();
      assertThat(row.getCellText(0)).startsWith("Places booked without an order");
      assertThat(row.getCellText(1)).isEqualTo("4");
    }
  }

  @Test
  void shouldCountThePlacesBeforeAndAfterACancellation() {
    TestShop shop = bookedByShop("warned");

    assertThat(server.get(shop.path("/calling-off")).number("bookedWithoutOrder")).isEqualTo(4);
    assertThat(cancel(shop).number("bookedWithoutOrder")).isEqualTo(4);
  }

  @Test
  void shouldVoidTheTicketsWhenTheEventIsCancelled() {
    TestShop shop = bookedByShop("voided");
    String path = shop.path("/orders/own-1/tickets");
    assertThat(server.get(path).json("state")).isEqualTo("valid");

    cancel(shop);

    Response tickets = server.get(path);
    assertThat(tickets.json("state")).isEqualTo("cancelled");
    assertThat(tickets.body()).doesNotContain("\"code\"");
  }

  @Test
  void shouldNotListTheTicketsOfACancelledEventForScanners() {
    TestShop shop = bookedByShop("unlisted");
    Object scannerCode =
        succeeded(server.post("/v1/door-passes", "{\"events\":[\"unlisted\"],\"entrance\":\"N\"}"))
            .json("pass");

    cancel(shop);

    String body = "{\"pass\":\"%s\",\"event\":\"unlisted\"}".formatted(scannerCode);
    Response list = succeeded(server.send("POST", "/v1/door/places", null, body, Map.of()));
    assertThat(list.number("people")).isZero();
  }

  @Test
  void shouldKeepThePlacesOfACancelledEventBooked() {
    TestShop shop = bookedByShop("kept");

    cancel(shop);

    assertThat(shop.orderOf("Stalls-B-3")).isEqualTo("own-1");
  }

  private static TestShop bookedByShop(String event) {
    TestShop shop = TestShop.open(server, event);
    succeeded(
        server.post(
            shop.path("/bookings"),
            """
            {"order":"own-1","objects":["Stalls-B-3",{"label":"Floor","quantity":3}]}
            """));
    return shop;
  }

  private static Response cancel(TestShop shop) {
    return succeeded(
        server.send(
            "PUT",
            shop.path("/calling-off"),
            server.secretKey(),
            "{}",
            Map.of("Idempotency-Key", shop.path(""))));
  }
}
