package io.seatkeeper.server.wire;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestStaff;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Checkout settings, exports of people, messages and staff accounts. */
final class AudienceSampleRequests {
  private static final String PERSON = "{\"mail\":\"ada@example.org\"}";

  private AudienceSampleRequests() {}

  static void buyers(TestServer server, RoomSampleRequests.Change change) {
    server.createEvent("audience");
    String event = "/v1/events/audience";
    change.add(
        "PUT",
        event + "/checkout",
        """
        {"limitByMail":true,"questions":[{"key":"diet","label":"Diet","type":"choice","options":["Vegan"],"required":true}]}
        """);
    for (String rest : List.of("/checkout", "/attendees.csv", "/attendees.xlsx", "/messages")) {
      change.add("GET", event + rest, null);
    }
    change.add(
        "POST",
        event + "/messages/previews",
        """
        {"subject":"Doors","text":"At eight.","language":"de","testTo":"office@example.org"}
        """);
    change.add(
        "POST",
        event + "/messages",
        "{\"subject\":\"Doors\",\"text\":\"At eight.\",\"perHour\":100}");
    change.add("GET", "/v1/marketing-consents.csv", null);
    change.add("GET", "/v1/marketing-consents.xlsx", null);
    change.add("POST", "/v1/marketing-consents/withdrawals", PERSON);
    TestShop shop = TestShop.open(server, "withdrawn");
    TestShop.Opened order = shop.order("Stalls-A-1");
    server.put(shop.path("/payment-ways"), "{\"counter\":{\"days\":1}}");
    shop.step(order, "payment", "{\"way\":\"counter\"}");
    change.add(
        "POST",
        shop.path("/orders/" + order.order() + "/payment/cancellation"),
        "{\"key\":\"" + order.key() + "\"}");
    change.add(
        "POST",
        shop.path("/orders/" + order.order() + "/withdrawal"),
        "{\"key\":\"" + order.key() + "\"}");
  }

  static void staff(TestServer server, RoomSampleRequests.Change change) {
    TestStaff invited = TestStaff.invite(server, "invited@example.org", "door");
    String other = "/v1/staff/" + TestStaff.invite(server, "other@example.org", "door").id();
    change.add("GET", "/v1/staff", null);
    change.add(
        "POST",
        "/v1/staff",
        """
        {"name":"Ada","mail":"new@example.org","role":"reader","language":"de"}
        """);
    change.add("PUT", other + "/role", "{\"role\":\"reader\"}");
    change.add("POST", other + "/invitations", "{\"resetSecondFactor\":true}");
    change.add("DELETE", other, null);
    change.add("POST", "/admin/password", invited.newPassword().encode());
    change.add("POST", "/admin/password-resets", PERSON);
    change.add("GET", "/admin/account", null);
    change.add(
        "POST",
        "/admin/account",
        JsonObject.of("action", "begin-totp", "password", TestStaff.PASSWORD).encode());
  }
}
