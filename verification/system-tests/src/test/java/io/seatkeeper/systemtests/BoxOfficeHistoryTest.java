package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history says at which till something was done. */
@Tag("slow")
class BoxOfficeHistoryTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;

  @Test
  void shouldNameTheKeyInEveryHistory() {
    SmallShow show = new SmallShow(server, "evening");
    show.putOnSale();
    show.setPrices(6500);
    String order = show.buy("S-A-1");
    String wanted = "{'name':'till-2','role':'box-office'}";
    String till = new JsonObject(server.post("/v1/keys", wanted)).getString("key");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server.url(""), till)) {
      clerk.logIn().go("event/evening/orders/" + order);
      clerk.click("#order-menu");
      clerk.click("#cancel");
      clerk.click("#cancel-only");
      clerk.awaitText(order + " has been cancelled");

      clerk.find("office-order #history").getByText("till-2").first().waitFor();
      clerk.find("office-order-tickets").getByText("row A, seat 1").first().click();
      clerk.find("office-seat #history").getByText("till-2").first().waitFor();

      clerk.go("event/evening/seat");
      clerk.find("#history").getByText("Prices changed").waitFor();
      clerk.find("#history").getByText("till-2").first().waitFor();
      Accessibility.assertAccessible(clerk.page(), "the history of an event");
      Download sheet = clerk.page().waitForDownload(() -> clerk.click("#history-sheet"));
      assertThat(sheet.suggestedFilename()).isEqualTo("history-evening.xlsx");
      clerk.assertContent();
    }
  }
}
