package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The cluster page with two cells. */
@Timeout(120)
class CellsPageTest {
  @Started private static Browser browser;
  @AutoClose private static TwoCells cells;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    cells = new TwoCells(folder, 1, null);
    TwoCells.open(cells.us, "west", "america");
  }

  @Test
  void shouldShowTheRegionNodesAndLeadersOfAnotherCell() {
    try (BoxOfficeClerk operator = open()) {
      assertThat(operator.find("#cell-us .region").innerText())
          .contains("america", "us1", "Leads main");
      operator.checkLayout("office-cells");
      operator.assertContent();
    }
  }

  @Test
  void shouldShowNoLeadersOfACellWhileItIsUnreachable() {
    try (BoxOfficeClerk operator = open()) {
      cells.cut();
      try {
        operator.awaitText("None of its nodes responds");

        assertThat(operator.find("#cell-us").innerText())
            .contains("Unreachable", "america")
            .doesNotContain("Leads");
        assertThat(operator.find("#cell-default").innerText()).contains("Leads main");
        operator.checkLayout("office-cells-cut");
      } finally {
        cells.heal();
      }
      operator.find("#cell-us .region").waitFor();
    }
  }

  @Test
  void shouldListTheReachableEventsAndNameTheMissingCell() {
    try (BoxOfficeClerk clerk = clerkAt(cells.us, Look.PHONE).logIn()) {
      clerk.find("a[href*=early]").waitFor();
      cells.cut();

      clerk.awaitText("This list is incomplete. The servers of “default”");
      assertThat(clerk.find("tbody").innerHTML()).contains("west").doesNotContain("early");
      clerk.checkLayout("office-events-cut");
    } finally {
      cells.heal();
    }
  }

  @Test
  void shouldSellAtAnOpenTillAfterAReloadDuringACut() {
    try (BoxOfficeClerk clerk = clerkAt(cells.us, Look.LIGHT).logIn()) {
      clerk.go("event/west/till");
      clerk.click("#open-till");
      clerk.find("#best").waitFor();
      cells.cut();

      clerk.page().reload();
      clerk.click("#best");
      clerk.click("#to-pay");
      clerk.click("#cash");

      assertThat(
              cells
                  .us
                  .get("/v1/events/west/orders/" + clerk.find("#sold code").textContent())
                  .json("state"))
          .isEqualTo("captured");
      clerk.checkLayout("till-cut");
    } finally {
      cells.heal();
    }
  }

  @Test
  void shouldFindAnOrderOfItsEventByReferenceDuringACut() {
    String order = TwoCells.open(cells.us, "found", "america").buy("Stalls-A-1").order();
    try (BoxOfficeClerk clerk = clerkAt(cells.us, Look.PHONE).logIn()) {
      clerk.go("event/found/till");
      clerk.click("#open-till");
      clerk.fill("#reference", order);
      cells.cut();

      clerk.click("#find");

      assertThat(clerk.find("#found h2").innerText()).contains(order);
    } finally {
      cells.heal();
    }
  }

  private static BoxOfficeClerk clerkAt(TestServer node, Look look) {
    return new BoxOfficeClerk(browser, look, "http://127.0.0.1:" + node.port(), node.secretKey());
  }

  private static BoxOfficeClerk open() {
    BoxOfficeClerk operator = clerkAt(cells.eu, Look.LIGHT);
    operator.logIn("/admin/cluster").find("#cell-us .region").waitFor();
    return operator;
  }
}
