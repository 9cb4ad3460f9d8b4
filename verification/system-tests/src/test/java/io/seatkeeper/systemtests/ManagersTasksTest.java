package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a theatre's manager has to do, from the first page on and only by the words on the screen.
 */
@Tag("slow")
class ManagersTasksTest {
  @Started private static Browser browser;

  @Started private RunningServer server;
  private SmallSeason season;
  @AutoClose private BoxOfficeClerk clerk;

  @BeforeEach
  void open() {
    season = SmallSeason.in(server);
    clerk = new BoxOfficeClerk(browser, Look.LIGHT, server).logIn();
  }

  private void follow(String words) {
    clerk.page().getByRole(AriaRole.LINK, named(words)).first().click();
  }

  private void press(String words) {
    clerk.page().getByRole(AriaRole.BUTTON, named(words)).first().click();
  }

  private Locator field(String words) {
    return clerk.page().getByLabel(words).first();
  }

  private static Page.GetByRoleOptions named(String words) {
    return new Page.GetByRoleOptions().setName(words);
  }

  @Test
  void shouldFindMuellerForFridayAndMoveHerTwoSeats() {
    clerk
        .page()
        .getByRole(AriaRole.SEARCHBOX, named("Search orders, people and events"))
        .fill("mueller");
    clerk.find("#results").getByText("Jonas Müller").waitFor();
    clerk.checkLayout("task-find");
    clerk.find("#results tr:has-text('Fri,') a").click();
    press("Exchange or refund");
    field("Move to other seats").check();
    clerk.awaitMap().find("office-correction .house").scrollIntoViewIfNeeded();
    clerk.clickSeat("S-C-3");
    clerk.clickSeat("S-C-4");
    clerk.awaitText("row C, seats 3 and 4");
    clerk.checkLayout("task-move");
    press("Confirm changes");

    clerk.awaitText(season.muellers() + " has been updated.");
    assertThat(Stream.of("S-A-1", "S-A-2", "S-C-3", "S-C-4").map(season.friday()::status))
        .containsExactly("free", "free", "booked", "booked");
    clerk.assertContent();
  }

  @Test
  void shouldCancelSaturdaysShow() {
    press("2 dates");
    follow("The Tempest Sat");
    clerk.click("summary:text-is('Actions')");
    follow("Cancel event…");
    press("Cancel event…");
    clerk.awaitText("Cancel The Tempest · Sat,");
    press("Confirm cancellation");

    Until.holds("its seats are free", () -> season.saturday().status("S-B-1").equals("free"));
    assertThat(season.friday().status("S-A-1")).isEqualTo("booked");
    follow("Events");
    press("2 dates");
    clerk.find("tr:has-text('Sat,')").getByText("Cancelled").waitFor();
  }

  @Test
  void shouldRefundOneOfThreeTicketsInCash() {
    press("2 dates");
    follow("The Tempest Fri");
    follow("Door and counter");
    clerk.page().getByRole(AriaRole.LINK, named("Counter").setExact(true)).click();
    press("Open");
    field("Quantity").fill("3");
    press("Best available");
    press("To pay: €135.00");
    field("Buyer’s name").fill("Ole Berg");
    clerk.checkLayout("office-till");
    press("Cash");
    Until.holds(
        "his name is kept",
        () -> server.post("/v1/people/search", "{'text':'Berg'}").contains("Ole"));

    field("Find an order").fill("Berg");
    press("Find");
    press("Exchange or refund");
    clerk.find("[name=returned]").last().check();
    clerk.awaitText("A refund of €45.00 will be due.");
    clerk.checkLayout("task-give-back");
    press("Confirm changes");
    press("Cash refund");

    clerk.awaitText("has been refunded.");
    JsonObject till =
        new JsonObject(server.get("/v1/tills")).getJsonArray("items").getJsonObject(0);
    assertThat(till.getLong("expected")).isEqualTo(9000);
    clerk.assertContent();
  }

  @Test
  void shouldCopyTheShowToNextSeasonWithoutAnnouncingIt() {
    press("2 dates");
    follow("The Tempest Fri");
    clerk.click("summary:text-is('Actions')");
    follow("Add dates…");
    field("First day").fill(season.day().plusYears(1).toString());
    press("Add 1 date");

    clerk.find("office-dates tr:has-text('Draft') a").click();
    clerk.find(".head").getByText("Draft").waitFor();
    String year = String.valueOf(season.day().getYear() + 1);
    assertThat(clerk.find(".head h1").textContent()).contains("The Tempest", year, "19:30");
    assertThat(server.get("/v1/events/tempest." + season.day().plusYears(1) + "/sale"))
        .contains("\"state\":\"draft\"");
  }

  @Test
  void shouldHandTheAccountantTheMonth() throws IOException {
    follow("Finance");
    clerk.awaitText("Card online");
    assertThat(field("Month").inputValue()).matches("\\d{4}-\\d{2}");

    assertThat(clerk.downloadSheet("text=Export to Excel").toString())
        .contains("The Tempest", "Card online", "186");
    assertThat(ParsedPdf.of(clerk.page().pdf()).pages()).hasSize(1);
    clerk.assertContent();
  }
}
