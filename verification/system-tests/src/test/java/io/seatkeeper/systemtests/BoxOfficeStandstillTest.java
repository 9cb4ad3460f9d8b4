package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seats are held and nobody buys: the box office says so. */
@Tag("slow")
class BoxOfficeStandstillTest {
  private static final String SAID =
      "Nothing has sold for 2 min, although 6,214 seats are available and people are trying to"
          + " buy.";

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static SmallShow show;

  @BeforeAll
  static void start() {
    show = new SmallShow(server, "show");
    show.putOnSale();
  }

  private static void awaitNothingSaid(BoxOfficeClerk clerk) {
    clerk
        .find("#standstill")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.HIDDEN));
  }

  @Test
  void shouldReportAStalledSaleUntilItSellsAgain() {
    Map<String, Look> looks =
        Map.of("", Look.DARK, "-light", Look.LIGHT, "-phone", Look.PHONE.with(2));
    for (Map.Entry<String, Look> look : looks.entrySet()) {
      try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, look.getValue(), server)) {
        StandingSale sale = new StandingSale().in(clerk.page());
        clerk.logIn().go("event/" + show.key() + "/monitor");
        clerk.awaitText(SAID);
        clerk.find("office-plot .uplot").first().waitFor();
        clerk.checkLayout("office-standstill" + look.getKey());

        sale.goOn();

        awaitNothingSaid(clerk);
        clerk.assertContent();
      }
    }
  }

  @Test
  void shouldNotReportAPausedSaleAsStalled() {
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.DARK, server)) {
      new StandingSale().in(clerk.page());
      clerk.logIn().go("event/" + show.key() + "/orders");
      clerk.awaitText(SAID);

      clerk.chooseAction("#pause");

      awaitNothingSaid(clerk);
      clerk.click("#undo");
      clerk.awaitText(SAID);
      clerk.assertContent();
    }
  }

  @Test
  void shouldAddUpTheLastMinute() {
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.DARK, server)) {
      new StandingSale().in(clerk.page());
      clerk.logIn().go("event/" + show.key() + "/monitor");

      Locator sums = clerk.find(".minute .tile b");
      sums.first().waitFor();

      assertThat(sums.nth(1).innerText()).as("sold").isEqualTo("0");
      assertThat(sums.nth(2).innerText()).as("ended unpaid").isEqualTo("2,100");
      clerk.assertContent();
    }
  }
}
