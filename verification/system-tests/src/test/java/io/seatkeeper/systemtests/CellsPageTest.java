package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The cluster page with two cells. */
@Timeout(120)
class CellsPageTest {
  @Started private static Browser browser;
  private static TwoCells cells;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    cells = new TwoCells(folder, 1, null);
  }

  @AfterAll
  static void stop() {
    cells.close();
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

  private static BoxOfficeClerk open() {
    BoxOfficeClerk operator =
        new BoxOfficeClerk(
            browser, Look.LIGHT, "http://127.0.0.1:" + cells.eu.port(), cells.eu.secretKey());
    operator.logIn("/admin/cluster").find("#cell-us .region").waitFor();
    return operator;
  }
}
