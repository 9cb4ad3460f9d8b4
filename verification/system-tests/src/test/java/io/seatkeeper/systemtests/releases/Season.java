package io.seatkeeper.systemtests.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A theatre's sales, with most kinds of data that a release stores. What buyers, staff and programs
 * are left holding is noted in {@code held}, for {@link ContinuedSales}.
 */
final class Season {
  /** How long before the other sales {@link #sellPastEvent} must run. */
  static final Duration PAST = Duration.ofDays(120);

  static final String GALA = "/v1/events/gala";
  static final String SEATSIO_EVENT = "/seatsio/events/Migrated";

  private final Shop shop;
  private final Api api;
  private final Venue venue;
  private final OrderChanges changes;
  private final TestMailServer smtp;
  private final JsonObject held;

  Season(Shop shop, TestMailServer smtp, JsonObject held) {
    this.shop = shop;
    this.api = shop.api();
    this.venue = new Venue(shop);
    this.changes = new OrderChanges(shop);
    this.smtp = smtp;
    this.held = held;
  }

  /** An event that is over for long enough to be archived. */
  void sellPastEvent() throws IOException {
    String past = venue.createEvent("past", -115, "");
    held.put("pastOrder", sellAndChange("Past", "past", Instant.now().minus(PAST)).json());
    api.put(past + "/sale/state", "{'state':'closed'}");
  }

  /**
   * @param touringHome further fields for the creation of the event {@code tour}
   */
  void openSales(String touringHome) throws IOException {
    venue.createEvent("gala", 103, "");
    venue.createEvent("tour", 110, touringHome);
    venue.createEvent("moved", 117, touringHome.isEmpty() ? "" : ",'region':'europe'");
    held.put("tourOrder", shop.sell("Tour", "tour", "A-1", "Floor").json());
    held.put("movedOrder", sellAndChange("Moved", "moved", Instant.now()).json());
    reserveSeats();
    sellInOwnShop();
    schedulePresale();
    if (shop.has(Since.TICKETS)) {
      sellByCard();
      sellOffline();
      new Credentials(api, held).issueKeys();
      changes.exchangeDates(venue);
      held.put("disputedOrder", changes.hearFromStripe(venue).json());
      cancelEvent();
      new Audience(shop, smtp, held).fillWaitingRoom(venue);
      changeWhatOrdersReferTo();
    }
    if (shop.has(Since.CONTINUOUS_BACKUP)) {
      sellToOtherShops();
      bookThroughSeatsio();
      deleteEvent("deleted");
    }
    if (shop.has(Since.ARCHIVE)) {
      deleteEvent("purged");
      api.delete("/v1/deleted-events/purged");
      // An event that takes over a key must not repeat its predecessor's receipt numbers.
      venue.createEvent("purged", 170, "");
      shop.payInOwnShop(shop.order("purged", "A-1"));
      new Credentials(api, held).addClerk(Instant.now());
      Audience audience = new Audience(shop, smtp, held);
      audience.askAtCheckout(venue);
      audience.resell(venue);
    }
    if (shop.has(Since.CELLS)) {
      sellByBankRedirect();
      api.put(GALA + "/capacities", "{'areas':[{'label':'Floor','capacity':45}]}");
    }
  }

  /** Changes that only the log has, because no snapshot follows. A restore finds them pending. */
  void sellAfterTheRestorePoint() {
    Order late = shop.sell("Late", "gala", "B-9", "B-10", "Floor");
    held.put("lateOrder", late.json());
    api.post(GALA + "/bookings", "{'order':'invoice-1002','objects':['C-10']}");
    if (shop.has(Since.TICKETS)) {
      changes.exchange(Order.of(held.getJsonObject("movedOrder")), "A-6", "A-7");
      changes.exchange(late, "B-10", "B-11");
      changes.exchange(Order.of(held.getJsonObject("paidOrder")), "A-2", "B-12");
    }
  }

  /** Checkouts that are under way in every saved file. */
  void startCheckouts() {
    held.put("holdToken", shop.hold("gala", "C-11"));
    String token = shop.hold("gala", "C-12");
    held.put("openOrder", shop.orderWith("gala", token, "").json());
  }

  private void reserveSeats() {
    api.patch(
        GALA + "/objects",
        """
        {'updates':[{'label':'C-7','blockReason':'camera'},{'label':'C-8','channel':'press'},
                    {'label':'C-9','forSale':false}]}
        """);
    api.post(GALA + "/status-changes", "{'objects':['C-6'],'status':'reserved'}");
    held.put("booking", bookOnce(api));
  }

  /** Always the same request, with the same idempotency key. */
  static JsonObject bookOnce(Api api) {
    return api.withHeader("Idempotency-Key", "a-key-from-before-the-upgrade")
        .post(GALA + "/bookings", "{'order':'invoice-1001','objects':['C-1','C-2']}");
  }

  private void schedulePresale() throws IOException {
    String premiere = venue.createEvent("premiere", 159, ",'draft':true");
    api.patch(premiere + "/objects", "{'updates':[{'label':'A-1','channel':'friends'}]}");
    api.put(
        premiere + "/sale/schedule",
        """
        {'onSaleAt':'%sT08:00:00Z','timeZone':'Europe/Berlin','presales':[{'channel':'friends',
          'code':'SESAME','from':'%sT08:00:00Z','until':'%1$sT08:00:00Z'}]}
        """,
        Venue.day(60),
        Venue.day(-30));
  }

  private void sellInOwnShop() {
    Order paid =
        shop.orderWith(
            "gala",
            shop.hold("gala", "A-1", "A-2"),
            ",'items':[{'label':'A-1','ticketType':'child'},{'label':'A-2','ticketType':'adult'}]");
    shop.payInOwnShop(paid);
    held.put("paidOrder", paid.json());

    Order refunded = shop.order("gala", "A-3");
    shop.payInOwnShop(refunded);
    api.post(refunded.path("cancellation"), "{}");
    api.post(refunded.path("refunds"), "{'refund':'refund-1'}");

    Order refundDue = shop.order("gala", "A-3");
    shop.payInOwnShop(refundDue);
    api.post(refundDue.path("cancellation"), "{}");

    String token = shop.hold("gala", "A-3");
    api.post(shop.orderWith("gala", token, "").path("failure"), "{}");
    api.delete("/v1/hold-tokens/" + token);
  }

  private Order sellAndChange(String buyer, String event, Instant now) {
    return shop.has(Since.TICKETS)
        ? changes.sellAndChange(buyer, event, now)
        : shop.sell(buyer, event, "A-4", "Floor", "Floor");
  }

  private void sellByCard() {
    held.put("cardOrder", changes.sellAndChange("Card", "gala", Instant.now()).json());
    held.put("scannerToken", shop.issueScannerCode("gala"));

    api.put(GALA + "/codes/ONCE", "{'percent':10,'mostOrders':1}");
    api.put(GALA + "/code-lists/friends", "{'name':'Friends','codes':3,'terms':{'percent':20}}");
    shop.pay("Coded", shop.orderWith("gala", shop.hold("gala", "A-9"), ",'code':'ONCE'"));

    shop.sell("Erased", "gala", "A-10");
    smtp.awaitEmail(Shop.mailOf("Erased"), 1);
    api.post("/v1/people/removal", "{'mail':'%s'}", Shop.mailOf("Erased"));
  }

  private void sellOffline() {
    api.put(
        GALA + "/payment-ways",
        """
        {'transfer':{'days':7,'holder':'Old Harbour Theatre','iban':'DE02120300000000202051'},
         'counter':{'hoursBefore':2,'text':'Tuesday to Friday, 10 to 18'}}
        """);
    held.put("awaitedOrder", reserve("Transfer", "B-1").json());
    Order transferred = reserve("Paid Transfer", "A-7");
    api.post(
        transferred.path("payments"),
        "{'payment':'%s'}",
        api.get(transferred.path()).getString("payment"));

    String foyer = openTill("Foyer");
    payAt(foyer, "payments", reserve("Collector", "A-8"), "terminal");
    Order returned = shop.order("gala", "B-2");
    payAt(foyer, "payments", returned, "cash");
    api.post(returned.path("cancellation"), "{}");
    payAt(foyer, "refunds", returned, "cash");
    api.post(foyer + "/closing", "{'counted':19950}");

    String bar = openTill("Bar");
    payAt(bar, "payments", shop.order("gala", "B-3"), "cash");
    held.put("till", bar);
  }

  private Order reserve(String buyer, String seat) {
    Order order = shop.order("gala", seat);
    shop.name(buyer, order);
    api.post(order.path("payment"), "{'key':'%s','way':'transfer'}", order.key());
    return order;
  }

  /** Returns the till's path. */
  private String openTill(String name) {
    return "/v1/tills/"
        + api.post("/v1/tills", "{'name':'%s','currency':'EUR','change':20000}", name)
            .getString("till");
  }

  private void payAt(String till, String step, Order order, String way) {
    api.post(till + "/" + step, "{'event':'gala','order':'%s','way':'%s'}", order.reference(), way);
  }

  /** A further date of the gala, which is cancelled and refunds its buyer. */
  private void cancelEvent() {
    api.post(
        GALA + "/copies",
        "{'dates':[{'key':'matinee','startsAt':'%sT13:00:00Z'}],'sameSale':true}",
        Venue.day(104));
    Order order = shop.sell("Matinee", "matinee", "A-1");
    api.put("/v1/events/matinee/calling-off", "{'note':'The company is ill.'}");
    shop.await(order, "refunded");
  }

  /** Earlier tickets and receipts then have another chart, seller and tax than later ones. */
  private void changeWhatOrdersReferTo() {
    venue.nameSeller("New Harbour Theatre Ltd");
    venue.setTaxes("gala", "9");
    api.patch(GALA, "{'chartVersion':%d}", venue.importChart(13));
  }

  private void sellToOtherShops() {
    // No scan is ever undone, so the node has nothing to deliver.
    api.put("/v1/webhooks/shop", "{'url':'http://127.0.0.1:9/hook','types':['scan.undone']}");
    shop.payInOwnShop(
        shop.orderWith(
            "gala",
            shop.hold("gala", "B-4"),
            ",'reference':'cart-17','metadata':{'customer':'4711'}"));

    String token = shop.hold("gala", "B-5");
    shop.hold(token, "moved", List.of("B-5"));
    String basket = api.post("/v1/baskets", "{'holdToken':'%s'}", token).getString("basket");
    api.post("/v1/baskets/" + basket + "/payments", "{'payment':'basket-charge'}");
    held.put("basket", basket);

    api.upload(
        GALA + (shop.has(Since.ARCHIVE) ? "/guest-imports?barcodes=true" : "/guest-lists"),
        "text/csv",
        (shop.has(Since.ARCHIVE)
                ? "Name,Email,Seat,Barcode\nGuest Käuferin,guest@example.org,B-6,OLD-0042\n"
                : "Name,Email,Seat\nGuest Käuferin,guest@example.org,B-6\n")
            .getBytes(UTF_8));
  }

  private void bookThroughSeatsio() {
    Api client = api.forSeatsio();
    client.post("/seatsio/events", "{'chartKey':'hall','eventKey':'Migrated'}");
    if (shop.has(Since.ARCHIVE)) {
      client.post(
          SEATSIO_EVENT + "/channels",
          "{'key':'vip','name':'VIP','color':'#aa0000','index':1,'objects':['A-2']}");
    }
    client.post(
        SEATSIO_EVENT + "/actions/book",
        "{'objects':[{'objectId':'A-1','extraData':{'shop':'cart-9'}}],'orderId':'cart-9'}");
  }

  private void deleteEvent(String key) throws IOException {
    String path = venue.createEvent(key, -31, "");
    Order order = shop.order(key, "A-1");
    shop.payInOwnShop(order);
    held.put(key + "Order", order.json());
    api.put(path + "/sale/state", "{'state':'closed'}");
    api.delete(path + "?over=true");
  }

  private void sellByBankRedirect() {
    Order order =
        shop.orderWith("gala", shop.hold("gala", "B-7"), ",'source':{'ref':'newsletter'}");
    shop.name("Bank", order);
    String approval =
        api.post(
                order.path("payment"),
                "{'key':'%s','card':{'number':'%s','methods':['ideal']}}",
                order.key(),
                shop.stripe().token("ideal", List.of("ideal"), FakeStripeCard.GOOD))
            .getString("approval");
    shop.stripe().approve(approval, true);
    api.post(order.path("payment"), "{'key':'%s'}", order.key());
    shop.await(order, "captured");
  }
}
