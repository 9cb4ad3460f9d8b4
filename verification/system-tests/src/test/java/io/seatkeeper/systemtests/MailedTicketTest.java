package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody buys with an address, reads the mail, and opens its link. */
@Tag("slow")
class MailedTicketTest {
  @Started private static Browser browser;

  @Started("open")
  private TestMailServer smtp;

  @AutoClose private TestServer server;
  private String pages;

  @BeforeEach
  void start(@TempDir Path folder) {
    server = smtp.browsableServerIn(folder);
    pages = server.pages();
  }

  @Test
  void shouldOpenTheTicketFromTheMail() throws IOException {
    server.createEvent("gala");
    String prices = "/v1/events/gala/prices";
    assertThat(server.put(prices, TestShop.ADULT_PRICES).status()).isEqualTo(200);
    buyAsAda("/e/gala?lang=fr");

    Until.holds("the mail has come", () -> smtp.emails().size() == 1);
    Received mail = smtp.emails().getFirst();
    assertThat(mail.subject()).isEqualTo("Vos billets : Show");
    String link = linkIn(mail.text("text/plain"), pages + "/o/");
    try (PageVisitor reader = new PageVisitor(browser, Look.PHONE)) {
      reader.page().navigate(link);
      Locator code = reader.find("ticket-card figure").first();
      code.waitFor();
      byte[] picture = code.screenshot();
      List<String> shown = ParsedPdf.codes(ImageIO.read(new ByteArrayInputStream(picture)));

      assertThat(shown).containsExactly(mail.pdf().codes().getFirst());
    }
  }

  @Test
  void shouldSendFreeTicketsOnceTheButtonBehindTheMailIsPressed() {
    server.createEvent("gala");
    String prices = TestShop.ADULT_PRICES.replace("6500", "0").replace("4000", "0");
    assertThat(server.put("/v1/events/gala/prices", prices).status()).isEqualTo(200);
    buyAsAda("/e/gala");
    Until.holds("the question has come", () -> smtp.emails().size() == 1);
    String link = linkIn(smtp.emails().getFirst().text("text/plain"), pages + "/o/");

    try (PageVisitor reader = new PageVisitor(browser, Look.PHONE)) {
      reader.page().navigate(link);
      reader.find("ticket-card figure").first().waitFor();
      Accessibility.assertAccessible(reader.page(), "a question about the address");
      reader.click("#confirm-mail");
      reader.awaitText("Your tickets are on their way to you by email.");
    }

    Until.holds("the tickets have come", () -> smtp.emails().size() == 2);
    assertThat(smtp.emails().getLast().subject()).isEqualTo("Your tickets: Show");
  }

  @Test
  void shouldScanOldAndNewTicketsAfterTheOwnerRotatesTheKey() throws IOException {
    try (BoxOfficeClerk owner = new BoxOfficeClerk(browser, Look.DARK, pages, server.secretKey())) {
      TestResale gala = TestResale.open(server, "gala", 2);
      gala.sell("ada@example.org", "A-1");
      Received before = smtp.awaitEmail("ada@example.org", 1);
      try (DoorPhone phone = openDoor()) {
        phone.awaitExpected(1);

        owner.logIn().go("keys").click("#rotate");
        owner.awaitText("The signing key has been rotated.");
        owner.checkLayout("office-signing-key");

        gala.sell("grace@example.org", "A-2");
        Received after = smtp.awaitEmail("grace@example.org", 1);
        phone.awaitExpected(2);
        phone.photograph(after.pdf().codes().getFirst(), DoorPhone.CHECKED_IN);
        phone.photograph(before.pdf().codes().getFirst(), DoorPhone.CHECKED_IN);
      }
      owner.resizeToPhone();
      owner.click("#consider-ending");
      owner.checkLayout("office-signing-key-ending-phone");
      owner.click("#end-old");
      owner.awaitText("The old signing keys have ended.");
    }
  }

  @Test
  void shouldReplaceTheLinkAndTheCodeOfAMistypedAddress() throws IOException {
    try (PageVisitor reader = new PageVisitor(browser, Look.PHONE)) {
      TestResale gala = TestResale.open(server, "gala", 1);
      TestShop.Opened order = gala.sell("stranger@example.org", "A-1");
      Received first = smtp.awaitEmail("stranger@example.org", 1);
      List<String> requested = new ArrayList<>();
      reader.page().onRequest(request -> requested.add(request.url()));

      // As earlier releases have emailed it.
      reader
          .page()
          .navigate(linkIn(first.text("text/plain"), pages + "/o/").replace("#key=", "?key="));
      Path pdf = reader.page().waitForDownload(() -> reader.click("#print")).path();
      assertThat(ParsedPdf.of(Files.readAllBytes(pdf)).codes()).isEqualTo(first.pdf().codes());
      reader.click("#receipt");
      reader.page().waitForDownload(() -> reader.click("button.paper"));
      assertThat(requested).filteredOn(url -> url.contains(order.key())).hasSize(1);
      reader.page().goBack();

      server.put(gala.path(order, "/buyer"), "{\"mail\":\"ada@example.org\"}");
      reader.page().reload();
      reader.awaitText("This link is not valid for this order.");
      Received second = smtp.awaitEmail("ada@example.org", 1);
      reader.page().navigate(linkIn(second.text("text/plain"), pages + "/o/"));
      reader.find("ticket-card figure").waitFor();

      try (DoorPhone phone = openDoor()) {
        phone.awaitExpected(1);
        phone.photograph(first.pdf().codes().getFirst(), "Replaced by a newer ticket");
        phone.picture("door-reissued");
        phone.photograph(second.pdf().codes().getFirst(), DoorPhone.CHECKED_IN);
      }
    }
  }

  @Test
  void shouldLetAClerkWithdrawTicketsWithoutKnowingTheRightAddress() {
    try (BoxOfficeClerk clerk =
        new BoxOfficeClerk(browser, Look.LIGHT, pages, server.secretKey())) {
      TestResale gala = TestResale.open(server, "gala", 1);
      TestShop.Opened order = gala.sell("stranger@example.org", "A-1");
      smtp.awaitEmail("stranger@example.org", 1);
      clerk.logIn().go("event/gala/orders/" + order.order());

      clerk.resizeToPhone();
      clerk.click("#consider-reissue");
      clerk.click("#address-wrong");
      clerk.checkLayout("office-reissue-phone");
      clerk.click("#reissue");

      clerk.awaitText("The earlier link and tickets no longer work.");
      assertThat(server.get(gala.path(order, "")).json("key")).isNotEqualTo(order.key());
      assertThat(server.get(gala.path(order, "/buyer")).body()).doesNotContain("stranger");
      assertThat(smtp.emailsTo("stranger@example.org")).hasSize(1);
    }
  }

  @Test
  void shouldChooseWhenTheBuyersOfOneShowAreReminded() {
    try (BoxOfficeClerk clerk =
        new BoxOfficeClerk(browser, Look.LIGHT, pages, server.secretKey())) {
      server.createEvent("gala");
      clerk.logIn().go("event/gala/show");
      clerk.fill("#own-hours", "48");
      clerk.click("#save-own-reminder");
      clerk.awaitText("Saved.");

      assertThat(server.get("/v1/events/gala/mails/reminder").json())
          .containsEntry("hours", 48L)
          .containsEntry("own", true);
    }
  }

  private void buyAsAda(String eventPage) {
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(pages + eventPage);
      buyer.click("#best");
      buyer.click("#checkout");
      buyer.find("#buyer-mail").fill("ada@example.org");
      buyer.click("#pay");
      buyer.find("a.order").waitFor();
    }
  }

  private DoorPhone openDoor() {
    String scanner = "{\"events\":[\"gala\"],\"entrance\":\"Main\"}";
    return new DoorPhone(browser, pages + server.post("/v1/door-passes", scanner).json("link"));
  }

  private static String linkIn(String text, String beginning) {
    return text.lines().filter(line -> line.startsWith(beginning)).findFirst().orElseThrow();
  }
}
