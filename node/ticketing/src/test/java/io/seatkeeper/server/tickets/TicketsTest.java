package io.seatkeeper.server.tickets;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tickets over HTTP, from the order to the code. */
class TicketsTest {
  @Started private static TestServer server;
  private static int shops;

  private TestShop shop;

  @BeforeEach
  void openShop() {
    shop = TestShop.open(server, "gala" + ++shops);
  }

  private Response tickets(String order, String query) {
    String path = shop.path("/orders/" + order + "/tickets" + query);
    return server.send("GET", path, null, null, Map.of());
  }

  private static List<JsonObject> items(Response response) {
    return new JsonObject(succeeded(response).body())
        .getJsonArray("tickets").stream().map(JsonObject.class::cast).toList();
  }

  private static PublicKey publicKey() throws GeneralSecurityException {
    String key = String.valueOf(succeeded(server.get("/v1/ticket-key")).json("publicKey"));
    return KeyFactory.getInstance("EC")
        .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(key)));
  }

  private static TicketCode verified(JsonObject ticket) throws GeneralSecurityException {
    return requireNonNull(TicketCode.verify(ticket.getString("code"), publicKey()));
  }

  @Test
  void shouldGiveEachPlaceOfAPaidOrderATicket() throws GeneralSecurityException {
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");

    List<JsonObject> tickets = items(tickets(order.order(), "?key=" + order.key()));

    assertThat(tickets)
        .extracting(ticket -> ticket.getString("number"))
        .containsExactly(order.order() + "-1", order.order() + "-2");
    JsonObject second = tickets.getLast();
    assertThat(second.getString("entrance")).isEqualTo("North");
    assertThat(second.getString("section")).isEqualTo("Stalls");
    assertThat(second.getString("row")).isEqualTo("A");
    assertThat(second.getString("seat")).isEqualTo("2");
    TicketCode code = verified(second);
    assertThat(code.event()).isEqualTo(TicketCode.eventNumber(shop.event()));
    assertThat(code.order()).isEqualTo(TicketCode.orderNumber(order.order()));
    assertThat(code.ticketType()).isZero();
  }

  @Test
  void shouldShowTheSameDigitsEachTime() {
    Opened order = shop.buy("Stalls-A-1");
    String query = "?key=" + order.key();

    assertThat(tickets(order.order(), query).body())
        .isEqualTo(tickets(order.order(), query).body());
  }

  @Test
  void shouldHaveNoTicketsBeforeTheMoneyHasCome() {
    Opened order = shop.order("Stalls-A-1");
    String query = "?key=" + order.key();
    assertThat(tickets(order.order(), query).json("state")).isEqualTo("unpaid");

    succeeded(shop.step(order, "confirmation", "{\"payment\":\"transfer-1\"}"));

    assertThat(tickets(order.order(), query).json("state")).isEqualTo("unpaid");
    assertThat(items(tickets(order.order(), query))).isEmpty();
    Response paper = server.get(shop.path("/orders/" + order.order() + "/tickets.pdf"));
    assertThat(paper.code()).isEqualTo("TICKETS_NOT_READY");
    succeeded(shop.step(order, "payments", "{\"payment\":\"transfer-1\"}"));
    assertThat(items(tickets(order.order(), query))).hasSize(1);
  }

  @Test
  void shouldShowNobodyElseTheTickets() {
    Opened order = shop.buy("Stalls-A-1");

    assertThat(tickets(order.order(), "").code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(tickets(order.order(), "?key=wrong").code()).isEqualTo("ORDER_KEY_NEEDED");
  }

  @Test
  void shouldShowOnlyOneTicketThroughItsLink() {
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    List<JsonObject> all = items(tickets(order.order(), "?key=" + order.key()));
    String own = all.getFirst().getString("link").replaceFirst(".*=", "");
    String first = all.getFirst().getString("ticket");
    String second = all.getLast().getString("ticket");

    Response shown = tickets(order.order(), "?ticket=" + first + "&key=" + own);

    assertThat(items(shown)).containsExactly(all.getFirst());
    assertThat(shown.body()).doesNotContain(order.key());
    assertThat(tickets(order.order(), "?key=" + own).code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(tickets(order.order(), "?ticket=" + second + "&key=" + own).code())
        .isEqualTo("ORDER_KEY_NEEDED");
    String orderPath = shop.path("/orders/" + order.order() + "?key=" + own);
    assertThat(server.send("GET", orderPath, null, null, Map.of()).code())
        .isEqualTo("ORDER_KEY_NEEDED");
  }

  @Test
  void shouldReportThatATicketWasCancelled() {
    Opened order = shop.buy("Stalls-A-1");
    JsonObject ticket = items(tickets(order.order(), "?key=" + order.key())).getFirst();
    succeeded(shop.step(order, "cancellation", "{}"));
    String query = "?ticket=%s&key=%s".formatted(ticket.getString("ticket"), order.key());

    Response shown = tickets(order.order(), query);

    assertThat(shown.json("state")).isEqualTo("cancelled");
    assertThat(items(shown).getFirst().getString("seat")).isEqualTo("1");
    assertThat(items(shown).getFirst().containsKey("code")).isFalse();
  }

  @Test
  void shouldReportAnUnknownTicket() {
    Opened order = shop.buy("Stalls-A-1");

    for (String name : List.of("x", "99999-0", "-1", "1-0-0", "99999999-99999")) {
      String query = "?ticket=" + name + "&key=" + order.key();
      assertThat(tickets(order.order(), query).code()).as(name).isEqualTo("TICKET_UNKNOWN");
    }
  }

  /** The text looks like a reference that people type in small letters. */
  @Test
  void shouldHaveTicketsForAShopsOwnBookings() throws GeneralSecurityException {
    String body =
        "{\"order\":\"till2027\",\"objects\":[\"Stalls-A-3\",{\"label\":\"Floor\",\"quantity\":2}]}";
    succeeded(server.post(shop.path("/bookings"), body));
    String path = shop.path("/orders/till2027/tickets");

    Response shown = succeeded(server.get(path));

    assertThat(items(shown))
        .extracting(ticket -> ticket.getString("label"))
        .containsExactlyInAnyOrder("Stalls-A-3", "Floor", "Floor");
    TicketCode code = verified(items(shown).getFirst());
    assertThat(code.order()).isEqualTo(TicketCode.orderNumber("till2027"));
    assertThat(code.ticketType()).isEqualTo(TicketCode.NO_TICKET_TYPE);
    assertThat(server.get(path).body()).isEqualTo(shown.body());
    assertThat(items(tickets("till2027", "?key=" + shown.json("key")))).hasSize(3);
    assertThat(server.get(shop.path("/orders/till2028/tickets")).code()).isEqualTo("ORDER_UNKNOWN");
  }

  @Test
  void shouldEndTheTicketsOfReleasedPlaces() {
    String body = "{\"order\":\"till 5\",\"objects\":[{\"label\":\"Floor\",\"quantity\":3}]}";
    succeeded(server.post(shop.path("/bookings"), body));
    Response before = succeeded(server.get(shop.path("/orders/till%205/tickets")));
    succeeded(server.post(shop.path("/releases"), body.replace("3", "1")));

    List<JsonObject> left = items(server.get(shop.path("/orders/till%205/tickets")));

    assertThat(left).containsExactlyElementsOf(items(before).subList(0, 2));
    String gone = items(before).getLast().getString("ticket");
    assertThat(tickets("till%205", "?ticket=" + gone + "&key=" + before.json("key")).json("state"))
        .isEqualTo("cancelled");
  }

  @Test
  void shouldPrintTheSameTicketsAsThePage() throws IOException, InterruptedException {
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    String path = shop.path("/orders/" + order.order() + "/tickets.pdf?key=" + order.key());
    URI address = URI.create("http://localhost:" + server.port() + path);

    byte[] pdf;
    try (HttpClient client = HttpClient.newHttpClient()) {
      pdf = client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofByteArray()).body();
    }

    assertThat(ParsedPdf.of(pdf).codes())
        .containsExactlyElementsOf(
            items(tickets(order.order(), "?key=" + order.key())).stream()
                .map(ticket -> ticket.getString("code"))
                .toList());
  }
}
