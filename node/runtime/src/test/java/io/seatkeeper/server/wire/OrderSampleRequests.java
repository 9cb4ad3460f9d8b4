package io.seatkeeper.server.wire;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestWebhook;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event that costs money, with an order in every state that a step goes from. */
final class OrderSampleRequests {
  static final String PRICES =
      """
      {"currency":"EUR","feePerTicket":150,"feePerOrder":100,
       "ticketTypes":[{"key":"adult","name":"Adult"},{"key":"child","name":"Child"}],
       "prices":[{"category":"1","ticketType":"adult","amount":6500},
        {"category":"1","ticketType":"child","amount":3000},
        {"category":"2","ticketType":"adult","amount":4000},
        {"category":"2","ticketType":"child","amount":2000}]}
      """;

  private static final String WAYS =
      """
      {"card":true,"transfer":{"days":7,"holder":"Old Harbour Theatre","bic":"BYLADEM1001",
        "iban":"DE02 1203 0000 0000 2020 51","account":"Sort code 1","text":"Thank you."},
       "counter":{"hoursBefore":2,"days":3,"text":"From 10 to 18"}}
      """;

  private static final String TAXES =
      """
      {"included":true,"name":"VAT","tickets":{"percent":"7","reason":"Culture"},
       "fees":{"percent":"19","reason":""},
       "ticketTypes":[{"ticketType":"child","percent":"0","reason":"Exempt"}]}
      """;

  private final TestServer server;
  private int seats;

  OrderSampleRequests(TestServer server) {
    this.server = server;
    server.createEvent("shop");
    succeeded(server.put("/v1/events/shop/prices", PRICES));
  }

  /** Takes a request that its route accepts; no body and no type for reads. */
  @FunctionalInterface
  interface Taker {
    void take(String method, String target, @Nullable String body);
  }

  /** An order with its path and its key. */
  private record Opened(String path, String key) {
    String paying() {
      return "{\"key\":\"" + key + "\",\"card\":{\"number\":\"4242424242424242\"}}";
    }

    String reference() {
      return path.substring(path.lastIndexOf('/') + 1);
    }

    String shown() {
      return "{\"key\":\"" + key + "\"}";
    }
  }

  /** The test provider never reports one. */
  private void storeUnmatchedPayment(String payment) {
    String name = HexFormat.of().formatHex(WorkspaceKeys.sha256().digest(payment.getBytes(UTF_8)));
    String json =
        """
        {"payment":"%s","event":"gone","order":"LOST","purged":false,"dismissed":false}
        """
            .formatted(payment);
    Bytes document = Bytes.copyOf(json.getBytes(UTF_8));
    server
        .shard()
        .submit(Request.unkeyed(new StoreDocument("main", "unmatched/" + name, 0, document)))
        .join();
  }

  void each(Taker taker) {
    taker.take("GET", "/v1/currencies", null);
    taker.take("GET", "/v1/events/shop/prices", null);
    taker.take("PUT", "/v1/events/shop/prices", PRICES);
    codes(taker);
    taker.take("GET", "/v1/events/shop/orders?state=open&after=A&limit=5", null);
    taker.take("GET", "/v1/events/shop/orders.csv", null);
    taker.take("GET", "/v1/events/shop/orders.xlsx", null);
    taker.take("GET", "/v1/events/shop/audit.csv?object=Stalls-A-1", null);
    taker.take("GET", "/v1/events/shop/audit.xlsx?direction=newest", null);
    taker.take("GET", "/v1/events/shop/report.csv", null);
    taker.take("GET", "/v1/events/shop/report.xlsx", null);
    taker.take("GET", "/v1/refunds-due?after=a&limit=5", null);
    taker.take("GET", "/v1/disputes", null);
    storeUnmatchedPayment("pi_1");
    taker.take("GET", "/v1/unmatched-payments", null);
    taker.take("DELETE", "/v1/unmatched-payments/pi_1", null);
    taker.take("POST", "/v1/payments/webhook", TestWebhook.MESSAGE);
    String body =
        """
        {"holdToken":"%s","items":[{"label":"%s","ticketType":"child"}]}
        """
            .formatted(server.token(), "%s");
    taker.take("POST", "/v1/events/shop/orders", held(body));
    TestShop direct = TestShop.open(server, "direct");
    taker.take(
        "POST",
        "/v1/events/direct/purchases",
        "{\"items\":[{\"label\":\"Stalls-A-1\",\"ticketType\":\"child\"}]}");
    taker.take(
        "POST", direct.path("/orders/" + direct.buy("Stalls-B-7").order() + "/reissue"), null);
    Opened open = open();
    taker.take("GET", open.path + "?key=" + open.key, null);
    taker.take("GET", open.path.replace("/events/shop", ""), null);
    step(taker, open, "cancellation", open.shown());
    String payment = "{\"payment\":\"own-1\"}";
    step(taker, open(), "confirmation", payment);
    Opened failing = open();
    step(taker, failing, "failure", failing.shown());
    Opened reserved = awaited();
    step(
        taker,
        reserved,
        "extensions",
        "{\"until\":\"" + Instant.now().plus(Duration.ofDays(30)) + "\"}");
    Opened voided = confirmed();
    step(taker, voided, "voiding", voided.shown());
    step(taker, confirmed(), "payments", payment);
    String refunded = direct.path("/orders/" + direct.buy("Stalls-B-1").order());
    taker.take("POST", refunded + "/cancellation-with-refund", "{}");
    step(taker, paid(), "corrections", "{\"corrections\":0,\"allowance\":1}");
    taker.take("GET", open.path + "/other-dates", null);
    Opened unpaid = open();
    step(taker, unpaid, "payment", unpaid.paying());
    taker.take("GET", "/v1/ticket-key", null);
    taker.take("GET", unpaid.path + "/tickets?after=0&key=" + unpaid.key, null);
    taker.take("GET", unpaid.path + "/tickets.pdf?after=0&lang=de&key=" + unpaid.key, null);
    taker.take("GET", "/v1/events/shop/payment-ways", null);
    taker.take("PUT", "/v1/events/shop/payment-ways", WAYS);
    taker.take("GET", reserved.path + "/payment", null);
    tills(taker);
    receipts(taker, paid());
    Opened due = paidAndCancelled();
    step(taker, due, "refund", due.shown());
    people(taker, open());
    mails(taker, paid());
    step(taker, cancelled(), "refunds", "{\"refund\":\"own-2\",\"amount\":1}");
  }

  private static void codes(Taker taker) {
    String terms =
        """
        {"opens":["child"],"percent":10,"ticketTypes":["adult"],"mostOrders":500,"mostTickets":4,
         "from":"2020-01-01T00:00:00Z","until":"2099-01-01T00:00:00Z"}
        """;
    String codes = "/v1/events/shop/codes";
    String list = "/v1/events/shop/code-lists/friends";
    taker.take("PUT", codes + "/SUMMER", terms);
    taker.take("GET", codes, null);
    taker.take("POST", "/v1/events/shop/prices", "{\"code\":\"summer\"}");
    taker.take("PUT", list, "{\"name\":\"Friends\",\"codes\":3,\"terms\":{\"amount\":100}}");
    taker.take("GET", list + "/codes.csv", null);
    taker.take("GET", list + "/codes.xlsx", null);
    taker.take("DELETE", list, null);
    taker.take("PUT", "/v1/events/shop/code-lists/members/codes?check=true", "Code\nM-1001\n");
    taker.take("POST", "/v1/events/shop/guest-lists?check=true", "Name,Seat\nA guest,Floor\n");
    taker.take("PUT", "/v1/events/shop/code-lists/members/import?check=true", "Code\nM-1001\n");
    taker.take("POST", "/v1/events/shop/guest-imports?check=true", "Name,Seat\nA guest,Floor\n");
    taker.take("DELETE", codes + "/SUMMER", null);
  }

  private static void receipts(Taker taker, Opened order) {
    taker.take("GET", "/v1/events/shop/overview", null);
    taker.take("GET", "/v1/events/shop/taxes", null);
    taker.take("PUT", "/v1/events/shop/taxes", TAXES);
    String receipt = order.path + "/receipt";
    taker.take("GET", receipt + "?key=" + order.key, null);
    taker.take("GET", receipt + ".pdf?correction=0&lang=de&key=" + order.key, null);
    String recipient =
        """
        {"name":"Example Ltd","address":"Main Street 2","vatNumber":"DE123","key":"%s"}
        """
            .formatted(order.key);
    taker.take("PUT", receipt + "/recipient", recipient);
    for (String list : List.of("/v1/receipts", "/v1/events/shop/receipts")) {
      taker.take("GET", list + ".csv?month=2027-03", null);
      taker.take("GET", list + ".xlsx?month=2027-03", null);
    }
  }

  private void people(Taker taker, Opened order) {
    String buyer =
        """
        {"name":"Ada Example","mail":"ada@example.org","language":"en","key":"%s"}
        """
            .formatted(order.key);
    taker.take("PUT", order.path + "/buyer", buyer);
    taker.take("GET", order.path + "/buyer?key=" + order.key, null);
    taker.take(
        "GET",
        order.path + "/result?key=" + keysOf(order).returnToken("shop", referenceOf(order)),
        null);
    String code = "{\"code\":\"" + mailCode(order) + "\"}";
    taker.take("PUT", order.path + "/buyer/confirmation", code);
    taker.take("POST", "/v1/people/search", "{\"text\":\"ada\"}");
    String person = "{\"mail\":\"ada@example.org\"}";
    taker.take("POST", "/v1/people/copy", person);
    taker.take("POST", "/v1/mails/orders", person);
    taker.take("POST", "/v1/people/removal", person);
    taker.take("DELETE", order.path + "/buyer", null);
    taker.take("GET", "/v1/people/rule", null);
    taker.take("PUT", "/v1/people/rule", "{\"days\":30}");
  }

  /** What a mail to the buyer would bring. */
  private String mailCode(Opened order) {
    return keysOf(order).mailCode("shop", referenceOf(order), "ada@example.org");
  }

  private static String referenceOf(Opened order) {
    return order.path.substring(order.path.lastIndexOf('/') + 1);
  }

  private OrderKeys keysOf(Opened order) {
    String reference = referenceOf(order);
    return server.shard().read(ShardView::workspaces).stream()
        .map(workspace -> new OrderKeys(SavedKeys.signingKeys(server, workspace)))
        .filter(keys -> keys.isOrderKey(OrderKeys.Subject.of("shop", reference, null), order.key))
        .findFirst()
        .orElseThrow();
  }

  private void tills(Taker taker) {
    String opening = "{\"name\":\"Foyer\",\"currency\":\"EUR\",\"change\":20000}";
    taker.take("GET", "/v1/payments-due?search=K7&after=a&limit=5", null);
    taker.take("GET", "/v1/tills", null);
    taker.take("GET", "/v1/open-tills?after=a&limit=5", null);
    taker.take("GET", "/v1/closed-tills?after=a&limit=5", null);
    taker.take("POST", "/v1/tills", opening);
    String till = "/v1/tills/" + succeeded(server.post("/v1/tills", opening)).json("till");
    String cash = "{\"event\":\"shop\",\"order\":\"%s\",\"way\":\"cash\"}";
    taker.take("POST", till + "/payments", cash.formatted(open().reference()));
    Opened back = cancelled();
    taker.take("POST", till + "/refunds", cash.formatted(back.reference()));
    String other = "/v1/tills/" + succeeded(server.post("/v1/tills", opening)).json("till");
    taker.take("POST", other + "/closing", "{\"counted\":100}");
  }

  /** The server must know a mail server. */
  private void mails(Taker taker, Opened order) {
    String buyer = "{\"mail\":\"bob@example.org\"}";
    succeeded(server.put(order.path + "/buyer", buyer));
    String tickets = "{\"kind\":\"tickets\"}";
    taker.take("GET", order.path + "/holders", null);
    taker.take("GET", order.path + "/refund", null);
    taker.take("GET", order.path + "/movements", null);
    taker.take("POST", order.path + "/mails", tickets);
    String changed = "{\"kind\":\"changed\"}";
    taker.take("POST", "/v1/events/shop/mails", changed);
    taker.take("GET", "/v1/mails/failures", null);
    taker.take("POST", "/v1/mails/failures/retries", "{\"order\":\"GKY3-AGGH\"}");
    taker.take("GET", "/v1/mails/reminder", null);
    taker.take("PUT", "/v1/mails/reminder", "{\"hours\":24}");
    String own = "/v1/events/shop/mails/reminder";
    taker.take("GET", own, null);
    taker.take("PUT", own, "{\"hours\":48}");
    taker.take("DELETE", own, null);
  }

  private static void step(Taker taker, Opened order, String step, String body) {
    taker.take("POST", order.path + "/" + step, body);
  }

  /** A body whose token holds the seat it names. */
  private String held(String body) {
    String seat = "Stalls-%s-%d".formatted(seats < 8 ? "A" : "B", seats % 8 + 1);
    seats++;
    String token = body.split("\"", 5)[3];
    String hold = "{\"holdToken\":\"%s\",\"objects\":[\"%s\"]}".formatted(token, seat);
    succeeded(server.post("/v1/events/shop/holds", hold));
    return body.replace("%s", seat);
  }

  private Opened open() {
    String body = held("{\"holdToken\":\"%s\"}".formatted(server.token()));
    Response opened = succeeded(server.post("/v1/events/shop/orders", body));
    return new Opened(
        "/v1/events/shop/orders/" + opened.json("order"), String.valueOf(opened.json("key")));
  }

  private Opened confirmed() {
    Opened order = open();
    succeeded(server.post(order.path + "/confirmation", "{\"payment\":\"own-1\"}"));
    return order;
  }

  /** An order that is booked and to be paid by bank transfer. */
  private Opened awaited() {
    succeeded(server.put("/v1/events/shop/payment-ways", WAYS));
    Opened order = open();
    succeeded(server.post(order.path + "/payment", "{\"way\":\"transfer\"}"));
    return order;
  }

  private Opened paid() {
    Opened order = confirmed();
    succeeded(server.post(order.path + "/payments", "{\"payment\":\"own-1\"}"));
    return order;
  }

  private Opened cancelled() {
    Opened order = paid();
    succeeded(server.post(order.path + "/cancellation", "{}"));
    return order;
  }

  private Opened paidAndCancelled() {
    Opened order = open();
    succeeded(server.post(order.path + "/payment", order.paying()));
    succeeded(server.post(order.path + "/cancellation", "{}"));
    return order;
  }
}
