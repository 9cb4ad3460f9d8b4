package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tickets are scanned at an entrance, with and without a network. */
@Tag("slow")
@Order(2)
class DoorPageTest {
  /** The keys of the upper row as a French keyboard writes them, from 0 to 9. */
  private static final String FRENCH = "à&é\"'(-è_ç";

  /** Presses keys as a browser tells of a keyboard that Playwright does not have. */
  private static final String TYPE =
      """
      keys => [...keys, 'Enter'].forEach((key) =>
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })))
      """;

  /** Browsers treat loopback as secure, so this removes what plain HTTP lacks. */
  private static final String PLAIN_HTTP =
      "delete Crypto.prototype.subtle; delete Navigator.prototype.serviceWorker";

  /** Whether a text is anywhere in what the phone keeps. */
  private static final String KEEPS =
      """
      text => new Promise((resolve, reject) => {
        const opened = indexedDB.open('seatkeeper-door');
        opened.onerror = () => reject(opened.error);
        opened.onsuccess = () => {
          const all = opened.result.transaction('kept').objectStore('kept').getAll();
          all.onsuccess = () => {
            opened.result.close();
            resolve(JSON.stringify(all.result).includes(text));
          };
        };
      })
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;

  private static DoorPhone phoneAt(String event, String entrance) {
    return new DoorPhone(browser, link(event, entrance));
  }

  private static String link(String event, String entrance) {
    String asked = "{'events':['%s'],'entrance':'%s'}".formatted(event, entrance);
    JsonObject scannerCode = new JsonObject(server.post("/v1/door-passes", asked));
    return server.url(scannerCode.getString("link"));
  }

  /** Orders free tickets; answers with the order's path. */
  private static String order(String event, String seats) {
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    String path = "/v1/events/" + event;
    server.post(path + "/holds", "{'holdToken':'" + token + "','objects':[" + seats + "]}");
    JsonObject order =
        new JsonObject(server.post(path + "/orders", "{'holdToken':'" + token + "'}"));
    String orderPath = path + "/orders/" + order.getString("order");
    server.post(orderPath + "/confirmation", "{'payment':''}");
    return orderPath;
  }

  private static String code(String order, int ticket) {
    return new JsonObject(server.get(order + "/tickets"))
        .getJsonArray("tickets")
        .getJsonObject(ticket)
        .getString("code");
  }

  /** A show of tonight with two tickets of one buyer; answers with a phone that stays for days. */
  private static DoorPhone phoneThatKnows(String event, String name) {
    putOnSale(event);
    String order = order(event, "'S-A-1','S-A-2'");
    server.put(order + "/buyer", "{'name':'" + name + "'}");
    String begins = Instant.now().plus(Duration.ofHours(1)).toString();
    server.put("/v1/events/" + event + "/show", "{'startsAt':'" + begins + "'}");
    String until = Instant.now().plus(Duration.ofDays(9)).toString();
    String asked = "{'events':['%s'],'entrance':'North','until':'%s'}".formatted(event, until);
    JsonObject scannerCode = new JsonObject(server.post("/v1/door-passes", asked));
    return new DoorPhone(browser, server.url(scannerCode.getString("link")));
  }

  private static void putOnSale(String event) {
    server.putOnSale(event, "A small show", SmallHall.drawing(), "'purchaseLimit':20");
  }

  @Test
  void shouldAcceptTheBarcodesOfAnotherSystemOnce() {
    putOnSale("imported");
    String list =
        """
        Name,Seat,Quantity,Barcode,Status
        One,S-A-1,,old-1x,paid
        Two,Floor,2,4711000012,paid
        Three,S-A-3,,old-3x,paid
        """;
    server.upload("/v1/events/imported/guest-imports?barcodes=true", list);
    server.upload(
        "/v1/events/imported/guest-imports?barcodes=true&update=true",
        list.replace("3x,paid", "3x,refunded"));
    try (DoorPhone phone = phoneAt("imported", "North")) {
      phone.awaitExpected(3);
      phone.network(false);

      phone.page().evaluate(TYPE, "OLD-1X");
      phone.awaitVerdict(DoorPhone.CHECKED_IN);
      phone.photograph("old-1x", "Already checked in");
      phone.photograph("4711000012", DoorPhone.CHECKED_IN);
      phone.photograph("old-3x", "Not a ticket");
      phone.photograph("4711000012", DoorPhone.CHECKED_IN);
      phone.photograph("4711000012", "Already checked in");
    }
  }

  @Test
  void shouldScanATicketWithoutANetwork() {
    putOnSale("offline");
    String family = order("offline", "'S-A-1','S-A-2'");
    String cancelled = order("offline", "'S-B-1'");
    String cancelledCode = code(cancelled, 0);
    try (DoorPhone phone = phoneAt("offline", "North")) {
      phone.awaitExpected(3);
      server.post(cancelled + "/cancellation", "{}");
      phone.awaitExpected(2);
      phone.network(false);

      phone.photograph(code(family, 0), DoorPhone.CHECKED_IN);
      Accessibility.assertAccessible(phone.page(), "a ticket that is let in");
      phone.picture("door-yes");
      phone.photograph(code(family, 0), "Already checked in");
      Accessibility.assertAccessible(phone.page(), "a ticket that is refused");
      phone.picture("door-no");
      phone.photograph(cancelledCode, "Cancelled");
      phone.photograph("https://theatre.example", "Not a ticket");

      phone.network(true);
      phone.reloadWithoutNetwork();
      phone.photograph(code(family, 0), "Already checked in");
      phone.photograph(code(family, 1), DoorPhone.CHECKED_IN);
    }
  }

  @Test
  void shouldVerifySignaturesOfflineWithoutWebCrypto() {
    putOnSale("plain");
    String genuine = code(order("plain", "'S-A-1'"), 0);
    String forged = new BigInteger(genuine).add(BigInteger.ONE).toString();
    PageVisitor visitor = new PageVisitor(browser, Look.PHONE);
    visitor.page().addInitScript(PLAIN_HTTP);
    try (DoorPhone phone = new DoorPhone(visitor, link("plain", "North"))) {
      phone.awaitExpected(1);
      phone.network(false);

      phone.page().evaluate(TYPE, forged);
      phone.awaitVerdict("Not one of our tickets");
      phone.page().evaluate(TYPE, genuine);
      phone.awaitVerdict(DoorPhone.CHECKED_IN);
    }
  }

  @Test
  void shouldReportAMissingVerifierAndStartOnceItArrives() {
    putOnSale("blocked");
    try (PageVisitor visitor = new PageVisitor(browser, Look.PHONE)) {
      visitor.page().addInitScript(PLAIN_HTTP);
      visitor.page().route("**/signature-verifier.js*", route -> route.abort());
      visitor.page().navigate(link("blocked", "North"));

      visitor.find("#seatkeeper-lacks:visible").waitFor();
      visitor.find("#start:disabled").waitFor();
      visitor.picture("door-without-verifier");
      visitor.page().unrouteAll();

      visitor.find("#start:enabled").waitFor();
      visitor.awaitGone("#seatkeeper-lacks:visible");
    }
  }

  @Test
  void shouldShowAGuestWhoWasMovedTheNewSeat() {
    putOnSale("moved");
    String order = order("moved", "'S-A-1','S-A-2'");
    String inside = code(order, 0);
    String outside = code(order, 1);
    try (DoorPhone phone = phoneAt("moved", "North")) {
      phone.awaitExpected(2);
      phone.photograph(inside, DoorPhone.CHECKED_IN);

      server.post(
          order + "/corrections",
          "{'returned':[{'label':'S-A-1'},{'label':'S-A-2'}],"
              + "'taken':[{'label':'S-B-1'},{'label':'S-B-2'},{'label':'S-B-3'}]}");
      phone.awaitExpected(3);

      phone.photograph(outside, "Moved to S, row B, seat 2");
      phone.photograph(code(order, 0), "Already checked in");
      phone.photograph(code(order, 1), DoorPhone.CHECKED_IN);
    }
  }

  @Test
  void shouldDistinguishGuestsWhoWereMovedToAnotherDate() {
    putOnSale("leaving");
    server.createEvent("leaving.later", "leaving", "Later", "'purchaseLimit':20");
    String order = order("leaving", "'S-A-1','S-A-2','S-A-3'");
    String first = code(order, 0);
    String second = code(order, 1);
    try (DoorPhone phone = phoneAt("leaving", "North")) {
      phone.awaitExpected(3);
      phone.photograph(first, DoorPhone.CHECKED_IN);
      phone.photograph(second, DoorPhone.CHECKED_IN);

      server.post(
          order + "/corrections",
          "{'returned':[{'label':'S-A-1'},{'label':'S-A-2'}],'taken':["
              + "{'event':'leaving.later','label':'S-A-1'},"
              + "{'event':'leaving.later','label':'S-A-2'}]}");
      phone.awaitExpected(1);

      phone.photograph(first, "Moved to another date");
      assertThat(phone.page().locator("#inside").innerText()).contains("2");
    }
  }

  @Test
  void shouldNameTheNewSeatOfATicketThatWasExchangedForThisDate() {
    putOnSale("arriving");
    server.createEvent("arriving.later", "arriving", "Later", "'purchaseLimit':20");
    String order = order("arriving", "'S-A-1'");
    String old = code(order, 0);
    server.post(
        order + "/corrections",
        "{'returned':[{'label':'S-A-1'}],'taken':[{'event':'arriving.later','label':'S-B-2'}]}");
    try (DoorPhone phone = phoneAt("arriving.later", "North")) {
      phone.awaitExpected(1);

      phone.photograph(old, "This order also has S, row B, seat 2 here");
    }
  }

  @Test
  void shouldLetInATicketThatWasSoldSince() {
    putOnSale("late");
    order("late", "'S-A-1'");
    try (DoorPhone phone = phoneAt("late", "North")) {
      phone.awaitExpected(1);
      phone.network(false);

      phone.photograph(code(order("late", "'S-A-2'"), 0), "Sold since the last sync");
      phone.page().locator("#undo").click();
      phone.page().locator("#here").getByText("0").waitFor();
    }
  }

  @Test
  void shouldWarnBothDoorsOfATicketThatEnteredTwice() {
    putOnSale("twice");
    String code = code(order("twice", "'S-A-1'"), 0);
    try (DoorPhone north = phoneAt("twice", "North");
        DoorPhone south = phoneAt("twice", "South")) {
      north.awaitExpected(1);
      south.awaitExpected(1);
      north.network(false);
      south.network(false);
      north.photograph(code, DoorPhone.CHECKED_IN);
      south.photograph(code, DoorPhone.CHECKED_IN);
      north.network(true);
      south.network(true);

      for (DoorPhone phone : new DoorPhone[] {north, south}) {
        assertThat(phone.page().locator(".alarm").innerText())
            .contains("S, row A, seat 1 was checked in twice", "North", "South");
      }
      assertThat(new JsonObject(server.get("/v1/events/twice/door")).getJsonArray("twice"))
          .hasSize(1);
    }
  }

  @Test
  void shouldNotBeSureOfTheTimesOfAPhoneWhoseClockWasSet() {
    putOnSale("clocks");
    String code = code(order("clocks", "'S-A-1'"), 0);
    try (DoorPhone north = phoneAt("clocks", "North");
        DoorPhone south = phoneAt("clocks", "South")) {
      north.awaitExpected(1);
      south.awaitExpected(1);
      north.network(false);
      north.photograph(code, DoorPhone.CHECKED_IN);
      north.page().evaluate("() => { const now = Date.now; Date.now = () => now() + 600_000; }");
      north.network(true);
      south.page().locator("#inside").getByText("1 of 1").waitFor();

      south.photograph(code, "Already checked in: about");
    }
  }

  @Test
  void shouldShowWhereAndWhenATicketIsValid() throws IOException {
    byte[] theatre = Files.readAllBytes(Repository.path("examples/theatre.json"));
    server.putOnSale("tonight", "Tonight", theatre, "'purchaseLimit':20");
    putOnSale("tomorrow");
    try (DoorPhone phone = phoneAt("tonight", "Upper foyer")) {
      phone.photograph(code(order("tonight", "'Stalls-A-1'"), 0), "Wrong entrance: use Foyer");
      phone.photograph(code(order("tomorrow", "'S-A-1'"), 0), "Wrong date");
    }
  }

  @Test
  void shouldOpenADoorFromTheBoxOffice() {
    putOnSale("opened");
    String code = code(order("opened", "'S-A-1'"), 0);
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      Page page = clerk.logIn().go("event/opened/door").page();
      page.locator("#entrance").fill("North");
      page.locator("#open-door").click();
      page.getByRole(AriaRole.IMG).waitFor();
      Accessibility.assertAccessible(page, "the doors in the box office");
      try (DoorPhone phone =
          new DoorPhone(browser, page.locator("#door-link").getAttribute("href"))) {
        phone.photograph(code, DoorPhone.CHECKED_IN);

        page.locator("office-door #inside").getByText("1").waitFor();
        page.getByRole(AriaRole.ROWHEADER).getByText("North").waitFor();
      }
    }
  }

  @Test
  void shouldUploadScansWithTheNextCodeAfterAllWereRevoked() {
    putOnSale("ended");
    String code = code(order("ended", "'S-A-1'"), 0);
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server);
        DoorPhone phone = phoneAt("ended", "North")) {
      phone.network(false);
      phone.photograph(code, DoorPhone.CHECKED_IN);
      Page page = clerk.logIn().go("event/ended/door").page();
      page.locator("#scanner-actions").click();
      page.locator("#end-doors").click();
      page.locator("#end-doors-now").click();
      page.getByText("All scanner codes have been revoked").waitFor();
      phone.network(true);
      phone.page().getByText("This scanner code is no longer valid").waitFor();
      assertThat(page.locator("office-door #inside").innerText()).isEqualTo("0");

      phone.open(link("ended", "North"));

      page.locator("office-door #inside").getByText("1").waitFor();
    }
  }

  @Test
  void shouldUploadScansWithTheNextCodeAfterTheOldKeysWereEnded() {
    putOnSale("leaked");
    String order = order("leaked", "'S-A-1','S-A-2'");
    String outside = code(order, 1);
    try (DoorPhone phone = phoneAt("leaked", "North")) {
      phone.network(false);
      phone.photograph(code(order, 0), DoorPhone.CHECKED_IN);
      server.post("/v1/signing-keys", "{'endOld':true}");
      phone.network(true);
      phone.page().getByText("This scanner code is no longer valid").waitFor();
      phone.picture("door-code-ended");

      phone.open(link("leaked", "North"));

      phone.page().locator("#inside").getByText("1 of 2").waitFor();
      phone.photograph(outside, "Replaced by a newer ticket");
      phone.picture("door-key-ended");
    }
  }

  @Test
  void shouldAskForTheScannerCodeWhenItsLinkIsIncomplete() {
    putOnSale("torn");
    String link = link("torn", "North");
    try (PageVisitor phone = new PageVisitor(browser, Look.PHONE)) {
      phone.page().navigate(link.substring(0, link.length() - 8));

      assertThat(phone.find("[role=alert]").innerText()).contains("incomplete or no longer valid");
    }
  }

  @Test
  void shouldAskForANetworkToCheckATicketWithANewerKey() {
    putOnSale("rotated");
    order("rotated", "'S-A-1'");
    try (DoorPhone phone = phoneAt("rotated", "North")) {
      phone.awaitExpected(1);
      phone.network(false);
      server.post("/v1/signing-keys", "{}");
      server.time().advance(Duration.ofSeconds(2));
      String code = code(order("rotated", "'S-A-2'"), 0);

      phone.photograph(code, "Go online, then scan it again");
      phone.picture("door-key-unknown");

      phone.network(true);
      phone.awaitExpected(2);
      phone.photograph(code, DoorPhone.CHECKED_IN);
    }
  }

  @Test
  void shouldReadScannerInputOnAFrenchKeyboard() {
    putOnSale("typed");
    String code = code(order("typed", "'S-A-1'"), 0);
    String typed =
        code.chars()
            .mapToObj(digit -> FRENCH.substring(digit - '0', digit - '0' + 1))
            .reduce("", String::concat);
    try (DoorPhone phone = phoneAt("typed", "North")) {
      phone.page().evaluate(TYPE, List.of(typed.split("")));
      phone.awaitVerdict(DoorPhone.CHECKED_IN);
    }
  }

  @Test
  void shouldFindPeopleByTheNameOfTheBuyer() {
    try (DoorPhone phone = phoneThatKnows("named", "Jörg Müller")) {
      phone.awaitExpected(2);
      phone.network(false);
      phone.page().locator("#search").click();
      phone.page().locator("#seat").fill("mueller jorg");
      phone.page().locator("#found li").getByText("Jörg Müller").first().waitFor();
      Accessibility.assertAccessible(phone.page(), "people who are found by name");

      phone.page().locator("#found li").getByText("Admit").first().click();
      phone.awaitVerdict(DoorPhone.CHECKED_IN);
    }
  }

  @Test
  void shouldEraseTheNamesTheDayAfterEvenOffline() {
    try (DoorPhone phone = phoneThatKnows("forgetful", "Ada Lovelace")) {
      phone.awaitExpected(2);
      phone.page().waitForFunction(KEEPS, "Ada Lovelace");
      phone.network(false);

      phone
          .page()
          .evaluate("() => { const now = Date.now; Date.now = () => now() + 24 * 3_600_000; }");

      phone.page().waitForFunction("async name => !(await (" + KEEPS + ")(name))", "Ada Lovelace");
      phone.page().locator("#search").click();
      phone.page().locator("#seat").fill("Ada");
      phone.page().locator("#found").getByText("No matches").waitFor();
      phone.page().locator("#seat").fill("S-A-1");
      phone.page().locator("#found li").getByText("S, row A, seat 1").waitFor();
    }
  }
}
