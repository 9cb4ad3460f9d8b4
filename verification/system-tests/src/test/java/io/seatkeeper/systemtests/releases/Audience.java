package io.seatkeeper.systemtests.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of the {@link Season} in which fans queue, answer questions and pass tickets on. */
record Audience(Shop shop, TestMailServer smtp, JsonObject held) {
  private static final Pattern INVITATION =
      Pattern.compile("/o/([^/\\s]+)/([^/\\s]+)/([\\d-]+)(?:#transfer=|[?#]key=)([\\w-]+)");

  private Api api() {
    return shop.api();
  }

  /** Leaves three fans in a drawn queue whose door is paused. */
  void fillWaitingRoom(Venue venue) throws IOException {
    String rush = venue.createEvent("rush", 124, ",'draft':true");
    api().put(rush + "/waiting-room", "{'on':true,'puzzleBits':0}");
    api().put(rush + "/waiting-room/door", "{'paused':true}");
    api().put(rush + "/sale/state", "{'state':'on-sale'}");
    Until.holds("the door is paused", () -> queue(rush).getString("state").equals("paused"));
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    for (int fan = 1; fan <= 3; fan++) {
      byte[] secret = "%016d".formatted(fan).getBytes(UTF_8);
      byte[] entry = new QueueDrawHasher().entryHash("rush", secret);
      JsonObject place =
          api().withKey(null).post(rush + "/line", "{'slip':'%s'}", base64.encodeToString(entry));
      held.put(
          "queuePlace",
          JsonObject.of(
              "secret", base64.encodeToString(secret),
              "batch", place.getValue("batch"),
              "leaf", place.getValue("leaf"),
              "path", place.getValue("path")));
    }
    Until.holds("all have joined", () -> queue(rush).getInteger("people") == 3);
  }

  private JsonObject queue(String event) {
    return api().get(event + "/line");
  }

  void askAtCheckout(Venue venue) throws IOException {
    String club = venue.createEvent("club", 131, "");
    venue.addPriceTier("club");
    api()
        .put(
            club + "/checkout",
            """
            {'asksMarketingConsent':true,'shortReceiptNumbers':true,
             'questions':[{'key':'access','label':'Do you have any access needs?','type':'text'}]}
            """);
    Order order =
        shop.orderWith(
            "club",
            shop.hold("club", "Floor"),
            ",'items':[{'label':'Floor','ticketType':'early'}]");
    api()
        .put(
            order.path("buyer"),
            """
            {'name':'Club Käuferin','mail':'club@example.org','language':'de',
             'marketingConsent':true,'answers':{'access':'Step-free entry'}}
            """);
    shop.payInOwnShop(order);
    smtp.awaitEmail("club@example.org", 1);
    api().post(club + "/messages", "{'subject':'Doors open earlier','text':'Come at 18:00.'}");
    smtp.awaitEmail("club@example.org", 2);
  }

  /** One ticket is transferred, one has an open invitation, one is resold and one is on offer. */
  void resell(Venue venue) throws IOException {
    String resale = venue.createEvent("resale", 138, "");
    api().put(resale + "/resale", "{'waitingList':true,'returns':true,'transfers':true}");
    Order order = shop.sell("Seller", "resale", "A-1", "A-2", "A-3", "A-4", "A-5");
    JsonObject accepted = invite(order, "A-1", "Friend");
    api().put(accepted.getString("path"), "{'key':'%s'}", accepted.getString("key"));
    held.put("invitation", invite(order, "A-2", "Invited"));

    offer(order, "A-3");
    shop.sell("Second", "resale", "A-3");
    Until.holds("the seller is refunded", () -> api().get(order.path()).getLong("refunded") > 0);
    offer(order, "A-4");
    held.put("sellerOrder", order.json());

    api()
        .patch(
            resale + "/objects",
            "{'updates':[{'label':'Floor','blockReason':'closed for the night'}]}");
    api()
        .post(
            resale + "/waiting-list/entries",
            "{'mail':'fan@example.org','quantity':2,'categories':['standing'],'language':'en'}");
  }

  /** Returns the path and the key with which the recipient accepts. */
  private JsonObject invite(Order order, String seat, String recipient) {
    String mail = Shop.mailOf(recipient);
    api().put(ticketPath(order, seat) + "/transfer", "{'mail':'%s','key':'%s'}", mail, order.key());
    Matcher link = INVITATION.matcher(smtp.awaitEmail(mail, 1).text("text/plain"));
    if (!link.find()) {
      throw new AssertionError("the invitation has no link");
    }
    return JsonObject.of(
        "path",
        "/v1/events/%s/orders/%s/tickets/%s/transfer/acceptance"
            .formatted(link.group(1), link.group(2), link.group(3)),
        "key",
        link.group(4));
  }

  private void offer(Order order, String seat) {
    api().put(ticketPath(order, seat) + "/return", "{'key':'%s'}", order.key());
  }

  private String ticketPath(Order order, String seat) {
    JsonObject ticket =
        shop.tickets(order).stream()
            .filter(each -> each.getString("label").equals(seat))
            .findFirst()
            .orElseThrow();
    return order.path("tickets/" + ticket.getString("ticket"));
  }
}
