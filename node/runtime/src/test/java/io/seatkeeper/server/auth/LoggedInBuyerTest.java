package io.seatkeeper.server.auth;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever is logged in at the box office opens the buyers' pages in the same browser. */
class LoggedInBuyerTest {
  @Started private static TestServer server;
  private static TestShop shop;
  private static Opened order;
  private static Map<String, String> owner;
  private static Map<String, String> door;
  private static Map<String, String> stranger;

  @BeforeAll
  static void start() {
    shop = TestShop.open(server, "show");
    order = shop.buy("Stalls-A-1");
    owner = loggedIn(server.secretKey());
    door =
        loggedIn(
            succeeded(server.post("/v1/keys", "{\"name\":\"gate\",\"role\":\"door\"}"))
                .json("key")
                .toString());
    stranger = loggedIn(anotherWorkspace());
  }

  private static String anotherWorkspace() {
    WorkspaceKeys keys = WorkspaceKeys.random("another", Mode.TEST, new SecureRandom());
    CreateWorkspace createWorkspace =
        new CreateWorkspace(
            "another",
            Mode.TEST,
            WorkspaceKeys.hash(keys.secretKey()),
            WorkspaceKeys.hash(keys.publicKey()),
            Bytes.copyOf("a secret of the other".getBytes(UTF_8)));
    server.shard().submit(Request.unkeyed(createWorkspace)).join();
    return keys.secretKey();
  }

  /** What a browser sends with each request once somebody has logged in. */
  private static Map<String, String> loggedIn(String key) {
    String body = "{\"secretKey\":\"" + key + "\"}";
    Response loginResponse = succeeded(server.send("POST", "/admin/session", null, body, Map.of()));
    String cookie = loginResponse.header("set-cookie");
    return Map.of("Cookie", cookie.substring(0, cookie.indexOf(';')));
  }

  private static Response ask(Map<String, String> browser, String method, String path) {
    return server.send(method, path, null, null, browser);
  }

  private static String ofOrder(String what) {
    return shop.path("/orders/" + order.order() + what + "?key=" + order.key());
  }

  @Test
  void shouldJoinTheLineOfTheOwnEvent() {
    server.createEvent("queue");
    String room = "{\"on\":true,\"puzzleBits\":0}";
    succeeded(server.put("/v1/events/queue/waiting-room", room));
    String slip = "{\"slip\":\"" + "A".repeat(43) + "\"}";

    Response joined = server.send("POST", "/v1/events/queue/line", null, slip, owner);

    assertThat(joined.status()).as(joined.body()).isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/tickets", "/receipt", "/buyer"})
  void shouldGetTheBuyersViewWithAnOrdersKey(String what) {
    Response buyer = succeeded(ask(Map.of(), "GET", ofOrder(what)));

    assertThat(ask(owner, "GET", ofOrder(what)).body()).isEqualTo(buyer.body());
    assertThat(ask(door, "GET", ofOrder(what)).body()).isEqualTo(buyer.body());
    assertThat(ask(stranger, "GET", ofOrder(what)).body()).isEqualTo(buyer.body());
  }

  @Test
  void shouldHaveTheReceiptMadeOutByAnOrdersKey() {
    String path = shop.path("/orders/" + order.order() + "/receipt/recipient");
    String body =
        "{\"name\":\"Example Ltd\",\"address\":\"\",\"vatNumber\":\"\",\"key\":\"%s\"}"
            .formatted(order.key());

    assertThat(server.send("PUT", path, null, body, owner).status()).isEqualTo(204);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/prices", "/objects/Stalls-A-2", "/payment-ways"})
  void shouldGetThePublicViewDespiteARestrictedRole(String what) {
    Response everybody = succeeded(ask(Map.of(), "GET", shop.path(what)));

    assertThat(ask(door, "GET", shop.path(what)).body()).isEqualTo(everybody.body());
    assertThat(ask(stranger, "GET", shop.path(what)).body()).isEqualTo(everybody.body());
  }

  @Test
  void shouldSeeNoOrderWithoutItsKeyInARestrictedRole() {
    String path = shop.path("/orders/" + order.order());

    assertThat(ask(owner, "GET", path).status()).isEqualTo(200);
    assertThat(ask(door, "GET", path).code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(ask(stranger, "GET", path).code()).isEqualTo("ORDER_KEY_NEEDED");
  }

  @Test
  void shouldChangeNothingAsTheShopWithoutTheSessionsToken() {
    String path = shop.path("/orders/" + order.order() + "/receipt/recipient");
    String body = "{\"name\":\"Example Ltd\",\"address\":\"\",\"vatNumber\":\"\"}";
    Map<String, String> mistaken = new HashMap<>(owner);
    mistaken.put("Seatkeeper-Csrf", "of another session");

    assertThat(server.send("PUT", path, null, body, owner).code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(server.send("PUT", path, null, body, mistaken).code()).isEqualTo("ORDER_KEY_NEEDED");
  }
}
