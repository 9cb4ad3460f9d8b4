package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clerk sells at a till, returns money and counts the drawer, in a real browser. */
@Tag("slow")
class TillTest {
  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static RunningServer server;
  private static int shows;

  private SmallShow show;
  @AutoClose private BoxOfficeClerk clerk;

  @BeforeAll
  static void start() throws IOException {
    server = new RunningServer(folder.resolve("house"), Mode.LIVE);
  }

  @BeforeEach
  void open() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
    show.setPrices(4500);
    clerk = new BoxOfficeClerk(browser, shows % 2 == 0 ? Look.PHONE : Look.LIGHT, server);
    clerk.logIn().go("event/" + show.key() + "/till");
    clerk.fill("#till-name", "Foyer " + show.key());
    clerk.fill("#float", "200");
    clerk.checkLayout("till-opening");
    clerk.click("#open-till");
    clerk.find("#best").waitFor();
  }

  /** Sells the two best places for 90 euros in cash: the counter takes no booking fees. */
  private String sellTwo() {
    clerk.click("#best");
    clerk.click("#to-pay");
    clerk.fill("#received", "100");
    clerk.find("#change").waitFor();
    assertThat(clerk.find("#change").textContent()).isEqualTo("€10.00");
    clerk.checkLayout("till-paying");
    clerk.click("#cash");
    clerk.find("#given").waitFor();
    return clerk.find("#sold code").textContent();
  }

  @Test
  void shouldSellForCashAndCountIt() {
    String order = sellTwo();
    clerk.checkLayout("till-sold");

    assertThat(server.get(show.path("/orders/" + order))).contains("\"captured\"", "\"cash/");
    clerk.click("#count-till");
    clerk.fill("#counted", "289.50");
    clerk.checkLayout("till-counting");
    clerk.click("#close-till");
    clerk.awaitText("Till closed with a difference of -€0.50");
    JsonObject till =
        new JsonObject(server.get("/v1/tills")).getJsonArray("items").getJsonObject(0);
    assertThat(till.getLong("expected")).isEqualTo(29_000);
    clerk.assertContent();
  }

  @Test
  void shouldAddASaleToTheSumsThatAreShown() {
    clerk.click("#count-till");
    clerk.find("#sums").waitFor();

    sellTwo();

    clerk.find("#sums").getByText("€290.00").waitFor();
    clerk.assertContent();
  }

  @Test
  void shouldAddAColleaguesSaleToTheSumsThatAreShown() {
    clerk.click("#count-till");
    clerk.fill("#counted", "12");
    String till = (String) clerk.page().evaluate("() => localStorage.getItem('seatkeeper:till')");
    String order = show.order("S-A-1").getString("order");

    server.post(
        "/v1/tills/" + till + "/payments",
        "{'event':'%s','order':'%s','way':'cash'}".formatted(show.key(), order));

    clerk.find("#sums").getByText("€246.50").waitFor();
    assertThat(clerk.find("#counted").inputValue()).isEqualTo("12");
  }

  @Test
  void shouldApplyFeesAndCodesWhenTheClerkChooses() {
    server.put(show.path("/codes/FRIEND"), "{'percent':10}");
    clerk.click("#best");
    clerk.find("#with-fees").check();
    clerk.awaitText("To pay: €93.00");
    clerk.fill("#code", "friend");
    clerk.click("#use-code");
    clerk.click("text=To pay: €84.00");

    assertThat(clerk.find("#total").textContent()).isEqualTo("€84.00");
  }

  @Test
  void shouldPrintTicketsOnARoll() throws IOException {
    sellTwo();
    clerk.find("#paper").selectOption("roll");

    String link = clerk.find("#sold a.print[href*=roll]").getAttribute("href");
    ParsedPdf pdf = ParsedPdf.of(clerk.page().request().get(server.url(link)).body());
    assertThat(pdf.pages()).hasSize(2);
    BufferedImage ticket = pdf.pages().getFirst();
    assertThat(ticket.getWidth()).as("80 mm at 96 dots an inch").isLessThanOrEqualTo(303);
    assertThat(ParsedPdf.codes(ticket)).hasSize(1);
  }

  @Test
  void shouldReturnTheMoneyInCash() {
    String order = sellTwo();
    clerk.fill("#reference", order);
    clerk.click("#find");
    clerk.click("#cancel-to-return");
    clerk.find("#to-return").waitFor();
    clerk.checkLayout("till-refund");
    clerk.click("#found #cash");
    clerk.awaitText(order + " has been refunded.");

    assertThat(server.get(show.path("/orders/" + order))).contains("\"refunded\"");
    JsonObject till =
        new JsonObject(server.get("/v1/tills")).getJsonArray("items").getJsonObject(0);
    assertThat(till.getLong("expected")).isEqualTo(20_000);
  }

  @Test
  void shouldTakeTheMoneyForAnOrderFromThePage() {
    server.put(show.path("/payment-ways"), "{'counter':{'days':3}}");
    String order = show.order("S-C-1").getString("order");
    server.post(show.path("/orders/" + order + "/payment"), "{'way':'counter'}");
    clerk.fill("#reference", order);
    clerk.click("#find");
    clerk.find("#found #terminal").waitFor();
    clerk.checkLayout("till-order");
    clerk.click("#found #terminal");
    clerk.awaitText(order + " is marked as paid.");

    JsonObject till =
        new JsonObject(server.get("/v1/tills")).getJsonArray("items").getJsonObject(0);
    assertThat(till.getJsonObject("sums").getLong("terminal")).isEqualTo(4650);
  }
}
