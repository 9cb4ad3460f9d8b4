package io.seatkeeper.server.personaldata.retention;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An order's personal data stays for as long as it has a purpose, and no longer. */
@Tag("integration")
class RetentionPurposeTest {
  private static final Duration ROUND = Duration.ofSeconds(61);
  private static final String ADA = "{\"mail\":\"ada@example.org\"}";

  @Started("startAdjustable")
  private TestServer server;

  private TestShop shop;
  private Opened order;

  @BeforeEach
  void start() {
    shop = TestShop.open(server, "gala");
    dateIn(1);
    order = openWithMetadata("Stalls-A-1", "4711");
    put(path("/buyer"), "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}");
    succeeded(shop.step(order, "payments", "{\"payment\":\"charge-1\"}"));
  }

  @Test
  void shouldEraseASettledOrdersBuyerAndMetadataAfterThePeriod() {
    passDays(30);
    assertThat(name()).isEqualTo("Ada");
    assertThat(metadata(order)).isEqualTo(Map.of("customer", "4711"));

    passDays(2);

    assertThat(name()).isEqualTo("");
    assertThat(metadata(order)).isNull();
  }

  @Test
  void shouldKeepABuyerUntilAPeriodAfterTheRefund() {
    succeeded(shop.step(order, "cancellation", "{}"));
    passDays(100);
    assertThat(name()).isEqualTo("Ada");
    passDays(10);

    succeeded(shop.step(order, "refunds", "{\"refund\":\"back-1\"}"));

    passDays(29);
    assertThat(name()).isEqualTo("Ada");
    assertThat(metadata(order)).isNotNull();
    passDays(2);
    assertThat(name()).isEqualTo("");
  }

  @Test
  void shouldKeepABuyerWhoStillHasToPay() {
    String dearer = "{\"taken\":[{\"label\":\"Stalls-A-2\"}]}";
    succeeded(shop.step(order, "corrections", dearer));

    passDays(100);

    assertThat(name()).isEqualTo("Ada");
  }

  @Test
  void shouldEraseAnOrdersBuyerWhoIsOwedMoneyOnlyByForce() {
    succeeded(shop.step(order, "cancellation", "{}"));

    assertThat(server.delete(path("/buyer")).code()).isEqualTo("BUYER_UNSETTLED");
    assertThat(name()).isEqualTo("Ada");

    succeeded(server.delete(path("/buyer?force=true")));
    assertThat(name()).isEqualTo("");
  }

  @Test
  void shouldEmptyTheDetailsOfABuyerWhoIsOwedMoneyOnlyByForce() {
    succeeded(shop.step(order, "cancellation", "{}"));
    String nobody = "{\"name\":\"\",\"mail\":\"\"}";

    assertThat(server.put(path("/buyer"), nobody).code()).isEqualTo("BUYER_UNSETTLED");
    String byBuyer = JsonObject.of("key", order.key()).encode();
    assertThat(
            server
                .send("PUT", path("/buyer?force=true"), server.publicKey(), byBuyer, Map.of())
                .code())
        .isEqualTo("BUYER_UNSETTLED");
    assertThat(name()).isEqualTo("Ada");

    succeeded(server.put(path("/buyer?force=true"), nobody));
    assertThat(name()).isEqualTo("");
  }

  @Test
  void shouldEraseAPersonWhoStillHasToPayOnlyByForce() {
    Opened settled = openWithMetadata("Stalls-B-1", "4712");
    put(shop.path("/orders/" + settled.order() + "/buyer"), ADA);
    succeeded(shop.step(order, "corrections", "{\"taken\":[{\"label\":\"Stalls-A-2\"}]}"));

    Response rejected = server.post("/v1/people/removal", ADA);

    assertThat(rejected.code()).isEqualTo("BUYER_UNSETTLED");
    assertThat(rejected.list("objects")).containsExactly(order.order());
    assertThat(name()).isEqualTo("Ada");
    assertThat(metadata(settled)).isNotNull();
    succeeded(server.post("/v1/people/removal", "{\"mail\":\"ada@example.org\",\"force\":true}"));
    assertThat(name()).isEqualTo("");
  }

  @Test
  void shouldEraseABuyerOnRequestOnceTheRefundIsMade() {
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"back-1\"}"));

    succeeded(server.delete(path("/buyer")));

    assertThat(name()).isEqualTo("");
  }

  @Test
  void shouldApplyAShorterPeriodToOldRecordsAfterADay() {
    dateIn(-10);
    passDays(0);

    put("/v1/people/rule", "{\"days\":5}");

    passDays(0);
    server.advance(Duration.ofHours(23));
    assertThat(name()).isEqualTo("Ada");
    passDays(1);
    assertThat(name()).isEqualTo("");
  }

  @Test
  void shouldLetAShorterPeriodBeTakenBackWithinTheDay() {
    dateIn(-10);
    put("/v1/people/rule", "{\"days\":5}");
    passDays(0);

    put("/v1/people/rule", "{\"days\":30}");

    passDays(10);
    assertThat(name()).isEqualTo("Ada");
  }

  @Test
  void shouldNotLetAShorterPeriodEraseABuyerWhoIsOwedMoney() {
    succeeded(shop.step(order, "cancellation", "{}"));
    dateIn(-10);

    put("/v1/people/rule", "{\"days\":1}");

    passDays(0);
    passDays(5);
    assertThat(name()).isEqualTo("Ada");
  }

  @Test
  void shouldApplyAShorterPeriodToMetadataWithoutABuyer() {
    Opened other = openWithMetadata("Stalls-B-1", "4712");
    succeeded(shop.step(other, "payments", "{\"payment\":\"charge-2\"}"));
    passDays(10);
    assertThat(metadata(other)).isNotNull();

    put("/v1/people/rule", "{\"days\":5}");

    passDays(0);
    passDays(2);
    assertThat(metadata(other)).isNull();
  }

  @Test
  void shouldKeepAnInvoicesRecipientForTenYearsButNotTheBuyersAddress() {
    put(path("/receipt/recipient"), "{\"name\":\"Example Ltd\"}");

    passDays(40);
    assertThat(server.post("/v1/people/copy", ADA).list("items")).isEmpty();
    passDays(3640);
    assertThat(receipt()).contains("Example Ltd");

    passDays(400);
    // Invoices expire when the log applies an entry.
    put("/v1/people/rule", "{\"days\":30}");
    assertThat(receipt()).doesNotContain("Example Ltd");
  }

  @Test
  void shouldApplyAShorterInvoicePeriodToKeptInvoices() {
    put(path("/receipt/recipient"), "{\"name\":\"Example Ltd\"}");
    succeeded(server.delete(path("/buyer")));

    put("/v1/people/rule", "{\"days\":30,\"invoiceYears\":0}");
    passDays(0);
    assertThat(receipt()).contains("Example Ltd");
    passDays(2);

    assertThat(put("/v1/people/rule", "{\"days\":30}").number("invoiceYears")).isZero();
    assertThat(receipt()).doesNotContain("Example Ltd");
  }

  @Test
  void shouldLetOnlyStaffRemoveTheRecipientOfAKeptInvoice() {
    put(path("/receipt/recipient"), "{\"name\":\"Example Ltd\"}");
    succeeded(server.delete(path("/buyer")));
    String byBuyer = "{\"name\":\"\",\"key\":\"" + order.key() + "\"}";

    assertThat(server.send("PUT", path("/receipt/recipient"), null, byBuyer, Map.of()).code())
        .isEqualTo("SECRET_KEY_NEEDED");
    put(path("/receipt/recipient"), "{\"name\":\"\"}");

    assertThat(receipt()).doesNotContain("Example Ltd");
  }

  @Test
  void shouldEraseMetadataWithItsBuyer() {
    assertThat(server.post("/v1/people/copy", ADA).list("items"))
        .extracting("kind")
        .contains("metadata");
    assertThat(found("customer:4711")).hasSize(1);
    assertThat(server.get(shop.path("/orders.csv")).body()).contains("\"\"4711\"\"");

    succeeded(server.post("/v1/people/removal", ADA));

    assertThat(metadata(order)).isNull();
    assertThat(found("customer:4711")).isEmpty();
    assertThat(server.get(shop.path("/orders.csv")).body()).doesNotContain("\"\"4711\"\"");
  }

  @Test
  void shouldEraseMetadataThatHasTheAddressAndNoOther() {
    Opened hers = openWithMetadata("Stalls-B-1", "Ada <ADA@example.org>");
    Opened others = openWithMetadata("Stalls-B-3", "nada@example.org");

    succeeded(server.post("/v1/people/removal", ADA));

    assertThat(metadata(hers)).isNull();
    assertThat(metadata(others)).isNotNull();
  }

  @Test
  void shouldEraseTheMetadataOfAnAbandonedOrderAfterTwoDays() {
    Opened abandoned = openWithMetadata("Stalls-B-1", "4712");
    passDays(1);
    assertThat(metadata(abandoned)).isNotNull();

    passDays(3);

    assertThat(metadata(abandoned)).isNull();
  }

  @Test
  void shouldKeepMetadataOutOfTheSalesLog() {
    String logged = server.shard().read(view -> view.indexes().ordersOfGroup("gala").toString());

    assertThat(logged).contains(order.order()).doesNotContain("customer");
  }

  private Opened openWithMetadata(String seat, String customer) {
    String token = shop.holdToken(seat);
    String body =
        "{\"holdToken\":\"%s\",\"metadata\":{\"customer\":\"%s\"}}".formatted(token, customer);
    return TestShop.opened(token, succeeded(server.post(shop.path("/orders"), body)));
  }

  private void dateIn(int days) {
    Instant start =
        server.time().instant().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS);
    put(shop.path("/show"), "{\"startsAt\":\"" + start + "\"}");
  }

  /** Jumps, as after a long stop, and lets the tasks run. */
  private void passDays(int days) {
    server.advance(Duration.ofDays(days));
    for (int round = 0; round < 3; round++) {
      server.advance(ROUND);
    }
  }

  private String path(String rest) {
    return shop.path(order, rest);
  }

  private Object name() {
    return succeeded(server.get(path("/buyer"))).json("name");
  }

  private @Nullable Object metadata(Opened which) {
    return succeeded(shop.getAsShop(which)).json().get("metadata");
  }

  private String receipt() {
    return succeeded(server.get(path("/receipt"))).body();
  }

  private List<Object> found(String pair) {
    return succeeded(server.get("/v1/orders?metadata=" + pair)).list("items");
  }

  private Response put(String path, String body) {
    return succeeded(server.put(path, body));
  }
}
