package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Organisers who run a sale in their own language. */
@Tag("slow")
class BoxOfficeLanguageTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static SmallShow show;
  private static String paid;

  @BeforeAll
  static void start() {
    show = new SmallShow(server, "show");
    show.putOnSale();
    show.setPrices(6500);
    paid = show.buy("S-C-1");
  }

  private static BoxOfficeClerk reading(String language, Look look) {
    return BoxOfficeClerk.reading(language, browser, look, server);
  }

  private static Locator named(BoxOfficeClerk clerk, AriaRole role, String name) {
    return clerk
        .page()
        .getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true))
        .first();
  }

  @Test
  void shouldSellATicketByGermanWordsOnAPhone() {
    try (BoxOfficeClerk clerk = reading("de", Look.PHONE)) {
      clerk.page().navigate(server.url("/admin"));
      clerk.page().getByLabel("Geheimer Schlüssel").fill("sk_test_wrong");
      named(clerk, AriaRole.BUTTON, "Anmelden").click();
      clerk.awaitText("Diesen Schlüssel hat hier niemand.");
      clerk.page().getByLabel("Geheimer Schlüssel").fill(server.secretKey());
      named(clerk, AriaRole.BUTTON, "Anmelden").click();
      clerk.click("office-events td >> text=A small show");

      clerk.find("#revenue").waitFor();
      clerk.navigate("Tickets und Preise");
      clerk.fill("[aria-label='Stalls, Adult']", "72,50");
      named(clerk, AriaRole.BUTTON, "Speichern").click();
      clerk.awaitText("Gespeichert. Neue Bestellungen kosten so viel");
      clerk.navigate("Saalplan");
      clerk.awaitMap();
      named(clerk, AriaRole.BUTTON, "Verkaufen").click();
      clerk.page().getByLabel("Nach Namen hinzufügen").fill("S-A-1");
      named(clerk, AriaRole.BUTTON, "Hinzufügen").click();
      clerk.awaitText("1 Platz ausgewählt");
      clerk.awaitText("74,00 €");
      clerk.click("#sell");

      clerk.find("#sold").waitFor();
      assertThat(show.status("S-A-1")).isEqualTo("booked");
      clerk.assertContent(401);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"de", "fr", "es", "it"})
  void shouldFitOnAPhoneInEveryLanguage(String language) {
    try (BoxOfficeClerk clerk = reading(language, Look.PHONE)) {
      clerk.logIn();
      clerk.find("office-events td a").first().waitFor();
      clerk.checkLayout("office-" + language + "-events");
      for (String place : List.of("live", "map", "orders/" + paid, "prices")) {
        clerk.go("event/show/" + place);
        clerk.find("office-event .head h1").waitFor();
        if (place.equals("map")) {
          clerk.awaitMap();
          clerk.click("#tool-block");
        }
        clerk.checkLayout("office-" + language + "-" + place.replaceAll("/.*", ""));
      }
      clerk.assertContent();
    }
  }

  @Test
  void shouldStayWhereSomebodyChoosesAnotherLanguage() {
    try (BoxOfficeClerk clerk = reading("en", Look.DARK)) {
      clerk.logIn().go("event/show/orders");
      clerk.awaitText("Tickets and prices");
      clerk.find("language-choice select").selectOption("fr");

      clerk.awaitText("Billets et prix");

      assertThat(clerk.page().url()).isEqualTo(server.url("/admin#/event/show/orders"));
      clerk.page().reload();
      clerk.awaitText("Billets et prix");
      clerk.assertContent();
    }
  }

  /** In German a comma stands before the cents, and a point may stand behind thousands. */
  @ParameterizedTest
  @CsvSource({"'65,50',2,6550", "'65.5',2,6550", "'8,000',3,8000", "'8.000',3,NaN"})
  void shouldAcceptAmountsAsGermansTypeThem(String text, int digits, String minorUnits) {
    try (BoxOfficeClerk clerk = reading("de", Look.DARK)) {
      clerk.page().navigate(server.url("/admin"));
      String read =
          "async ([text, digits]) =>"
              + " String((await import('/page/office-words.js')).minorUnits(text, digits))";

      assertThat(clerk.page().evaluate(read, List.of(text, digits))).isEqualTo(minorUnits);
    }
  }
}
