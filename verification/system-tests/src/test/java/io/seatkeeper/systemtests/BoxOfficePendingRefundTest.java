package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.routes.ScriptedBank;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders paid with iDEAL in the box office. Their refunds are pending at first. */
@Tag("slow")
class BoxOfficePendingRefundTest {
  private static final ScriptedBank BANK = new ScriptedBank();

  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() throws IOException {
    server = new RunningServer(folder.resolve("house"), Mode.TEST, BANK.settings());
  }

  private static String pay(String event, String token) {
    SmallShow show = new SmallShow(server, event);
    show.putOnSale();
    show.setPrices(6500);
    String order = show.order("S-A-1").getString("order");
    server.post(
        show.path("/orders/" + order + "/payment"), "{'card':{'number':'%s'}}".formatted(token));
    return order;
  }

  @Test
  void shouldNotOfferToRepayARefundThatIsUnderWay() {
    String order = pay("pending", ScriptedBank.QUICK);
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server).logIn()) {
      clerk.go("event/pending/orders/" + order).click("#change");
      clerk.fill("#allowance", "3.00");
      clerk.awaitText("Refund through iDEAL now");
      clerk.click("#correct");

      clerk.find(".told.good").getByText("Refund under way").waitFor();
      assertThat(clerk.find("#under-way").innerText()).contains("€3.00");
      assertThat(clerk.find("#refund, #refund-reference").count()).isZero();
      clerk.checkLayout("refund-under-way");
      clerk
          .go("refunds")
          .find("tr:has-text('" + order + "')")
          .getByText("Refund under way")
          .waitFor();
      clerk.go("event/pending/till/" + order).fill("#till-name", "Foyer");
      clerk.click("#open-till");
      clerk.find("#found #under-way").waitFor();
      assertThat(clerk.find("#found #cash").count()).isZero();
      clerk.assertContent(409);
    }
  }

  @Test
  void shouldListAPaymentWithoutAnOrderUntilItIsDismissed() {
    BANK.arrive(new OrderName("gone", "LOST-1"));
    Until.holds("it is listed", () -> server.get("/v1/unmatched-payments").contains("pi_LOST-1"));
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, server).logIn()) {
      clerk.go("refunds").find("#unmatched").getByText("pi_LOST-1").waitFor();
      clerk.checkLayout("unmatched-payments");

      clerk.click("#unmatched button");

      clerk.find(".told.good").getByText("no longer listed").waitFor();
      assertThat(clerk.find("#unmatched").count()).isZero();
    }
  }

  @Test
  void shouldShowALatePaymentAndItsRefundInTheTimeline() {
    OrderName order = new OrderName("late", pay("late", ScriptedBank.SLOW));
    String path = "/v1/events/late/orders/" + order.reference();
    server.post(path + "/cancellation", "{}");
    BANK.arrive(order);
    Until.holds(
        "it is being refunded", () -> !server.get(path + "/refund").contains("\"underWay\":0"));
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, server).logIn()) {
      clerk.go("event/late/orders/" + order.reference()).find("#under-way").waitFor();
      clerk.checkLayout("late-refund");

      BANK.endRefunds(order, MadeRefund.State.RETURNED);
      clerk.page().reload();

      clerk.find("#history").getByText("Refunded").waitFor();
      assertThat(clerk.find("#history b").allInnerTexts())
          .containsExactly(
              "Refunded",
              "Payment arrived too late",
              "Order cancelled",
              "Payment started with iDEAL",
              "Order created");
    }
  }
}
