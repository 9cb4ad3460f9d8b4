package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders and emails after external refunds and lost disputes. */
class MoneyBackTest {
  private static final long PRICE = 6750;
  private static final ScriptedBank BANK = new ScriptedBank();

  @TempDir private static Path directory;
  @AutoClose private static TestMailServer post;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;
  private OrderName name;
  private String address;

  @BeforeAll
  static void start() {
    post = TestMailServer.open();
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory).withMail(post.settings("https://t.example")),
            BANK.settings());
    server.awaitPersonalData();
  }

  @BeforeEach
  void buy() {
    shop = TestShop.open(server, "show" + ++events);
    order = shop.order("Stalls-A-1");
    name = new OrderName(shop.event(), order.order());
    address = shop.event() + "@example.org";
    succeeded(server.put(shop.path(order, "/buyer"), JsonObject.of("mail", address).encode()));
    JsonObject card = JsonObject.of("number", ScriptedBank.QUICK);
    succeeded(shop.step(order, "payment", JsonObject.of("card", card).encode()));
    awaitMail(address, 1);
  }

  private String awaitMail(String to, int number) {
    server.advanceUntil(
        to + " gets email " + number,
        Duration.ofMillis(250),
        () -> post.emailsTo(to).size() >= number);
    return post.emailsTo(to).get(number - 1).text("text/plain").replaceAll("\\s+", " ");
  }

  private void refundInDashboard(long amount) throws InterruptedException {
    BANK.refundInDashboard(name, amount);
    BANK.reportRefunds(name);
  }

  private void decideDispute(Dispute.State state) throws InterruptedException {
    BANK.dispute(name, "du_" + shop.event(), state, PRICE);
  }

  @Test
  void shouldTellTheBuyerOfAFullRefundThatTheTicketsAreVoid() throws InterruptedException {
    refundInDashboard(PRICE);

    assertThat(awaitMail(address, 2)).contains("no longer valid", "67.50");
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldTellTheBuyerOfAPartialRefundThatTheTicketsAreValid() throws InterruptedException {
    refundInDashboard(1000);

    assertThat(awaitMail(address, 2)).contains("still valid", "10.00");
  }

  @Test
  void shouldGiveALostDisputeAsTheReasonAndPromiseNoRefund() throws InterruptedException {
    decideDispute(Dispute.State.LOST);

    assertThat(awaitMail(address, 2))
        .contains("was disputed", "no longer valid")
        .doesNotContain("67.50");
  }

  @Test
  void shouldSettleMoneyThatWentBackTwiceOnTheDayOfTheChargeback() throws InterruptedException {
    refundInDashboard(PRICE);
    awaitMail(address, 2);
    LocalDate refunded = today();
    server.advance(Duration.ofDays(3));

    decideDispute(Dispute.State.LOST);

    assertThat(sheetOf(today()).getLong("returnedTwice")).isEqualTo(PRICE);
    assertThat(sheetOf(today()).getLong("otherDates")).isZero();
    assertThat(sheetOf(refunded).getLong("returnedTwice")).isNull();
  }

  @Test
  void shouldPromiseNoRefundThatIsReportedAfterAChargeback() throws InterruptedException {
    decideDispute(Dispute.State.LOST);
    awaitMail(address, 2);
    refundInDashboard(PRICE);
    server.advance(Duration.ofMinutes(1));

    decideDispute(Dispute.State.WON);

    assertThat(awaitMail(address, 3))
        .contains("has already been refunded")
        .doesNotContain("We’ll refund");
  }

  private static LocalDate today() {
    return LocalDate.ofInstant(server.time().instant(), ZoneOffset.UTC);
  }

  private static JsonObject sheetOf(LocalDate day) {
    String path = "/v1/settlement?timeZone=UTC&from=" + day + "&until=" + day;
    return new JsonObject(succeeded(server.get(path)).body())
        .getJsonArray("sheets")
        .getJsonObject(0);
  }

  @Test
  void shouldTellWhoeverWasGivenATicketThatItIsVoid() throws InterruptedException {
    TestResale resale = new TestResale(shop);
    String friend = "friend-of-" + address;
    resale.set("{\"transfers\":true}");
    succeeded(resale.transfer(order, friend));
    succeeded(resale.accept(resale.transferIn(awaitMail(friend, 1))));
    awaitMail(friend, 2);

    decideDispute(Dispute.State.LOST);

    assertThat(awaitMail(friend, 3)).contains("cancelled");
  }

  @Test
  void shouldRefundALateWinThroughTheProvider() throws InterruptedException {
    decideDispute(Dispute.State.LOST);

    decideDispute(Dispute.State.WON);

    Response status = succeeded(server.get(shop.path(order, "/refund")));
    assertThat(status.json()).containsEntry("refundDue", PRICE).containsEntry("automatic", true);
    assertThat(shop.getAsShop(order).json()).doesNotContainKey("failedRefunds");
  }

  @Test
  void shouldKeepTheTicketsWhenALossThatAnEarlierReleaseStoredIsReportedAgain()
      throws InterruptedException {
    String stored =
        JsonObject.of("event", shop.event(), "order", order.order(), "state", "lost")
            .put("payment", shop.getAsShop(order).json("payment"))
            .put("reason", "fraudulent")
            .put("amount", PRICE)
            .put("currency", "EUR")
            .put("openedAt", "1970-01-01T00:00:00Z")
            .encode();
    String workspace = server.shard().read(view -> view.workspaces().getFirst().workspace());
    Bytes bytes = Bytes.copyOf(stored.getBytes(StandardCharsets.UTF_8));
    server
        .shard()
        .submit(
            Request.unkeyed(new StoreDocument(workspace, "dispute/du_" + shop.event(), 0, bytes)))
        .join();

    decideDispute(Dispute.State.LOST);

    assertThat(shop.getAsShop(order).json())
        .containsEntry("state", "captured")
        .containsEntry("refunded", PRICE);
  }

  @Test
  void shouldRecordAllOfAnUnreportedRefundInsteadOfMakingASmallerOne() {
    BANK.refundInDashboard(name, 3000);

    succeeded(shop.step(order, "corrections", "{\"allowance\":1000,\"refund\":true}"));

    assertThat(BANK.refundAmounts(name)).containsExactly(3000L);
    assertThat(shop.getAsShop(order).number("refunded")).isEqualTo(3000);
  }
}
