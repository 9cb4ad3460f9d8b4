package io.seatkeeper.server.http;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An event with one row of seats, from A-1, and its waiting list, returns and transfers. */
public record TestResale(TestShop shop) {
  public static final String ALL_ON = "{\"waitingList\":true,\"returns\":true,\"transfers\":true}";

  /** A waiting list entry, or a transfer: its path and its key. */
  public record Link(String path, String key) {
    public String withKey() {
      return path + "?key=" + key;
    }

    public String body() {
      return JsonObject.of("key", key).encode();
    }
  }

  /** Each seat costs 65.00 plus 1.50, and each order 1.00. */
  public static TestResale open(TestServer server, String event, int seats) {
    JsonObject row =
        JsonObject.of(
            "label",
            "A",
            "seats",
            IntStream.rangeClosed(1, seats)
                .mapToObj(
                    at -> JsonObject.of("label", "" + at, "x", 20 * at, "y", 0, "categoryKey", 1))
                .toList());
    return open(server, event, JsonObject.of("rows", List.of(row)));
  }

  /** The same with one standing area, Floor, instead. */
  public static TestResale openStanding(TestServer server, String event, int capacity) {
    JsonObject area =
        JsonObject.of(
            "label",
            "Floor",
            "capacity",
            capacity,
            "categoryKey",
            1,
            "type",
            "rectangle",
            "center",
            JsonObject.of("x", 0, "y", 0),
            "width",
            100,
            "height",
            100);
    return open(server, event, JsonObject.of("generalAdmissionAreas", List.of(area)));
  }

  private static TestResale open(TestServer server, String event, JsonObject subChart) {
    JsonObject chart =
        JsonObject.of(
            "name",
            "Club",
            "categories",
            JsonObject.of(
                "list",
                List.of(
                    JsonObject.of("key", 1, "label", "Stalls"),
                    JsonObject.of("key", 2, "label", "Circle"))),
            "subChart",
            subChart);
    succeeded(server.post("/v1/charts/" + event.replace('.', '-'), chart.encode()));
    succeeded(
        server.post(
            "/v1/events",
            JsonObject.of("key", event, "chart", event.replace('.', '-'), "name", "Gala")
                .encode()));
    TestShop shop = new TestShop(server, event, 600_000);
    succeeded(server.put(shop.path("/prices"), TestShop.PRICES));
    TestResale resale = new TestResale(shop);
    resale.set(ALL_ON);
    return resale;
  }

  public void set(String settings) {
    succeeded(shop.server().put(shop.path("/resale"), settings));
  }

  /** A paid order. */
  public Opened sell(String mail, String... seats) {
    return pay(shop.order(seats), mail);
  }

  /** A paid order of standing tickets, in an event of {@link #openStanding}. */
  public Opened sellStanding(String mail, int quantity) {
    TestServer server = shop.server();
    String token = (String) succeeded(server.post("/v1/hold-tokens", "{}")).json("holdToken");
    JsonObject floor = JsonObject.of("label", "Floor", "quantity", quantity);
    succeeded(
        server.post(
            shop.path("/holds"),
            JsonObject.of("holdToken", token, "objects", List.of(floor)).encode()));
    return pay(TestShop.opened(token, succeeded(shop.requestOrder(token))), mail);
  }

  public Opened pay(Opened order, String mail) {
    succeeded(
        shop.server()
            .put(path(order, "/buyer"), JsonObject.of("name", "Buyer", "mail", mail).encode()));
    succeeded(
        shop.step(order, "payments", JsonObject.of("payment", "charge-" + order.order()).encode()));
    return order;
  }

  /** Books the order's places, and leaves its payment to be captured. */
  public Opened authorise(Opened order) {
    succeeded(shop.step(order, "confirmation", authorisationOf(order)));
    return order;
  }

  /** The body that authorises or captures the order's payment. */
  public static String authorisationOf(Opened order) {
    return JsonObject.of("payment", "auth-" + order.order()).encode();
  }

  /** The shop adds a fan whose address it has confirmed. */
  public Link join(String mail, int quantity) {
    String body = JsonObject.of("mail", mail, "quantity", quantity).encode();
    return entryIn(
        (String)
            succeeded(shop.server().post(shop.path("/waiting-list/entries"), body)).json("url"));
  }

  /** The entry whose link a text has. */
  public Link entryIn(String text) {
    Matcher link = found("#entry=(\\w+)\\.([\\w-]+)", text);
    return new Link(shop.path("/waiting-list/entries/" + link.group(1)), link.group(2));
  }

  /** The transfer whose link a text has. */
  public Link transferIn(String text) {
    Matcher link = found("/([\\w-]+)/([\\w-]+)#transfer=([\\w-]+)", text);
    return new Link(
        shop.path("/orders/" + link.group(1) + "/tickets/" + link.group(2) + "/transfer"),
        link.group(3));
  }

  private static Matcher found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    if (!matcher.find()) {
      throw new AssertionError("there is no link in: " + text);
    }
    return matcher;
  }

  public JsonObject entry(Link entry) {
    return new JsonObject(succeeded(anonymous("GET", entry.withKey(), null)).body());
  }

  /** Claims an offer, and opens its order. */
  public Opened claim(Link entry) {
    Response claimed = succeeded(anonymous("PUT", entry.path + "/claim", entry.body()));
    String token = new JsonObject(claimed.body()).getJsonObject("offer").getString("holdToken");
    return TestShop.opened(token, succeeded(shop.requestOrder(token)));
  }

  /** The tickets that the buyer sees. */
  public List<JsonObject> tickets(Opened order) {
    Response list = succeeded(anonymous("GET", path(order, "/tickets?key=" + order.key()), null));
    return new JsonObject(list.body())
        .getJsonArray("tickets").stream().map(JsonObject.class::cast).toList();
  }

  /** The path of the first ticket that the buyer sees. */
  public String ticket(Opened order) {
    return path(order, "/tickets/" + tickets(order).getFirst().getString("ticket"));
  }

  public Response offerReturn(Opened order) {
    return anonymous("PUT", ticket(order) + "/return", JsonObject.of("key", order.key()).encode());
  }

  public Response transfer(Opened order, String mail) {
    return anonymous(
        "PUT",
        ticket(order) + "/transfer",
        JsonObject.of("key", order.key(), "mail", mail).encode());
  }

  public Response accept(Link transfer) {
    return anonymous("PUT", transfer.path + "/acceptance", transfer.body());
  }

  public JsonObject demand() {
    return new JsonObject(succeeded(shop.server().get(shop.path("/waiting-list/demand"))).body());
  }

  public Response anonymous(String method, String path, @Nullable String body) {
    return shop.server().send(method, path, null, body, Map.of());
  }

  public String path(Opened order, String rest) {
    return shop.path(order, rest);
  }
}
