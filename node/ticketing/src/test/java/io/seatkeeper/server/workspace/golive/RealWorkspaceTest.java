package io.seatkeeper.server.workspace.golive;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.OperatorKey;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From test mode to the real sale, on two shards: everything moves over but the sales. */
@Tag("integration")
class RealWorkspaceTest {
  private static final String PATH = "/v1/real-workspace";
  private static final String WISH = "{\"endTrial\":true}";

  @TempDir Path directory;
  @AutoClose private MovingNode node;
  private TestServer server;
  private TestShop gala;

  @BeforeEach
  void tryOut() throws IOException {
    node = new MovingNode(directory);
    server = node.server();
    gala = TestShop.open(server, "gala");
    TestShop.open(server, "matinee");
    put(gala.path("/show"), "{'startsAt':'2099-03-05T19:30:00Z','listed':true}");
    put(gala.path("/taxes"), "{'included':true,'tickets':{'percent':'7'}}");
    put(gala.path("/codes/FRIENDS"), "{'percent':10}");
    put("/v1/seller", "{'name':'Theatre Ltd'}");
    put("/v1/texts/en/shows.title", "{'text':'Our season'}");
    succeeded(
        server.patch(
            gala.path("/objects"),
            "{\"updates\":[{\"label\":\"Stalls-B-8\",\"blockReason\":\"camera\"}]}"));
    succeeded(gala.pay(gala.order("Stalls-A-1"), TestCard.SUCCEEDS));
    TestShop.Opened cancelled = gala.buy("Stalls-A-2");
    succeeded(gala.step(cancelled, "cancellation", "{}"));
    succeeded(gala.step(gala.order("Stalls-A-3"), "confirmation", "{\"payment\":\"own-1\"}"));
    gala.order("Stalls-A-4");
  }

  private void put(String path, String body) {
    succeeded(server.put(path, body.replace('\'', '"')));
  }

  private String startRealSale() {
    return String.valueOf(succeeded(server.post(PATH, WISH)).json("secretKey"));
  }

  private Response read(String key, String path) {
    return succeeded(server.send("GET", path, key, null, Map.of()));
  }

  private void assertMoved(String real) {
    assertThat(read(real, "/v1/events").list("items"))
        .hasSize(2)
        .allSatisfy(event -> assertThat(event.toString()).contains("mode=live", "saleState=draft"));
    assertThat(read(real, gala.path("/prices")).body()).contains("6500");
    assertThat(read(real, gala.path("/show")).body()).contains("2099-03-05");
    assertThat(read(real, gala.path("/taxes")).body()).contains("\"7\"");
    assertThat(read(real, gala.path("/codes")).body()).contains("FRIENDS");
    assertThat(read(real, gala.path("/objects/Stalls-B-8")).body()).contains("camera");
    assertThat(read(real, "/v1/seller").json("name")).isEqualTo("Theatre Ltd");
    assertThat(read(real, "/v1/texts/en").body()).contains("Our season");
    assertThat(read(real, gala.path("/orders")).list("items")).isEmpty();
    assertThat(read(real, gala.path("/figures")).number("booked")).isZero();
    assertThat(server.get("/v1/events").list("items")).isEmpty();
  }

  @Test
  void shouldTakeOverEverythingButTheSales() {
    assertMoved(startRealSale());
  }

  @Test
  void shouldTakeOverTheRulesAndTheNamesOfMembers() {
    put("/v1/mails/reminder", "{'hours':24}");
    put("/v1/people/rule", "{'days':400}");
    String members = gala.path("/code-lists/members");
    put(members, "{'name':'Members','codes':0,'terms':{'percent':10}}");
    succeeded(
        server.send(
            "PUT",
            members + "/codes",
            server.secretKey(),
            "Code,Name\nM-1001,Mia Member\n",
            Map.of("Content-Type", "text/csv")));

    String real = startRealSale();

    assertThat(read(real, "/v1/mails/reminder").number("hours")).isEqualTo(24);
    assertThat(read(real, "/v1/people/rule").number("days")).isEqualTo(400);
    assertThat(read(real, members + "/codes.csv").body()).contains("Mia Member");
  }

  @Test
  void shouldTakeOverWebhooksPausedAndWithNewSecrets() {
    put("/v1/webhooks/shop", "{'url':'http://127.0.0.1:9/told','types':['scan']}");
    String secret = server.get("/v1/webhooks").body().replaceFirst("(?s).*(whsec_[^\"]+).*", "$1");

    assertThat(read(startRealSale(), "/v1/webhooks").body())
        .contains("127.0.0.1:9/told", "\"paused\":true", "whsec_")
        .doesNotContain(secret);
  }

  @Test
  void shouldFindASeatsioEventUnderItsKey() {
    succeeded(
        server.post("/seatsio/events", "{\"chartKey\":\"house\",\"eventKey\":\"Summer Night\"}"));

    assertThat(read(startRealSale(), "/seatsio/events/Summer%20Night").json("key"))
        .isEqualTo("Summer Night");
  }

  @Test
  void shouldLeaveBuyersAndTillsBehindAndReportIt() {
    put(gala.path("/orders/" + gala.orderOf("Stalls-A-1") + "/buyer"), "{'name':'Ada'}");
    succeeded(server.post("/v1/tills", "{\"name\":\"Foyer\",\"currency\":\"EUR\",\"change\":0}"));

    Response started = succeeded(server.post(PATH, WISH));

    String real = String.valueOf(started.json("secretKey"));
    assertThat(started.list("staysBehind")).contains("sales", "tills");
    assertThat(read(real, "/v1/tills").list("items")).isEmpty();
    assertThat(server.post("/v1/people/search", "{\"text\":\"Ada\"}", real).list("items"))
        .isEmpty();
  }

  @Test
  void shouldResumeWhereALostNodeHasStopped() {
    node.loseAfter(CreateEvent.class);
    assertThat(server.post(PATH, WISH).status()).isEqualTo(500);
    assertThat(server.get("/v1/connections").json("moving")).isEqualTo(true);

    assertMoved(startRealSale());
  }

  @Test
  void shouldKeepAKeyThatTheOperatorAddedWhileGoingLiveWasInterrupted() {
    node.loseAfter(CreateEvent.class);
    assertThat(server.post(PATH, WISH).status()).isEqualTo(500);
    String key = WorkspaceKeys.formatKey(Mode.LIVE, true, new byte[32]);
    AddKey add =
        new AddKey("real", "shop", true, WorkspaceKeys.storedHash(key, true), KeyRole.OWNER);
    var _ = server.shard().submit(Request.unkeyed(add)).join();

    startRealSale();

    assertThat(read(key, "/v1/keys").body()).contains("shop");
  }

  @Test
  void shouldReplayTheKeyToTheSameRequestOnly() {
    Map<String, String> once = TestServer.freshKey();
    Response first = server.send("POST", PATH, server.secretKey(), WISH, once);

    assertThat(server.send("POST", PATH, server.secretKey(), WISH, once).body())
        .isEqualTo(first.body());
    assertThat(server.post(PATH, WISH).code()).isEqualTo("REAL_WORKSPACE_EXISTS");
  }

  @Test
  void shouldStoreTheNextChartVersionInTheLiveWorkspace() {
    String real = startRealSale();

    Response next =
        succeeded(
            server.post(
                "/v1/charts/house", TestVenue.DRAWING.replace("Stalls", "Floor seats"), real));

    assertThat(next.number("version")).isEqualTo(2);
  }

  @Test
  void shouldDenyTestKeysControlOfTheNodes() {
    startRealSale();

    for (Map.Entry<String, String> wish :
        Map.of(
                "/v1/connections/address",
                "{\"address\":\"https://elsewhere.example\"}",
                "/v1/cluster/nodes/n1/drain",
                "{\"draining\":true}")
            .entrySet()) {
      assertThat(server.put(wish.getKey(), wish.getValue()).code())
          .isEqualTo("REAL_WORKSPACE_NEEDED");
    }
  }

  @Test
  void shouldReplayAClusterChangeThatATestKeyMadeBeforeGoingLive() {
    Map<String, String> once = TestServer.freshKey();
    String path = "/v1/connections/address";
    String body = "{\"address\":\"https://tickets.example\"}";
    Response first = succeeded(server.send("PUT", path, server.secretKey(), body, once));
    startRealSale();

    Response retry = server.send("PUT", path, server.secretKey(), body, once);

    assertThat(retry.body()).isEqualTo(first.body());
  }

  @Test
  void shouldListNoLaterTestEventAmongTheLiveOnes() {
    String real = startRealSale();
    succeeded(
        server.send("PUT", gala.path("/sale/state"), real, "{\"state\":\"on-sale\"}", Map.of()));
    put(
        TestShop.open(server, "practice").path("/show"),
        "{'startsAt':'2099-03-01T19:30:00Z','listed':true}");

    Until.holds(
        "the page knows the trial", () -> server.get("/e/practice").body().contains("og:title"));

    Until.holds(
        "the list has the moved words", () -> server.get("/").body().contains("Our season"));
    assertThat(server.get("/").body()).contains("/e/gala").doesNotContain("/e/practice");
  }

  @Test
  void shouldOpenTheLiveWorkspaceToTheOperator() throws IOException {
    startRealSale();

    assertThat(read(OperatorKey.read(directory).secretKey(), "/admin/session").json("mode"))
        .isEqualTo("live");
  }
}
