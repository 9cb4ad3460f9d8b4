package io.seatkeeper.server.workspace.signingkeys;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.server.tickets.TicketCode;
import io.vertx.core.json.JsonObject;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** One of each kind of credential that a node issues for the event {@code gala}. */
record Credentials(
    String holdToken,
    Map<String, String> session,
    String scannerCode,
    Opened order,
    String ticket) {
  static final List<String> ALL =
      List.of("hold token", "session", "scanner token", "order link", "ticket");

  static Credentials issuedBy(TestShop gala, String seat) {
    TestServer node = gala.server();
    Opened order = gala.buy(seat);
    return new Credentials(
        node.token(),
        TestStaff.session(
            node.post(
                "/admin/session", JsonObject.of("secretKey", node.secretKey()).encode(), null)),
        scannerCode(node),
        order,
        ticketOf(gala, order));
  }

  static String scannerCode(TestServer node) {
    return (String)
        succeeded(node.post("/v1/door-passes", "{\"events\":[\"gala\"],\"entrance\":\"Main\"}"))
            .json("pass");
  }

  static String ticketOf(TestShop gala, Opened order) {
    Response tickets =
        succeeded(gala.server().get(gala.path("/orders/" + order.order() + "/tickets")));
    return new JsonObject(tickets.body())
        .getJsonArray("tickets")
        .getJsonObject(0)
        .getString("code");
  }

  /** The kinds that a node accepts. */
  List<String> acceptedBy(TestShop gala) {
    TestServer node = gala.server();
    String holds = gala.path("/hold-tokens/" + holdToken);
    List<Boolean> accepted =
        List.of(
            !node.send("GET", holds, node.publicKey(), null, Map.of())
                .code()
                .equals("HOLD_TOKEN_INVALID"),
            node.send("GET", "/v1/keys", null, null, session).status() == 200,
            node.post("/v1/door", JsonObject.of("pass", scannerCode).encode(), null).status()
                == 200,
            opens(gala, order.order(), order.key()),
            scans(node, ticket));
    return IntStream.range(0, ALL.size()).filter(accepted::get).mapToObj(ALL::get).toList();
  }

  static boolean opens(TestShop gala, String order, String key) {
    Map<String, String> headers = Map.of("Seatkeeper-Order-Key", key);
    return gala.server().send("GET", gala.path("/orders/" + order), null, null, headers).status()
        == 200;
  }

  /** Whether one of the keys that a scanner gets verifies a code. */
  static boolean scans(TestServer node, String code) {
    Response door =
        succeeded(node.post("/v1/door", JsonObject.of("pass", scannerCode(node)).encode(), null));
    return new JsonObject(door.body())
        .getJsonArray("ticketKeys").stream()
            .map(key -> publicKey(((JsonObject) key).getString("publicKey")))
            .anyMatch(key -> TicketCode.verify(code, key) != null);
  }

  static java.security.PublicKey publicKey(String spki) {
    try {
      return KeyFactory.getInstance("EC")
          .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(spki)));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
