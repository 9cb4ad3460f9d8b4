package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A venue moves over in the middle of its season, with the lists that it has. */
@Tag("slow")
class BroughtListsTest {
  private static final String HALL =
      "Section,Row,Seat,Category,Price\nStalls,A,1-8,Gold,CHF 45.5\nStalls,B,1-8,Rest,CHF 30\n";
  private static final String SVG =
      "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 400 200'><rect x='20' y='20'"
          + " width='360' height='160' fill='none' stroke='black'/><text x='170'"
          + " y='50'>Stage</text></svg>";

  @Started private static Browser browser;
  @Started private static RunningServer server;
  @AutoClose private BoxOfficeClerk clerk;

  @BeforeEach
  void arrive() {
    clerk = new BoxOfficeClerk(browser, Look.LIGHT, server);
  }

  private void enter(Look look, String event, String tab) throws IOException {
    server.putOnSale(
        event, "Hamlet", Files.readAllBytes(Repository.path("examples/playhouse.json")), "");
    clerk.close();
    clerk = new BoxOfficeClerk(browser, look, server).logIn().go("event/" + event + "/" + tab);
  }

  private void choose(String list) {
    clerk
        .find("#list")
        .first()
        .setInputFiles(new FilePayload("list.csv", "text/csv", list.getBytes(UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldBookAListOnceItsFaultIsCorrected(boolean onAPhone) throws IOException {
    String event = "guests-" + onAPhone;
    String season =
        """
        Event,Name,Section,Row,Seat,Barcode
        Faust,One,Stalls,A,1,70001
        Hamlet,A guest,Stalls,A,%s,80001
        """;
    enter(onAPhone ? Look.PHONE : Look.LIGHT, event, "orders");
    clerk.click("#guests");

    choose(season.replace("%s", "999"));
    clerk.find("#show").selectOption("Hamlet");
    clerk.awaitText("This matches no seat in the venue");
    clerk.checkLayout("a guest list with a fault");
    choose(season.replace("%s", "1-2"));
    clerk.find("#show").selectOption("Hamlet");
    clerk.awaitText("1 new order, 2 tickets.");
    clerk.checkLayout("a guest list that is checked");
    assertThat(server.get("/v1/events/" + event + "/orders")).doesNotContain("A-1");
    clerk.click("#book");

    clerk.awaitText("1 order was booked.");
    clerk.awaitText("A guest");
    assertThat(clerk.find("td.state").textContent()).contains("Booked");
    clerk.checkLayout("a guest list that is booked");
    clerk.assertContent(422);
  }

  @Test
  void shouldTakeTheCodesOfMembersAndLaterOthers() throws IOException {
    server.putOnSale(
        "members", "Hamlet", Files.readAllBytes(Repository.path("examples/playhouse.json")), "");
    server.put(
        "/v1/events/members/prices",
        "{\"currency\":\"EUR\",\"feePerTicket\":0,\"feePerOrder\":0,\"ticketTypes\":[{\"key\":\"adult\",\"name\":\"Adult\"}],\"prices\":[{\"category\":\"stalls\",\"ticketType\":\"adult\",\"amount\":4000}]}");
    clerk.logIn().go("event/members/codes");

    clerk.click("#own");
    clerk.fill("#name", "Members");
    choose("Member no.,Name,Town\nM-1001,A member,Here\nM-1002,,\n");
    clerk.awaitText("These columns were not read: Town.");
    clerk.click("#confirm-columns");
    clerk.find("#off").selectOption("percent");
    clerk.fill("#percent", "10");
    clerk.checkLayout("codes from a spreadsheet");
    clerk.click("#make");
    clerk.awaitText("The list now has 2 codes.");
    clerk.click("text=New file");
    choose("Code\nM-1003\n");
    clerk.click("#replace");

    clerk.awaitText("The list now has 1 code.");
    clerk.checkLayout("a list of members");
    assertThat(server.post("/v1/events/members/prices", "{\"code\":\"m1003\"}"))
        .contains("\"amount\":3600");
    clerk.assertContent(422);
  }

  @Test
  void shouldAskAboutColumnsAndApplyOnlyTheDifferenceOfALaterList() throws IOException {
    enter(Look.PHONE, "mapped", "orders");
    clerk.click("#guests");
    choose(
        """
        Name,Section,Row,Seat,Remark,Barcode
        One,Stalls,A,1,,OLD-1
        Two,Stalls,A,2,refunded,OLD-2
        Three,Stalls,A,3,,OLD-3
        """);
    clerk.awaitText("The highlighted columns may change what is imported.");
    clerk.checkLayout("a question about a column");
    clerk.click("#confirm-columns");
    clerk.awaitText("Check-in will also accept 2 old barcodes.");
    clerk.click("#left-out summary");
    clerk.awaitText("Row 3, Two: Remark: refunded");
    clerk.checkLayout("a list with a row left out");
    clerk.click("#book");
    clerk.awaitText("2 orders were booked.");

    choose("Name,Section,Row,Seat,Status\nOne,Stalls,A,1,paid\nThree,Stalls,A,3,refunded\n");
    clerk.awaitText("1 order differs from the list");
    clerk.click("#update");
    clerk.awaitText("1 order will be changed or cancelled.");
    clerk.checkLayout("the difference of a later list");
    clerk.click("#book");

    clerk.awaitText("1 order was changed or cancelled.");
    clerk.assertContent(422);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAskOnOneScreenAndRememberTheAnswers(boolean onAPhone) throws IOException {
    String headings =
        "Name,Section,Row,Seat,Ordered,Stan " + (onAPhone ? "biletu" : "wpłaty") + "\n";
    enter(onAPhone ? Look.PHONE : Look.LIGHT, "polish-" + onAPhone, "orders");
    clerk.click("#guests");
    choose(
        headings
            + """
            One,Stalls,A,1,2026-11-01,opłacony
            Two,Stalls,A,2,2026-11-02,zwrócony
            Three,Stalls,A,3,2026-11-02,opłacony
            Four,Stalls,A,4,2026-11-05,zaproszenie
            """);
    clerk.awaitText("4 tickets would be booked.");

    clerk.find("#meaning-6").selectOption("status");
    clerk.awaitText("2 rows would be left out.");
    clerk.page().getByLabel("zaproszenie").check();
    clerk.awaitText("1 row would be left out.");
    clerk.awaitText("3 tickets would be booked.");
    clerk.checkLayout("questions about a guest list");
    assertThat(clerk.find("#book").count()).isZero();
    clerk.click("#confirm-columns");
    clerk.click("#book");
    clerk.awaitText("3 orders were booked.");

    choose(
        headings + "Five,Stalls,A,5,2026-12-01,zwrócony\nSix,Stalls,A,6,2026-12-02,zaproszenie\n");
    clerk.awaitText("Your answers for the last file with these columns were used.");
    clerk.awaitText("1 new order, 1 ticket.");
    clerk.checkLayout("a guest list with remembered answers");
    clerk.assertContent(422);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldBookThePlacesThatItProposesForUnknownHeadings(boolean onAPhone) throws IOException {
    enter(onAPhone ? Look.PHONE : Look.LIGHT, "places-" + onAPhone, "orders");
    clerk.click("#guests");
    choose(
        (onAPhone ? "Nro" : "Järj.")
            + """
            ,Name,Katsomo,Rivi,Paikka,Status
            1,One,Stalls,A,7,refunded
            2,Two,Stalls,A,7,paid
            3,Three,Stalls,A,8,paid
            """);
    clerk.awaitText("2 tickets would be booked.");
    clerk.find("#meaning-5").scrollIntoViewIfNeeded();
    clerk.checkLayout("a question about places on a " + (onAPhone ? "phone" : "desktop"));
    assertThat(clerk.find("#meaning-5").inputValue()).isEqualTo("seat");

    clerk.click("#confirm-columns");
    clerk.click("#book");

    clerk.awaitText("2 orders were booked.");
    assertThat(server.get("/v1/events/places-" + onAPhone + "/attendees.csv"))
        .contains("Stalls-A-7", "Stalls-A-8");
    clerk.assertContent(422);
  }

  @Test
  void shouldLetUnpaidRowsBeTickedOneByOne() throws IOException {
    enter(Look.DARK, "unpaid", "orders");
    clerk.click("#guests");
    choose(
        """
        Name,Seat,Payment status
        One,Stalls-A-1,paid
        Two,Stalls-A-2,pending
        Three,Stalls-A-3,invoiced
        """);
    clerk.awaitText("1 ticket would be booked.");

    clerk.page().getByLabel("invoiced").check();

    clerk.awaitText("2 tickets would be booked.");
    clerk.checkLayout("a question about unpaid rows");
    clerk.click("#confirm-columns");
    clerk.awaitText("2 new orders, 2 tickets.");
    clerk.assertContent(422);
  }

  @Test
  void shouldLetTheColumnsOfACleanSeatListBeCorrected() {
    clerk.logIn().go("new");
    clerk.upload("remarks.csv", "Row,Seat,Remark\nA,1-3,Front\nB,1-3,Back\n".getBytes(UTF_8));
    clerk.awaitText("Column 3 (Remark) was not read.");
    assertThat(server.get("/v1/charts")).doesNotContain("remarks");

    clerk.find("#column-3").selectOption("section");
    clerk.awaitText("2 sections, 2 rows");
    clerk.checkLayout("the columns of a seat list");
    clerk.click("#use-list");
    clerk.find("#name").waitFor();

    assertThat(server.get("/v1/charts/remarks/drawing")).contains("\"section\":\"Back\"");
  }

  @Test
  void shouldOfferThePricesOfASeatList() {
    clerk.logIn().go("new");

    clerk.upload("priced.csv", HALL.getBytes(UTF_8));
    clerk.click("#use-list");

    assertThat(clerk.find("[data-category=Gold]").inputValue()).isEqualTo("45.50");
    assertThat(clerk.find("#currency").inputValue()).isEqualTo("CHF");
  }

  @Test
  void shouldOpenTheChartEditorWithAPlanInCells() {
    clerk.logIn().go("new");

    clerk.upload("cells.csv", ",,STAGE\nA,1,2,,3,4\nB,1,2,3,4,5\n".getBytes(UTF_8));
    clerk.awaitText("The sheet was read as a plan");
    clerk.checkLayout("a plan in cells");
    clerk.click("#use-list");
    clerk.click(".acts a[href='#/house/cells']");

    clerk.find("drawing-table #sell").waitFor();
    assertThat(
            clerk
                .find("drawing-table")
                .evaluate(
                    "table => table.state.things.flatMap((thing) => thing.rows ?? []).flatMap((row)"
                        + " => row.seats).length"))
        .isEqualTo(9);
    clerk.checkLayout("a plan in cells on the drawing table");
  }

  @Test
  void shouldLayAnSvgBelowTheFloor() {
    clerk.logIn().go("new");

    clerk.upload("old hall.svg", SVG.getBytes(UTF_8));

    clerk.find("#opacity").waitFor();
    assertThat(
            clerk
                .find("drawing-table")
                .evaluate(
                    "({ trace: { frame } }) => frame.width > 100 && frame.width === 2 *"
                        + " frame.height"))
        .isEqualTo(true);
    clerk.checkLayout("an SVG to trace");
    clerk.assertContent(404);
  }
}
