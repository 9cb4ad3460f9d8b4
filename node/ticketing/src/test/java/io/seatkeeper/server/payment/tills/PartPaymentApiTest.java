package io.seatkeeper.server.payment.tills;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An order of 67.50 that is paid in parts, or later by card. */
class PartPaymentApiTest {
  private static final long PRICE = 6750;

  @Started private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;
  private String till;

  @BeforeEach
  void open() {
    shop = TestShop.open(server, "parts" + ++events);
    String ways =
        "{\"transfer\":{\"days\":7,\"holder\":\"T\",\"iban\":\"DE02120300000000202051\"}}";
    succeeded(server.put(shop.path("/payment-ways"), ways));
    order = shop.order("Stalls-A-1");
    String opening = JsonObject.of("name", "Till", "currency", "EUR", "change", 0).encode();
    till = "/v1/tills/" + succeeded(server.post("/v1/tills", opening)).json("till");
  }

  private Response atTill(String step, String way, @Nullable Long amount) {
    JsonObject body = JsonObject.of("event", shop.event(), "order", order.order(), "way", way);
    return server.post(till + step, (amount == null ? body : body.put("amount", amount)).encode());
  }

  private String reserve() {
    return json(shop.step(order, "payment", "{\"way\":\"transfer\"}")).getString("payment");
  }

  private Response transfer(String payment, long amount, boolean part) {
    JsonObject body = JsonObject.of("payment", payment, "amount", amount, "part", part);
    return shop.step(order, "payments", body.encode());
  }

  private static JsonObject json(Response response) {
    return new JsonObject(succeeded(response).body());
  }

  private JsonObject sheet() {
    return json(server.get(shop.path("/settlement"))).getJsonArray("sheets").getJsonObject(0);
  }

  private List<String> settledMoney() {
    return sheet().getJsonArray("money").stream()
        .map(JsonObject.class::cast)
        .map(row ->
            row.getString("way") + " " + row.getLong("taken") + " " + row.getLong("returned"))
        .toList();
  }

  private long revenue() {
    return json(server.get(shop.path("/figures"))).getJsonObject("money").getLong("revenue");
  }

  private JsonObject tillSums() {
    return json(server.post(till + "/closing", "{\"counted\":0}")).getJsonObject("sums");
  }

  @Test
  void shouldCountEachPartOfASaleUnderItsOwnMethod() {
    JsonObject half = json(atTill("/payments", "cash", 2000L));
    assertThat(half.getString("state")).isEqualTo("confirmed");
    assertThat(half.getJsonObject("awaited").getLong("amount")).isEqualTo(PRICE - 2000);

    assertThat(atTill("/payments", "terminal", null).json("state")).isEqualTo("captured");
    assertThat(settledMoney()).containsExactly("cash 2000 0", "terminal 4750 0");
    assertThat(tillSums().getMap())
        .containsEntry("orders", 1)
        .containsEntry("cash", 2000)
        .containsEntry("terminal", 4750);
  }

  @Test
  void shouldRejectMoreThanIsLeftToPay() {
    succeeded(atTill("/payments", "cash", 2000L));

    assertThat(atTill("/payments", "cash", PRICE).code()).isEqualTo("VALUE_INVALID");
  }

  @Test
  void shouldAskForTheRestOfATransferThatArrivedInPart() {
    succeeded(transfer(reserve(), 1000, true));

    assertThat(server.get(shop.path(order, "/payment")).number("amount")).isEqualTo(PRICE - 1000);
    assertThat(sheet().getLong("deposits")).isEqualTo(1000);
    assertThat(revenue()).isEqualTo(1000);
  }

  @Test
  void shouldCountSeveralTransfersUnderOneReferenceAsTransfers() {
    String payment = reserve();
    succeeded(transfer(payment, 1000, true));
    assertThat(transfer(payment, 1000, true).json("state")).isEqualTo("confirmed");

    assertThat(transfer(payment, PRICE - 2000, false).json("state")).isEqualTo("captured");
    assertThat(settledMoney()).containsExactly("transfer 6750 0");
  }

  @Test
  void shouldCountTheRestOnceIfItIsSentTwice() {
    String payment = reserve();
    succeeded(transfer(payment, 2000, true));

    succeeded(transfer(payment, PRICE - 2000, false));
    succeeded(transfer(payment, PRICE - 2000, true));
    succeeded(shop.step(order, "payments", JsonObject.of("payment", payment).encode()));

    assertThat(revenue()).isEqualTo(PRICE);
  }

  @Test
  void shouldTakeNoMoneyForASaleThatWasRefunded() {
    succeeded(atTill("/payments", "cash", null));
    assertThat(atTill("/payments", "cash", 2000L).code()).isEqualTo("ORDER_STEP_NOT_POSSIBLE");
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(atTill("/refunds", "cash", null));

    assertThat(atTill("/payments", "cash", null).code()).isEqualTo("ORDER_STEP_NOT_POSSIBLE");
  }

  @Test
  void shouldRejectTooSmallAPaymentThatIsNotCalledAPart() {
    assertThat(transfer(reserve(), 1000, false).code()).isEqualTo("PAYMENT_DIFFERS");
  }

  @Test
  void shouldRejectAPartWhileTheWholePriceIsAuthorised() {
    succeeded(shop.step(order, "confirmation", "{\"payment\":\"auth\"}"));

    assertThat(transfer("part", 1000, true).code()).isEqualTo("ORDER_STEP_NOT_POSSIBLE");
  }

  @Test
  void shouldListTheDepositOfACancelledReservationAsDue() {
    succeeded(atTill("/payments", "cash", 2000L));
    succeeded(shop.step(order, "cancellation", "{}"));
    assertThat(sheet().getLong("toReturn")).isEqualTo(2000);

    assertThat(atTill("/refunds", "cash", null).json("state")).isEqualTo("refunded");
    assertThat(settledMoney()).containsExactly("cash 2000 2000");
    assertThat(revenue()).isZero();
  }

  @Test
  void shouldOweTheRestTooIfItArrivesAfterTheReservationHasEnded() {
    succeeded(atTill("/payments", "cash", 2000L));
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(atTill("/refunds", "cash", null));

    succeeded(shop.step(order, "payments", "{\"payment\":\"late\"}"));
    Response repeated = succeeded(shop.step(order, "payments", "{\"payment\":\"late\"}"));

    assertThat(repeated.json("state")).isEqualTo("refund-due");
    assertThat(repeated.number("refundDue")).isEqualTo(PRICE - 2000);
  }

  @Test
  void shouldLetTheBuyerPayAReservationByCard() {
    reserve();

    assertThat(succeeded(shop.pay(order, TestCard.SUCCEEDS)).json("state")).isEqualTo("captured");
    assertThat(settledMoney()).containsExactly("card 6750 0");
  }

  @Test
  void shouldChargeNoOtherAmountThanTheBuyerWasShown() {
    reserve();
    JsonObject card = JsonObject.of("number", TestCard.SUCCEEDS.number());

    Response paid =
        shop.step(order, "payment", JsonObject.of("card", card, "amount", 100).encode());

    assertThat(paid.code()).isEqualTo("ORDER_CORRECTED");
    assertThat(revenue()).isZero();
  }

  @Test
  void shouldNotLetTheBuyerCancelAfterADeposit() {
    succeeded(transfer(reserve(), 1000, true));

    assertThat(shop.buyerStep(order, "withdrawal").code()).isEqualTo("ORDER_STEP_NOT_POSSIBLE");
  }

  @Test
  void shouldNameNoSingleMethodForAnOrderThatHadSeveral() {
    succeeded(atTill("/payments", "cash", 2000L));
    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    assertThat(sheet().getJsonArray("rows").getJsonObject(0).getString("paidBy"))
        .isEqualTo("mixed");
    assertThat(server.get(shop.path(order, "/receipt")).json()).doesNotContainKey("paidBy");
    assertThat(json(server.get(shop.path(order, "/refund"))).getJsonArray("payments"))
        .containsExactly(
            JsonObject.of("left", 2000, "automatic", false),
            JsonObject.of("left", 4750, "automatic", true));
  }

  @Test
  void shouldKeepAReservationWhoseCardIsDeclined() {
    reserve();

    assertThat(shop.pay(order, TestCard.DECLINED).code()).isEqualTo("CARD_DECLINED");
    assertThat(shop.state(order)).isEqualTo("confirmed");
  }

  @Test
  void shouldSayThatACardWasNotTriedAfterTwentyDeclines() {
    reserve();
    for (int attempt = 0; attempt < 20; attempt++) {
      assertThat(shop.pay(order, TestCard.DECLINED).code()).isEqualTo("CARD_DECLINED");
    }

    assertThat(shop.pay(order, TestCard.SUCCEEDS).code()).isEqualTo("TOO_MANY_DECLINES");
  }

  @Test
  void shouldListADuplicateBeforeThePaymentsThatARefundUsesUp() {
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    succeeded(shop.step(order, "payments", "{\"payment\":\"twice\"}"));

    assertThat(json(server.get(shop.path(order, "/refund"))).getJsonArray("payments"))
        .containsExactly(
            JsonObject.of("left", 6750, "automatic", false),
            JsonObject.of("left", 6750, "automatic", true));
  }

  @Test
  void shouldRefundAReservationToTheCardThatPaidIt() {
    reserve();
    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    assertThat(shop.step(order, "cancellation-with-refund", "{}").json("state"))
        .isEqualTo("refunded");
  }

  @Test
  void shouldChargeAndRefundACardOnlyWithWhatADepositLeft() {
    succeeded(atTill("/payments", "cash", 2000L));
    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    Response cancelled = succeeded(shop.step(order, "cancellation-with-refund", "{}"));

    assertThat(cancelled.number("refundDue")).isEqualTo(2000);
    assertThat(settledMoney()).containsExactly("cash 2000 0", "card 4750 4750");
  }

  @Test
  void shouldNotTellASecondClerkToPayOutTheSameRefund() {
    succeeded(atTill("/payments", "cash", null));
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(atTill("/refunds", "cash", null));

    assertThat(atTill("/refunds", "cash", null).code()).isEqualTo("REFUND_NOT_DUE");
  }

  @Test
  void shouldNotTellASecondClerkToKeepThePriceOfTheSameReservation() {
    reserve();
    succeeded(atTill("/payments", "cash", null));

    assertThat(atTill("/payments", "cash", null).code()).isEqualTo("ORDER_STEP_NOT_POSSIBLE");
  }
}
