package io.seatkeeper.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.testsupport.Started;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An answer has a secret in it only if its reader may do what the secret opens. */
class AnsweredSecretsTest {
  private static final String PRICES =
      """
      {"currency":"EUR","feePerTicket":0,"feePerOrder":0,
       "ticketTypes":[{"key":"adult","name":"Adult"}],
       "prices":[{"category":"1","ticketType":"adult","amount":6500},
        {"category":"2","ticketType":"adult","amount":6500}]}
      """;

  private static final String ORDER_KEY = "key of an order";
  private static final String TICKET = "code of a ticket";
  private static final String TICKET_KEY = "key of a ticket";
  private static final String PRICE_CODE = "price code";
  private static final String NAME = "name";
  private static final String MAIL = "address";

  private static final AtomicInteger KEYS = new AtomicInteger();

  @Started private static TestServer server;
  private static Map<String, String> secrets;
  private static Map<String, String> places;

  @BeforeAll
  static void sell() {
    server.createEvent("gala");
    put("/v1/events/gala/prices", PRICES);
    put("/v1/events/gala/codes/FRIENDS77", "{\"percent\":50}");
    put(
        "/v1/events/gala/code-lists/friends",
        "{\"name\":\"Friends\",\"codes\":3,\"terms\":{\"percent\":50}}");
    String token = server.token();
    server.post(
        "/v1/events/gala/holds",
        "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-1\"]}".formatted(token));
    Response order =
        server.post(
            "/v1/events/gala/orders",
            "{\"holdToken\":\"%s\",\"code\":\"FRIENDS77\"}".formatted(token));
    String path = "/v1/events/gala/orders/" + order.json("order");
    put(path + "/buyer", "{\"name\":\"Zelda Example\",\"mail\":\"zelda@example.org\"}");
    server.post(path + "/confirmation", "{\"payment\":\"p-1\"}");
    server.post(path + "/payments", "{\"payment\":\"p-1\"}");
    Map<String, Object> ticket =
        ApiDescription.object(server.get(path + "/tickets").list("tickets").getFirst());
    secrets =
        Map.of(
            ORDER_KEY,
            String.valueOf(order.json("key")),
            TICKET,
            String.valueOf(ticket.get("code")),
            TICKET_KEY,
            String.valueOf(ticket.get("link")).split("key=", 2)[1],
            PRICE_CODE,
            "FRIENDS77",
            NAME,
            "Zelda Example",
            MAIL,
            "zelda@example.org");
    places =
        Map.of(
            "{event}", "gala",
            "{order}", String.valueOf(order.json("order")),
            "{label}", "Stalls-A-1",
            "{chart}", "house",
            "{list}", "friends",
            "{language}", "en",
            "{holdToken}", token);
  }

  private static void put(String path, String body) {
    Response answer = server.put(path, body);
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
  }

  private static String keyFor(String role) {
    String wish = "{\"name\":\"key-%d\",\"role\":\"%s\"}".formatted(KEYS.incrementAndGet(), role);
    return String.valueOf(server.post("/v1/keys", wish).json("key"));
  }

  /** Which secrets a key with a role finds in all that it can read. */
  private static Set<String> readBy(String role) {
    String key = keyFor(role);
    Set<String> matches = new TreeSet<>();
    server.routes().stream()
        .filter(route -> route.method().name().equals("GET") && route.access() != RouteAccess.OPEN)
        // Workbooks have the same rows as the tables beside them.
        .filter(route -> !route.template().endsWith(".xlsx"))
        // The stream has no end, and the same changes as the list beside it.
        .filter(route -> !route.template().equals("/v1/changes/stream"))
        .forEach(route -> {
          String path = route.template();
          for (Map.Entry<String, String> place : places.entrySet()) {
            path = path.replace(place.getKey(), place.getValue());
          }
          path = path.replaceAll("[{][a-zA-Z]+}", "none");
          String answer = server.send("GET", path, key, null, Map.of()).body();
          secrets.forEach((what, text) -> {
            if (answer.contains(text)) {
              matches.add(what);
            }
          });
        });
    return matches;
  }

  @Test
  void shouldKeepNamesAddressesAndCodesFromReaders() {
    assertThat(readBy("reader")).isEmpty();
  }

  @Test
  void shouldShowNoSecretToTheDoorRole() {
    assertThat(readBy("door")).isEmpty();
  }

  @Test
  void shouldShowAllToRolesThatManageOrders() {
    assertThat(readBy("box-office")).isEqualTo(secrets.keySet());
  }

  @Test
  void shouldPrintNoTicketsForReaders() {
    String key = keyFor("reader");
    String path = "/v1/events/gala/orders/" + places.get("{order}") + "/tickets.pdf";

    assertThat(server.send("GET", path, key, null, Map.of()).code()).isEqualTo("ROLE_TOO_SMALL");
  }

  @Test
  void shouldShowAWholeOrderGivenItsKey() {
    String reader = keyFor("reader");
    String path = "/v1/events/gala/orders/" + places.get("{order}");
    String shown = "/tickets?key=" + secrets.get(ORDER_KEY);

    assertThat(server.send("GET", path + shown, reader, null, Map.of()).body())
        .contains(secrets.get(TICKET));
  }

  @Test
  void shouldCallATicketValidWhoseCodeIsNotShown() {
    String key = keyFor("reader");
    String path = "/v1/events/gala/orders/" + places.get("{order}") + "/tickets";
    Map<String, Object> ticket = ApiDescription.object(server.get(path).list("tickets").getFirst());

    Response answer =
        server.send("GET", path + "?ticket=" + ticket.get("ticket"), key, null, Map.of());

    assertThat(answer.json("state")).isEqualTo("valid");
  }
}
