package io.seatkeeper.systemtests.releases;

import static io.seatkeeper.systemtests.releases.Season.GALA;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/**
 * Goes on where the {@link Season} stopped, with what its buyers, staff and programs still hold.
 */
final class ContinuedSales {
  private final OpenedInstallation installation;
  private final Shop shop;
  private final Api api;
  private final JsonObject held;
  private final int savedVersion;

  ContinuedSales(OpenedInstallation installation) {
    this.installation = installation;
    this.shop = installation.shop();
    this.api = shop.api();
    this.held = installation.manifest.held();
    this.savedVersion = installation.manifest.version();
  }

  /** Returns the new orders. */
  List<Order> sell() {
    keepTakenSeatsOffSale();
    finishOldCheckouts();
    List<Order> orders =
        List.of(
            shop.sell("New", "gala", "A-11", "Floor"),
            shop.sell("New Tour", "tour", "A-2"),
            shop.sell("New Moved", "moved", "A-3"));
    installation.awaitEmail(Shop.mailOf("New"));
    changeOldOrders();
    useOldPresaleCode();
    if (savedVersion >= Since.TICKETS) {
      admitOldTicket();
      admitFromTheQueue();
      keepOldWording();
      refundOldPayments();
      collectOldReservation();
      keepOldCodes();
      openOldLinks();
      closeOldDispute();
      new Credentials(api, held).assertKeysWork();
    }
    if (savedVersion >= Since.CONTINUOUS_BACKUP) {
      api.put("/v1/deleted-events/deleted", "{'deleted':false}");
      assertThat(shop.stateOf(order("deletedOrder"))).isEqualTo("captured");
    }
    if (savedVersion >= Since.ARCHIVE) {
      new Credentials(api, held).assertClerkLogsIn(installation.time.instant());
      finishOldResale();
    }
    return orders;
  }

  private void finishOldCheckouts() {
    assertThat(Season.bookOnce(api).getMap())
        .as("the retry of a booking")
        .containsAllEntriesOf(held.getJsonObject("booking").getMap());
    shop.pay("New Holder", shop.orderWith("gala", held.getString("holdToken"), ""));
    shop.pay("New Payer", order("openOrder"));
  }

  private Api browser() {
    return api.withKey(held.getString("publicKey"));
  }

  private void useOldPresaleCode() {
    String token = browser().post("/v1/hold-tokens", "{}").getString("holdToken");
    browser()
        .post(
            "/v1/events/premiere/holds",
            "{'holdToken':'%s','objects':['A-1'],'presaleCode':'SESAME'}",
            token);
  }

  /** The link in a buyer's email has the order's key, which alone must open it. */
  private void openOldLinks() {
    Order order = order("cardOrder");
    for (String path : List.of(order.path(), order.path("tickets"), order.path("receipt"))) {
      assertThat(browser().get(path + "?key=" + order.key()).getString("order"))
          .isEqualTo(order.reference());
      assertThat(browser().send("GET", path + "?key=" + order("tourOrder").key(), "").statusCode())
          .isBetween(403, 404);
    }
  }

  /** Stripe signs this with the secret that the release was given. */
  private void closeOldDispute() {
    String order = order("disputedOrder").reference();
    shop.stripe().closeDispute(order, true);
    Until.holds(
        "the dispute is won",
        () ->
            Shop.objects(api.get("/v1/disputes").getJsonArray("items"))
                .anyMatch(each ->
                    each.getString("order").equals(order)
                        && each.getString("state").equals("won")));
  }

  private void finishOldResale() {
    JsonObject invitation = held.getJsonObject("invitation");
    browser().put(invitation.getString("path"), "{'key':'%s'}", invitation.getString("key"));

    String seller = order("sellerOrder").path();
    long refunded = api.get(seller).getLong("refunded");
    shop.sell("New Second", "resale", "A-4");
    Until.holds(
        "the seller gets as much as for the first ticket",
        () -> api.get(seller).getLong("refunded") == 2 * refunded);
  }

  private void keepOldWording() {
    assertThat(api.get("/v1/texts/en").encode()).contains("Your evening");
  }

  private Order order(String name) {
    return Order.of(held.getJsonObject(name));
  }

  private void keepTakenSeatsOffSale() {
    Api browser = browser();
    String token = browser.post("/v1/hold-tokens", "{}").getString("holdToken");
    // Ordered, booked without an order, sold last of all, and blocked.
    for (String seat : List.of("A-1", "C-1", "B-9", "C-7")) {
      HttpResponse<byte[]> hold =
          browser.send("POST", GALA + "/holds", "{'holdToken':'%s','objects':['%s']}", token, seat);
      assertThat(hold.statusCode()).as("a hold on %s: %s", seat, Api.text(hold)).isEqualTo(409);
    }
  }

  private void changeOldOrders() {
    Order paid = order("paidOrder");
    api.post(paid.path("corrections"), "{'returned':[{'label':'A-1'}]}");
    assertThat(api.get(paid.path()).getLong("refundDue"))
        .as("a child's ticket with its fee")
        .isEqualTo(3150);
    assertThat(api.get(GALA + "/objects/A-1").getString("status")).isEqualTo("free");
  }

  /** Each is in another place: the archive, another shard or cell, and a group that has moved. */
  private void refundOldPayments() {
    for (String name : List.of("pastOrder", "tourOrder", "movedOrder")) {
      Order order = order(name);
      assertThat(shop.stripe().taken(order.reference()))
          .isEqualTo(api.get(order.path()).getLong("total"));
      api.post(order.path("cancellation-with-refund"), "{}");
      shop.await(order, "refunded");
      assertThat(shop.stripe().taken(order.reference()))
          .as("the fee that was kept of an earlier return")
          .isEqualTo(name.equals("tourOrder") ? 0 : 150);
    }
  }

  private void collectOldReservation() {
    Order awaited = order("awaitedOrder");
    api.post(
        held.getString("till") + "/payments",
        "{'event':'gala','order':'%s','way':'cash'}",
        awaited.reference());
    assertThat(shop.tickets(awaited)).hasSize(1);
    JsonObject closed = api.post(held.getString("till") + "/closing", "{'counted':0}");
    assertThat(closed.getLong("expected"))
        .as("the float, and one seat from before and after the upgrade")
        .isEqualTo(20000 + 2 * (6500 + 150 + 99));
  }

  private void keepOldCodes() {
    String token = shop.hold("gala", "A-12");
    assertThat(
            Api.text(api.send("POST", GALA + "/orders", "{'holdToken':'%s','code':'ONCE'}", token)))
        .contains("CODE_USED_UP");
  }

  /** A phone with the old scanner code scans the ticket that entered before the upgrade. */
  private void admitOldTicket() {
    JsonObject ticket =
        new IssuedDocuments(installation.reads).tickets(order("cardOrder").path()).getFirst();
    Scanner.admit(
        api, held.getString("scannerToken"), "0b1c2d3e4f50", ticket, installation.time.instant());
    assertThat(api.get(GALA + "/door").getJsonArray("twice")).hasSize(1);
  }

  private void admitFromTheQueue() {
    String rush = "/v1/events/rush";
    Api browser = browser();
    String place = held.getJsonObject("queuePlace").encode();
    assertThat(browser.send("POST", rush + "/line/entries", place).statusCode())
        .as("an entry while the door is paused")
        .isEqualTo(409);
    api.put(rush + "/waiting-room/door", "{'paused':false}");
    Until.holds(
        "the queue is admitted",
        () -> {
          installation.time.advance(Duration.ofMillis(100));
          return api.get(rush + "/line").getInteger("called") >= 3;
        });
    String token = browser.post(rush + "/line/entries", place).getString("holdToken");
    browser.post(rush + "/holds", "{'holdToken':'%s','objects':['A-1']}", token);
  }
}
