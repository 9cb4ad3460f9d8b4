package io.seatkeeper.server.wire;

import io.seatkeeper.server.api.messages.MessageBodies;
import io.seatkeeper.server.api.orders.OrderBodies;
import io.seatkeeper.server.api.salesrules.CheckoutBodies;
import io.seatkeeper.server.api.staff.StaffBodies;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.Person;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Checkout settings, exports of people, messages and staff accounts. */
final class AudienceSkeletons {
  private static final String PERSON = "{\"mail\":\"ada@example.org\"}";

  private AudienceSkeletons() {}

  static void buyers(TestServer server, RoomSkeletons.Change change) {
    server.createEvent("audience");
    String event = "/v1/events/audience";
    change.add(
        "PUT",
        event + "/checkout",
        """
        {"limitByMail":true,"questions":[{"key":"diet","label":"Diet","type":"choice","options":["Vegan"],"required":true}]}
        """,
        CheckoutBodies.CheckoutSettings.class);
    for (String rest : List.of("/checkout", "/attendees.csv", "/attendees.xlsx", "/messages")) {
      change.add("GET", event + rest, null, null);
    }
    change.add(
        "POST",
        event + "/messages/previews",
        """
        {"subject":"Doors","text":"At eight.","language":"de","testTo":"office@example.org"}
        """,
        MessageBodies.MessageDraft.class);
    change.add(
        "POST",
        event + "/messages",
        "{\"subject\":\"Doors\",\"text\":\"At eight.\",\"perHour\":100}",
        MessageBodies.NewMessage.class);
    change.add("GET", "/v1/marketing-consents.csv", null, null);
    change.add("GET", "/v1/marketing-consents.xlsx", null, null);
    change.add("POST", "/v1/marketing-consents/withdrawals", PERSON, Person.class);
    TestShop shop = TestShop.open(server, "withdrawn");
    TestShop.Opened order = shop.order("Stalls-A-1");
    server.put(shop.path("/payment-ways"), "{\"counter\":{\"days\":1}}");
    shop.step(order, "payment", "{\"way\":\"counter\"}");
    change.add(
        "POST",
        shop.path("/orders/" + order.order() + "/withdrawal"),
        "{\"key\":\"" + order.key() + "\"}",
        OrderBodies.Shown.class);
  }

  static void staff(TestServer server, RoomSkeletons.Change change) {
    TestStaff invited = TestStaff.invite(server, "invited@example.org", "door");
    String other = "/v1/staff/" + TestStaff.invite(server, "other@example.org", "door").id();
    change.add("GET", "/v1/staff", null, null);
    change.add(
        "POST",
        "/v1/staff",
        """
        {"name":"Ada","mail":"new@example.org","role":"reader","language":"de"}
        """,
        StaffBodies.NewStaffMember.class);
    change.add("PUT", other + "/role", "{\"role\":\"reader\"}", StaffBodies.StaffRole.class);
    change.add(
        "POST",
        other + "/invitations",
        "{\"resetSecondFactor\":true}",
        StaffBodies.Reinvitation.class);
    change.add("DELETE", other, null, null);
    change.add(
        "POST", "/admin/password", invited.newPassword().encode(), StaffBodies.NewPassword.class);
    change.add("POST", "/admin/password-resets", PERSON, Person.class);
    change.add("GET", "/admin/account", null, null);
    change.add(
        "POST",
        "/admin/account",
        JsonObject.of("action", "begin-totp", "password", TestStaff.PASSWORD).encode(),
        StaffBodies.AccountChange.class);
  }
}
