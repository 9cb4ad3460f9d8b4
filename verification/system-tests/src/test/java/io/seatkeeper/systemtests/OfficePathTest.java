package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The way through the box office: what is missing, what is not saved, and where old links lead. */
@Tag("slow")
@Order(1)
class OfficePathTest {
  @Started private static Browser browser;

  @TempDir private Path folder;
  @Started private RunningServer server;
  private SmallSeason season;

  @BeforeEach
  void open() {
    season = SmallSeason.in(server);
  }

  private BoxOfficeClerk enter(Look look) {
    return new BoxOfficeClerk(browser, look, server).logIn();
  }

  @Test
  void shouldWarnBeforeAShowWithoutDateAndPriceGoesOnSale() {
    SmallShow draft = season.friday().later();
    try (BoxOfficeClerk clerk = enter(Look.PHONE).go("event/" + draft.key() + "/sale")) {
      clerk.click("#open");

      clerk.find("dialog[open]").getByText("The event has no date.").waitFor();
      clerk.find("dialog[open]").getByText("No prices are saved.").waitFor();
      clerk.checkLayout("path-warning");
      assertThat(server.get(draft.path("/sale"))).contains("\"draft\"");
      clerk.click("#sell-anyway");
      clerk.awaitText("anyone can buy now");
    }
  }

  @Test
  void shouldSaveTypedInputBeforeTheNextStep() {
    SmallShow draft = season.friday().later();
    try (BoxOfficeClerk clerk = enter(Look.LIGHT).go("event/" + draft.key())) {
      clerk.awaitText("The event has no date.");
      clerk.checkLayout("path-show");
      clerk.fill("#starts", season.day() + "T20:00");
      clerk.click("#onward");

      clerk.awaitText("Step 2 of 4");
      assertThat(server.get(draft.path("/show"))).contains("startsAt");
    }
  }

  @Test
  void shouldAskBeforeDiscardingUnsavedWork() {
    try (BoxOfficeClerk clerk = enter(Look.DARK).go("event/tempest/show")) {
      clerk.fill("#subtitle", "A romance");
      clerk.navigate("Orders");
      clerk.click("#stay");
      assertThat(clerk.find("#subtitle").inputValue()).isEqualTo("A romance");

      clerk.navigate("Orders");
      clerk.click("#leave-unsaved");
      clerk.awaitText("Eva Müller");
    }
  }

  @Test
  void shouldAllowSkippingTestModeForALiveSale() throws IOException {
    try (RunningServer empty = new RunningServer(folder.resolve("empty"), Mode.TEST);
        BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.PHONE, empty).logIn()) {
      clerk.fill("#house-name", "Harbour Theatre");
      clerk.click("#real");
      clerk.checkLayout("path-welcome");
      clerk.click("#begin");

      assertThat(clerk.find("#real-key").inputValue()).startsWith("sk_live_");
      clerk.click("#kept");
      clerk.navigate("Venue and seller");
      assertThat(clerk.find("#house-name").inputValue()).isEqualTo("Harbour Theatre");
      assertThat(clerk.find(".mode").count()).as("signs of a trial").isZero();
    }
  }

  @Test
  void shouldListOrdersByNameTheNewestFirst() {
    try (BoxOfficeClerk clerk = enter(Look.DARK).go("event/tempest/orders")) {
      clerk.awaitText("Eva Müller");

      assertThat(clerk.find(".orders tbody").innerText())
          .containsSubsequence("Eva Müller", "row A, seats 1 and 2", "Ada Example");
    }
  }

  /** The addresses are those of the release before, and the new ones. */
  @ParameterizedTest
  @CsvSource({"1366, 800, LIGHT", "1366, 800, DARK", "390, 844, LIGHT", "390, 844, DARK"})
  @Timeout(300)
  void shouldShowEveryPageWhole(int width, int height, ColorScheme scheme) {
    List<String> pages =
        List.of(
            "=The Tempest",
            "new=Describe your venue",
            "find=Jonas Müller",
            "books=Card online",
            "payments=No orders are awaiting",
            "refunds=No refunds due",
            "profile=Seller details",
            "connections=Outgoing server",
            "keys=Add a key",
            "texts=Search wording",
            "webhooks=New webhook",
            "real=End test mode",
            "appearance=Header image",
            "staff=Invite",
            "event/tempest/live=Get ready to sell",
            "event/tempest/monitor=Sold twice",
            "event/tempest/reports=Sales by day",
            "event/tempest/checkout=Terms",
            "event/tempest/resale=transfer",
            "event/tempest/audience=Subject",
            "event/tempest/orders=Eva Müller",
            "event/tempest/orders/" + season.muellers() + "=Print tickets",
            "event/tempest/till=Open a till",
            "event/tempest/door=Still to arrive",
            "event/tempest/show=Doors open",
            "event/tempest/map=Allocate",
            "event/tempest/prices=Payment methods",
            "event/tempest/sale=On-sale schedule",
            "event/tempest/codes=New promo code",
            "event/tempest/room=Buyers go straight",
            "event/tempest/rules=Tickets held at once",
            "event/tempest/dates=Add these dates",
            "event/tempest/books=Card online",
            "event/tempest/seat/S-A-1=View order",
            "event/tempest/end=Cancel this event");
    try (BoxOfficeClerk clerk = enter(new Look(width, height, 1, scheme, ReducedMotion.REDUCE))) {
      for (String page : pages) {
        String place = page.substring(0, page.indexOf('='));
        clerk
            .go(place)
            .find("main")
            .getByText(page.substring(place.length() + 1))
            .first()
            .waitFor();

        for (String jargon : List.of("S-A-", season.saturday().key())) {
          assertThat(clerk.page().getByText(jargon).allTextContents()).as(place).isEmpty();
        }
        clerk.checkLayout("%d-%s-%s".formatted(width, scheme, place.replace('/', '-')));
      }
      clerk.assertContent();
    }
  }
}
