package io.seatkeeper.systemtests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The tickets and receipts that a release has issued, which buyers still hold after more sales. */
record IssuedDocuments(List<Read> reads) {
  /** The tickets of the orders whose paths begin with a text. */
  List<JsonObject> tickets(String path) {
    return saved(path, "/tickets")
        .flatMap(read -> Shop.objects(read.json().getJsonArray("tickets")))
        .toList();
  }

  private Stream<Read> saved(String start, String end) {
    return reads.stream()
        .filter(read -> read.status() == 200)
        .filter(read -> read.path().startsWith(start) && read.path().endsWith(end));
  }

  /** A scanner that got its key from the release accepts old and new tickets alike. */
  void assertTicketsVerify(Shop shop, List<Order> newOrders) throws GeneralSecurityException {
    String key =
        saved("/v1/ticket-key", "").findFirst().orElseThrow().json().getString("publicKey");
    JsonObject now = shop.api().get("/v1/ticket-key");
    assertThat(now.getJsonArray("keys").encode()).contains(key);
    assertThat(tickets("/")).isNotEmpty();
    for (JsonObject ticket : tickets("/")) {
      assertThat(Scanner.isSigned(ticket.getString("code"), key)).as("%s", ticket).isTrue();
    }
    for (JsonObject ticket :
        newOrders.stream().flatMap(order -> shop.tickets(order).stream()).toList()) {
      assertThat(Scanner.isSigned(ticket.getString("code"), now.getString("publicKey")))
          .as("%s", ticket)
          .isTrue();
    }
  }

  /** Later changes add receipts, but alter none, and no number is issued twice. */
  void assertReceiptsStand(Api api, List<Order> newOrders) {
    List<String> numbers = new ArrayList<>();
    // An order for two dates was read under both.
    Set<String> orders = new HashSet<>();
    for (Read then : saved("/", "/receipt").toList()) {
      if (!orders.add(then.json().getString("order"))) {
        continue;
      }
      List<JsonObject> old = receipts(then.json());
      List<JsonObject> now = receipts(then.repeat(api).json());
      assertThat(now).as(then.path()).hasSizeGreaterThanOrEqualTo(old.size());
      for (int at = 0; at < old.size(); at++) {
        assertThat(Difference.between(then.path(), old.get(at), now.get(at))).isEmpty();
      }
      now.forEach(receipt -> numbers.add(receipt.getString("number")));
    }
    for (Order order : newOrders) {
      numbers.add(receipts(api.get(order.path("receipt"))).getFirst().getString("number"));
    }
    assertThat(numbers).hasSizeGreaterThan(newOrders.size()).doesNotHaveDuplicates();
  }

  private static List<JsonObject> receipts(JsonObject response) {
    return Shop.objects(response.getJsonArray("receipts")).toList();
  }
}
