package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tickets of an order, as staff see them. */
class TicketHoldersTest {
  @Started private static ResaleNode node;

  private static List<JsonObject> list(TestResale resale, Opened order, String field) {
    return new JsonObject(succeeded(node.server().get(resale.path(order, "/holders"))).body())
        .getJsonArray(field).stream().map(JsonObject.class::cast).toList();
  }

  private static List<String> numbers(TestResale resale, Opened order, String field) {
    return list(resale, order, field).stream()
        .map(ticket -> ticket.getString("number").replace(order.order(), ""))
        .toList();
  }

  @Test
  void shouldKeepTheNumbersOfCancelledTickets() {
    TestResale resale = node.open("numbers", 3);
    Opened order = resale.sell("buyer@example.org", "A-1", "A-2", "A-3");

    succeeded(resale.shop().step(order, "corrections", "{\"returned\":[{\"label\":\"A-2\"}]}"));
    assertThat(numbers(resale, order, "items")).containsExactly("-1", "-3");
    assertThat(numbers(resale, order, "cancelled")).containsExactly("-2");

    succeeded(resale.shop().step(order, "cancellation", "{}"));
    assertThat(numbers(resale, order, "items")).isEmpty();
    assertThat(numbers(resale, order, "cancelled")).containsExactly("-2", "-1", "-3");
  }

  @Test
  void shouldNotListAResoldTicketAsCancelled() {
    TestResale resale = node.open("resold", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));

    resale.sell("buyer@example.org", "A-1");

    assertThat(numbers(resale, seller, "items")).containsExactly("-1");
    assertThat(numbers(resale, seller, "cancelled")).isEmpty();
  }

  @Test
  void shouldKeepAScanWithItsTicketThroughAnExchange() {
    TestResale resale = node.open("scanned", 3);
    Opened order = resale.sell("buyer@example.org", "A-1", "A-2");
    node.scan(resale, order);

    succeeded(
        resale
            .shop()
            .step(
                order,
                "corrections",
                "{\"returned\":[{\"label\":\"A-1\"}],\"taken\":[{\"label\":\"A-3\"}]}"));

    assertThat(list(resale, order, "items"))
        .filteredOn(ticket -> !ticket.getJsonArray("scans").isEmpty())
        .extracting(ticket -> ticket.getString("label"))
        .containsExactly("A-3");
  }
}
