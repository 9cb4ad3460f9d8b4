package io.seatkeeper.systemtests.releases;

import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.function.Predicate;

/** The part of the {@link Season} in which orders change after they were paid. */
record OrderChanges(Shop shop) {
  private Api api() {
    return shop.api();
  }

  /**
   * Sells an order with a code, scans it, exchanges a seat and refunds a standing ticket, which
   * gives its event data of many kinds.
   */
  Order sellAndChange(String buyer, String event, Instant now) {
    api().put("/v1/events/" + event + "/codes/FRIEND", "{'percent':5}");
    String token = shop.hold(event, "A-4", "A-5", "Floor", "Floor", "Floor");
    Order order = shop.pay(buyer, shop.orderWith(event, token, ",'code':'FRIEND'"));
    api()
        .put(
            order.path("receipt/recipient"),
            "{'name':'Example GmbH','address':'Main Street 2\\n"
                + "Riverton','vatNumber':'DE987654321'}");
    String scannerCode = shop.issueScannerCode(event);
    for (JsonObject ticket : shop.tickets(order)) {
      // The first seat and the first standing ticket enter, each at another phone.
      if (ticket.getString("ticket").matches("3-0|36-0")) {
        String phone = "%012d".formatted(ticket.getString("ticket").length());
        Scanner.admit(api(), scannerCode, phone, ticket, now);
      }
    }
    exchange(order, "A-5", "A-6");
    api().post(order.path("corrections"), "{'returned':[{'label':'Floor'}],'kept':150}");
    api().post(order.path("refund"), "{}");
    await(order, "the refund is recorded", json -> json.getLong("refundDue") == 0);
    return order;
  }

  void exchange(Order order, String returned, String taken) {
    api()
        .post(
            order.path("corrections"),
            "{'returned':[{'label':'%s'}],'taken':[{'label':'%s'}]}",
            returned,
            taken);
  }

  /** Moves a buyer to another date of a run, whose taxes are added to its prices. */
  void exchangeDates(Venue venue) throws IOException {
    for (String date : new String[] {"run.first", "run.second"}) {
      api()
          .put(
              venue.createEvent(date, 150, "") + "/taxes",
              "{'included':false,'tickets':{'percent':'8'},'fees':{'percent':'8'}}");
    }
    api()
        .post(
            shop.sell("Run", "run.first", "A-1", "A-2").path("corrections"),
            "{'returned':[{'label':'A-2'}],'taken':[{'event':'run.second','label':'A-2'}]}");
  }

  /** Leaves a payment in each state that Stripe can report. Returns an open dispute's order. */
  Order hearFromStripe(Venue venue) throws IOException {
    venue.createEvent("cards", 160, "");
    var _ = refund(shop.sell("Refunded", "cards", "A-1"));

    Order failed = refund(shop.sell("Failed", "cards", "A-2"));
    shop.stripe().failRefunds(failed.reference());
    shop.await(failed, "refund-due");

    // Somebody refunds a payment in Stripe's Dashboard.
    shop.stripe().refund(shop.sell("Dashboard", "cards", "A-3").reference(), 1000);

    shop.stripe().closeDispute(dispute("A-4").reference(), true);
    shop.stripe().closeDispute(dispute("A-5").reference(), false);
    shop.payByCard(shop.order("cards", "A-6"), FakeStripeCard.DECLINED);
    return dispute("A-7");
  }

  private Order refund(Order order) {
    api().post(order.path("cancellation"), "{}");
    api().post(order.path("refund"), "{}");
    return shop.await(order, "refunded");
  }

  private Order dispute(String seat) {
    Order order = shop.order("cards", seat);
    shop.payByCard(order, FakeStripeCard.DISPUTED);
    Until.holds(
        "the dispute is recorded",
        () -> api().get("/v1/disputes").encode().contains(order.reference()));
    return order;
  }

  private void await(Order order, String what, Predicate<JsonObject> condition) {
    Until.holds(what, () -> condition.test(api().get(order.path())));
  }
}
