package io.seatkeeper.server.restore.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The quarantine, and what a restore never takes back. */
@Tag("integration")
class ClusterRestoreTest {
  private static final String A1 = "Stalls-A-1";
  private static final String A2 = "Stalls-A-2";

  @Started private RestoreFixture scene;

  @Test
  void shouldReportAQuarantineUntilThePromotion() throws Exception {
    scene.markRestorePoint();
    scene.restore(true);
    assertThat(scene.get("/health/ready").json("quarantined")).isEqualTo(true);
    assertThat(scene.get("/metrics").body()).contains("\nseatkeeper_quarantined 1");

    scene.send("POST", "/v1/restore/promotion", "{}");

    assertThat(scene.get("/health/ready").json()).doesNotContainKey("quarantined");
    assertThat(scene.get("/metrics").body()).contains("\nseatkeeper_quarantined 0");
    assertThat(scene.gala.state(scene.buy("ada", A1))).isEqualTo("captured");
  }

  @Test
  void shouldRejectEveryChangeButTheOperatorsDuringAQuarantine() throws Exception {
    scene.markRestorePoint();
    scene.restore(true);

    List<String> accepted = new ArrayList<>();
    for (Route route : scene.server.routes()) {
      if (!route.method().equals(HttpMethod.GET)
          && !route.template().equals("/v1/restore/promotion")) {
        Response response =
            scene.server.send(
                route.method().name(),
                route.template().replaceAll("\\{\\w+}", "gala"),
                scene.server.secretKey(),
                route.maxBodyBytes() == 0 ? null : "{}",
                route.acceptsPicture()
                    ? Map.of("Content-Type", "image/png")
                    : Map.of("Idempotency-Key", UUID.randomUUID().toString()));
        if (!response.code().equals("QUARANTINED")) {
          accepted.add(route.template());
        }
      }
    }

    assertThat(accepted)
        .allMatch(path ->
            path.matches(
                "/v1/(restore|keys|signing-keys|staff|door|cluster).*|/admin/(session|account|password)|.*/door-passes|.*/sale/(state|schedule)"));
  }

  @Test
  void shouldGiveNoReceiptNumberTwiceHoweverOftenABackupIsRestored() throws Exception {
    scene.markRestorePoint();
    List<String> numbers = new ArrayList<>(List.of(receipt(scene.buy("ada", A1))));

    for (String buyer : List.of("bob", "cleo")) {
      scene.restore(false);
      numbers.add(receipt(scene.buy(buyer, A2)));
    }

    assertThat(numbers).doesNotHaveDuplicates();
    assertThat(numbers.getLast()).matches("GALA/R[0-9A-F]{6}-000001");
  }

  @Test
  void shouldAcceptNeitherARevokedKeyNorALaterOne() throws Exception {
    String leaked = addKey("leaked");
    scene.markRestorePoint();
    String later = addKey("later");
    scene.send("DELETE", "/v1/keys/leaked", null);

    ClusterRestore.Report report = scene.restore(false);

    assertThat(List.of(status(leaked), status(later), status(scene.server.secretKey())))
        .containsExactly(401, 401, 200);
    assertThat(report.notices())
        .containsExactly(
            "The key leaked stays revoked.",
            "The key later was created after the restore point, and is not restored.");
  }

  @Test
  void shouldRaiseALaterCapacityBeforeTheSalesThatNeedIt() throws Exception {
    setCapacity("gala", 2);
    scene.markRestorePoint();
    setCapacity("gala", 5);
    bookFloor("gala", 4);

    ClusterRestore.Report report = scene.restore(false);

    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(report.notices()).singleElement().asString().contains("Floor from 2 to 5");
  }

  @Test
  void shouldSellNothingBeyondALaterReductionOfACapacity() throws Exception {
    setCapacity("gala", 5);
    bookFloor("gala", 4);
    scene.markRestorePoint();
    scene.send("POST", "/v1/events/gala/releases", floor("sold", 3));
    setCapacity("gala", 2);
    scene.restore(false);
    assertThat(scene.get("/v1/restore/later-sales").body())
        .contains("\"capacities\":[{\"label\":\"Floor\",\"restored\":5,\"later\":2}]");
    assertThat(scene.server.post("/v1/events/gala/bookings", floor("new", 1)).code())
        .isEqualTo("SALE_STOPPED");

    assertThat(scene.decide("apply").number("pending")).isZero();

    assertThat(scene.server.post("/v1/events/gala/bookings", floor("new", 2)).code())
        .isEqualTo("AREA_FULL");
    scene.send("POST", "/v1/events/gala/bookings", floor("new", 1));
  }

  @Test
  void shouldNotOverwriteACapacityThatWasSetAfterTheRestore() throws Exception {
    setCapacity("gala", 2);
    scene.markRestorePoint();
    setCapacity("gala", 5);
    scene.restore(false);
    setCapacity("gala", 3);

    assertThat(scene.decide("apply").list("eventConflicts"))
        .extracting("reason")
        .containsExactly("The capacity of Floor has been changed since the restore.");
  }

  private static String floor(String order, int quantity) {
    return "{\"order\":\"%s\",\"objects\":[{\"label\":\"Floor\",\"quantity\":%d}]}"
        .formatted(order, quantity);
  }

  @Test
  void shouldNotGiveNewEventsTheCapacityOfARecreatedOne() throws Exception {
    Object chart = scene.get("/v1/events/gala").json("chart");
    long seats = scene.get("/v1/charts/" + chart).number("seats");
    scene.markRestorePoint();
    scene.send("POST", "/v1/events", "{\"key\":\"gig\",\"chart\":\"%s\"}".formatted(chart));
    setCapacity("gig", 777);
    bookFloor("gig", 1);

    scene.restore(false);

    assertThat(scene.get("/v1/events/gig/capacities").body()).contains("777");
    assertThat(scene.get("/v1/charts/" + chart).number("seats")).isEqualTo(seats);
  }

  private void setCapacity(String event, int capacity) {
    scene.send(
        "PUT",
        "/v1/events/" + event + "/capacities",
        "{\"areas\":[{\"label\":\"Floor\",\"capacity\":%d}]}".formatted(capacity));
  }

  private void bookFloor(String event, int quantity) {
    scene.send("POST", "/v1/events/" + event + "/bookings", floor("sold", quantity));
  }

  @Test
  void shouldKeepTheLastOwnerKeyRevoked() throws Exception {
    scene.markRestorePoint();
    addKey("later");
    scene.send("DELETE", "/v1/keys/secret", null);

    ClusterRestore.Report report = scene.restore(false);

    assertThat(status(scene.server.secretKey())).isEqualTo(401);
    assertThat(report.notices().getLast()).contains("admin keys --add");
  }

  @Test
  void shouldKeepAWebhooksRotatedSecretAndPauseADeletedOne() throws Exception {
    for (String name : List.of("deleted", "rotated")) {
      scene.send("PUT", "/v1/webhooks/" + name, "{\"url\":\"http://127.0.0.1:9/\"}");
    }
    scene.markRestorePoint();
    Object secret =
        scene.send("POST", "/v1/webhooks/rotated/secret-rotations", "{}").json("secret");
    scene.send("DELETE", "/v1/webhooks/deleted", null);

    scene.restore(true);

    List<Object> hooks = scene.get("/v1/webhooks").list("items");
    assertThat(((Map<?, ?>) hooks.getFirst()).get("paused")).isEqualTo(true);
    assertThat(((Map<?, ?>) hooks.getLast()).get("secret")).isEqualTo(secret);
  }

  @Test
  void shouldNotBringBackStripeKeysThatWereReplaced() throws Exception {
    String keys = "{\"secret\":\"sk_test_%s\",\"publishable\":\"pk_test_%1$s\"}";
    scene.send("PUT", "/v1/connections/cards", keys.formatted("leaked"));
    scene.markRestorePoint();
    scene.send("PUT", "/v1/connections/cards", keys.formatted("later"));

    ClusterRestore.Report report = scene.restore(true);

    assertThat(scene.get("/v1/connections").body()).doesNotContain("pk_test_");
    assertThat(report.notices()).singleElement().asString().contains("Stripe keys");
  }

  @Test
  void shouldKeepScannerCodesRevoked() throws Exception {
    String pass =
        (String)
            scene
                .send("POST", "/v1/door-passes", "{\"events\":[\"gala\"],\"entrance\":\"Main\"}")
                .json("pass");
    scene.markRestorePoint();
    scene.send("DELETE", scene.gala.path("/door-passes"), null);

    scene.restore(true);

    assertThat(
            scene
                .server
                .post("/v1/door", "{\"pass\":\"" + pass + "\"}", scene.server.publicKey())
                .status())
        .isEqualTo(403);
  }

  @Test
  void shouldRecreateALaterDraftWithSalesAsADraft() throws Exception {
    scene.markRestorePoint();
    scene.send("POST", "/v1/events", "{\"key\":\"reunion\",\"chart\":\"house\",\"draft\":true}");
    bookFloor("reunion", 2);

    scene.restore(true);

    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(scene.get("/v1/events/reunion/orders/sold/tickets").list("tickets")).hasSize(2);
    assertThat(scene.server.send("GET", "/v1/events/reunion", null, null, Map.of()).status())
        .isEqualTo(404);
  }

  private String addKey(String name) {
    return (String) scene.send("POST", "/v1/keys", "{\"name\":\"" + name + "\"}").json("key");
  }

  private int status(String key) {
    return scene.server.send("GET", "/v1/keys", key, null, Map.of()).status();
  }

  private String receipt(Opened order) {
    Object first = scene.get(scene.path(order, "/receipt")).list("receipts").getFirst();
    return String.valueOf(((Map<?, ?>) first).get("number"));
  }
}
