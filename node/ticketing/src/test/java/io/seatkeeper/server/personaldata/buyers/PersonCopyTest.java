package io.seatkeeper.server.personaldata.buyers;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.server.tickets.checkin.Scan.Step;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that is kept about a person, handed out and forgotten. */
class PersonCopyTest {
  private static final String NAME = "Zoë Łukasz 山田";

  @Started private static TestServer server;

  private static void say(TestShop shop, Opened order, String name, String mail) {
    String body = new JsonObject().put("name", name).put("mail", mail).encode();
    succeeded(server.put(shop.path(order, "/buyer"), body));
  }

  private static JsonObject copy(String mail) {
    String person = new JsonObject().put("mail", mail).encode();
    return new JsonObject(succeeded(server.post("/v1/people/copy", person)).body());
  }

  private static JsonObject onlyOrder(JsonObject copy) {
    assertThat(copy.getJsonArray("orders")).hasSize(1);
    return copy.getJsonArray("orders").getJsonObject(0);
  }

  private static JsonArray found(String text) {
    String body = new JsonObject().put("text", text).encode();
    return new JsonObject(succeeded(server.post("/v1/people/search", body)).body())
        .getJsonArray("items");
  }

  @ParameterizedTest
  @ValueSource(strings = {NAME, "O'Neil \"Quote\" \\ Sons", "🎭 Ἀθηνᾶ"})
  void shouldExportNamesAsTheyAreWritten(String name) {
    String own = "names" + Integer.toHexString(name.hashCode());
    String mail = own + "@example.org";
    TestShop shop = TestShop.open(server, own);
    Opened order = shop.buy("Stalls-A-1");
    say(shop, order, name, mail);
    String address = "山".repeat(390) + "\n2";
    succeeded(
        server.put(
            shop.path(order, "/receipt/recipient"),
            new JsonObject().put("name", name + " Ltd").put("address", address).encode()));

    JsonArray items = copy(mail).getJsonArray("items");

    assertThat(items).hasSize(2);
    assertThat(items.getJsonObject(0).getJsonObject("content").getString("name")).isEqualTo(name);
    JsonObject recipient = items.getJsonObject(1).getJsonObject("content");
    assertThat(recipient.getString("name")).isEqualTo(name + " Ltd");
    assertThat(recipient.getString("address")).isEqualTo(address);
  }

  @Test
  void shouldExportOrdersWithPlacesPricesAndMoney() {
    TestShop shop = TestShop.open(server, "priced");
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    say(shop, order, NAME, "priced@example.org");
    succeeded(shop.step(order, "corrections", "{\"corrections\":0,\"allowance\":1000}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"back-1\",\"amount\":1000}"));

    JsonObject copied = onlyOrder(copy("Priced@example.org"));

    JsonObject document = copied.getJsonObject("order");
    assertThat(document).isEqualTo(new JsonObject(shop.getAsShop(order).body()));
    assertThat(document.getJsonArray("lines").getJsonObject(0).getMap())
        .containsEntry("label", "Stalls-A-1")
        .containsEntry("ticketTypeName", "Adult")
        .containsEntry("price", 6500)
        .containsEntry("fee", 150);
    assertThat(document.getJsonArray("refunds").encode()).contains("back-1", "1000");
    assertThat(copied.getJsonArray("payments"))
        .containsExactly(
            new JsonObject().put("payment", document.getString("payment")).put("amount", 13_400));
    assertThat(copied.getJsonObject("receipts").getJsonArray("receipts")).hasSize(2);
    assertThat(copied.getJsonArray("door")).isEmpty();
  }

  @Test
  void shouldExportCheckInScans() {
    TestShop shop = TestShop.open(server, "noted");
    Opened order = shop.buy("Stalls-A-1");
    say(shop, order, NAME, "noted@example.org");
    scan("noted", order);

    JsonArray before = onlyOrder(copy("noted@example.org")).getJsonArray("door");
    shop.delete();
    JsonArray after = onlyOrder(copy("noted@example.org")).getJsonArray("door");

    assertThat(before).hasSize(1);
    assertThat(before.getJsonObject(0).getMap())
        .containsEntry("label", "Stalls-A-1")
        .containsEntry("entrance", "North")
        .containsEntry("at", "2027-01-15T08:00:00Z")
        .containsEntry("step", "in");
    assertThat(after).isEqualTo(before);
  }

  /** Somebody comes in with the ticket, and somebody else with that of another order. */
  private static void scan(String event, Opened order) {
    String requestBody = "{\"events\":[\"%s\"],\"entrance\":\"North\"}".formatted(event);
    Object pass = succeeded(server.post("/v1/door-passes", requestBody)).json("pass");
    EventView seen = Objects.requireNonNull(server.shard().read(view -> view.eventByKey(event)));
    int place = seen.venue().indexOf("Stalls-A-1");
    JsonArray scans = new JsonArray();
    for (String reference : new String[] {order.order(), "another"}) {
      long number = TicketCode.orderNumber(reference);
      scans.add(new Scan(place, 0, number, 1_800_000_000L, Step.IN, false, false).toBase64());
    }
    JsonObject body =
        new JsonObject()
            .put("pass", pass)
            .put("event", event)
            .put("phone", "4f1c09ab37de")
            .put("from", 0)
            .put("scans", scans)
            .put("heard", new JsonArray());
    succeeded(server.send("POST", "/v1/door/scans", null, body.encode(), Map.of()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldExportAndErasePeopleOfDeletedEvents(boolean forgotten) {
    String event = forgotten ? "long-gone" : "gone";
    String mail = event + "@example.org";
    TestShop shop = TestShop.open(server, event);
    Opened order = shop.buy("Stalls-A-1");
    say(shop, order, NAME, mail);
    delete(shop, forgotten);

    assertThat(found("lukasz " + mail)).hasSize(1);
    JsonObject document = onlyOrder(copy(mail)).getJsonObject("order");
    assertThat(document.getString("order")).isEqualTo(order.order());
    assertThat(document.getJsonArray("lines").encode()).contains("Stalls-A-1");
    succeeded(server.post("/v1/people/removal", new JsonObject().put("mail", mail).encode()));

    assertThat(copy(mail).encode()).isEqualTo("{\"items\":[],\"orders\":[]}");
    assertThat(found(mail)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReadAndEraseANameWithoutAnAddressOfADeletedEvent(boolean forgotten) {
    String name = "O'Neil \"Quote\" " + forgotten;
    TestShop shop = TestShop.open(server, forgotten ? "nameless" : "addressless");
    Opened order = shop.buy("Stalls-A-1");
    say(shop, order, name, "");
    delete(shop, forgotten);

    assertThat(found(name)).hasSize(1);
    assertThat(server.get(shop.path(order, "/buyer")).json("name")).isEqualTo(name);
    succeeded(server.delete(shop.path(order, "/buyer")));

    assertThat(found(name)).isEmpty();
  }

  @Test
  void shouldFindAndEraseTheReceiptRecipientOfADeletedEvent() {
    TestShop shop = TestShop.open(server, "invoiced");
    Opened order = shop.buy("Stalls-A-1");
    String recipient = shop.path(order, "/receipt/recipient");
    succeeded(server.put(recipient, "{\"name\":\"山田 & Söhne\"}"));
    delete(shop, true);

    assertThat(found("山田 soehne").getJsonObject(0).getString("order")).isEqualTo(order.order());
    succeeded(server.delete(shop.path(order, "/buyer")));

    assertThat(found("山田 soehne")).isEmpty();
    String receipt = shop.path(order, "/receipt");
    assertThat(server.get(receipt).body()).contains("山田");
    succeeded(server.put(recipient, "{\"name\":\"\"}"));
    assertThat(succeeded(server.get(receipt)).body()).doesNotContain("山田");
  }

  private static void delete(TestShop shop, boolean forgotten) {
    shop.delete();
    if (forgotten) {
      succeeded(server.delete("/v1/deleted-events/" + shop.event()));
    }
  }
}
