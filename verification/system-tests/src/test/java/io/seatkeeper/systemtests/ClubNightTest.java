package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A promoter sets up a standing gig, a fan buys on a phone, and a volunteer works the door. */
@Tag("slow")
@Timeout(240)
class ClubNightTest {
  private static final String VOLUNTEER = "margaret@example.org";
  private static final String FAN = "ada@example.org";

  @TempDir private Path folder;

  /** Filling in a field counts as a click. */
  private int clicks;

  @Test
  void shouldRunAGigFromTheFirstStartToTheDoor() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        TestServer server = smtp.browsableServerIn(folder);
        Chromium chromium = new Chromium();
        Browser browser = chromium.launch();
        BoxOfficeClerk promoter =
            new BoxOfficeClerk(browser, Look.LIGHT, server.pages(), server.secretKey());
        BoxOfficeClerk volunteer = new BoxOfficeClerk(browser, Look.PHONE, server.pages(), "")) {
      createGig(promoter, server.pages(), server.secretKey());
      System.out.println("From the first start to a gig with three tiers: " + clicks + " clicks");
      assertThat(clicks).isLessThanOrEqualTo(25);

      server.put(
          "/v1/seller",
          """
          {"name":"Basement Club Ltd","terms":"https://club.example/terms","privacy":"https://club.example/privacy","contact":"help@club.example"}\
          """);
      askForConsentAndAnAnswer(promoter);
      buy(browser, server.pages());
      TestMailServer.Received tickets = mail(browser, smtp, FAN, "Your tickets");
      assertThat(tickets.text("text/plain")).contains("Early bird", "Total paid: US$8.00");
      sendMessage(promoter);
      mail(browser, smtp, FAN, "Doors at eight");

      invite(promoter);
      choosePassword(
          volunteer, mail(browser, smtp, VOLUNTEER, "Your invitation"), "a first long password");
      scan(browser, volunteer, tickets.pdf().codes().getFirst());
      requestReset(volunteer);
      choosePassword(
          volunteer,
          mail(browser, smtp, VOLUNTEER, "Reset your password"),
          "a second long password");
      volunteer.click("#account");
      volunteer.find("#totp-state").waitFor();
      volunteer.checkLayout("staff-account");
      promoter.assertContent(401);
    }
  }

  private void createGig(BoxOfficeClerk promoter, String pages, String key) {
    promoter.page().navigate(pages);
    fill(promoter, "#key", key);
    promoter.checkLayout("login");
    click(promoter, "office-login button");
    fill(promoter, "setup-welcome #house-name", "Basement Club");
    click(promoter, "#begin");
    promoter.find("#admission").waitFor();
    promoter.checkLayout("gig-choice");
    click(promoter, "#admission");
    fill(promoter, "#name", "Night Shift");
    fill(promoter, "#starts", LocalDate.now(ZoneOffset.UTC).plusDays(30) + "T22:00");
    fill(promoter, "#capacity", "400");
    fill(promoter, "#age", "18");
    fill(promoter, "#description", "Three bands, then records until late.");
    clicks++;
    promoter
        .page()
        .waitForResponse("**/v1/pictures", () -> promoter.find("#poster").setInputFiles(poster()));
    fill(promoter, "#tier-1", "Early bird");
    fill(promoter, "#price-1", "8");
    fill(promoter, "#quantity-1", "100");
    addTier(promoter, 2, "Second release", "12");
    fill(promoter, "#quantity-2", "150");
    addTier(promoter, 3, "Final release", "15");
    promoter.checkLayout("gig-form");
    click(promoter, "#sell");
    promoter.awaitText("is on sale.");
  }

  /** The new row's name has the focus. */
  private void addTier(BoxOfficeClerk promoter, int row, String name, String price) {
    click(promoter, "#add-tier");
    promoter.find("#tier-" + row + ":focus").waitFor();
    promoter.page().keyboard().type(name);
    fill(promoter, "#price-" + row, price);
  }

  private static void askForConsentAndAnAnswer(BoxOfficeClerk promoter) {
    promoter.go("event/night-shift/prices").awaitText("100 left");
    promoter.checkLayout("gig-prices");
    promoter.go("event/night-shift/checkout").click("#asksMarketingConsent");
    promoter.click("#add-question");
    promoter.fill("[name^=label]", "Access needs");
    promoter.click("office-checkout #save");
    promoter.awaitText("The checkout settings have been saved.");
    promoter.checkLayout("gig-checkout");
  }

  private static void buy(Browser browser, String pages) {
    try (PageVisitor desktop = new PageVisitor(browser, Look.LIGHT);
        PageVisitor fan = new PageVisitor(browser, Look.PHONE)) {
      for (PageVisitor visitor : List.of(desktop, fan)) {
        visitor.page().navigate(pages + "/e/night-shift");
        visitor.find(".add:enabled").waitFor();
        Accessibility.assertAccessible(visitor.page(), "a general admission event");
        visitor.picture(visitor.equals(fan) ? "gig-phone" : "gig-desktop");
      }
      // Two taps lead to the payment form.
      fan.click("li[data-type=early-bird] .add");
      fan.click("#get-tickets");
      fan.find("#buyer-mail").fill(FAN);
      assertThat(fan.find("#marketing").isChecked()).isFalse();
      fan.awaitText("By ordering you accept");
      Accessibility.assertAccessible(fan.page(), "a checkout with questions");
      fan.picture("gig-payment");
      fan.click("#pay");
      fan.find("a.order").waitFor();
      fan.picture("gig-booked");
      fan.assertContent();
    }
  }

  private static void sendMessage(BoxOfficeClerk promoter) {
    promoter.go("event/night-shift/audience").fill("#subject", "Doors at eight");
    promoter.fill("#text", "We open earlier.\n\nPlease bring ID.");
    promoter.click("#preview");
    promoter.awaitText("Send to 1 buyer");
    promoter.checkLayout("message-preview");
    promoter.click("#send");
    promoter.awaitText("1 of 1 sent");
    promoter.checkLayout("message-sent");
  }

  private static void invite(BoxOfficeClerk promoter) {
    promoter.go("staff").fill("office-staff #name", "Margaret");
    promoter.fill("office-staff #mail", VOLUNTEER);
    promoter.click("#invite");
    promoter.awaitText("Invitation sent to Margaret");
    promoter.checkLayout("staff-invited");
  }

  private static void choosePassword(
      BoxOfficeClerk volunteer, TestMailServer.Received mail, String password) {
    volunteer
        .page()
        .navigate(
            mail.text("text/plain")
                .lines()
                .filter(line -> line.contains("#password="))
                .findFirst()
                .orElseThrow());
    volunteer.awaitText("Choose a password");
    volunteer.fill("#new-password", password);
    volunteer.checkLayout("staff-password");
    volunteer.click("#set-password");
    volunteer.find("#log-out").waitFor();
  }

  private static void scan(Browser browser, BoxOfficeClerk volunteer, String ticket) {
    volunteer.page().getByText("Night Shift").first().click();
    volunteer.fill("#entrance", "Main door");
    volunteer.click("#open-door");
    String link = volunteer.find("#door-link").getAttribute("href");
    volunteer.checkLayout("staff-door");
    try (DoorPhone phone = new DoorPhone(browser, link)) {
      phone.photograph(ticket, DoorPhone.CHECKED_IN);
    }
  }

  private static void requestReset(BoxOfficeClerk volunteer) {
    volunteer.click("#log-out");
    volunteer.click("#forgot");
    volunteer.fill("#by-mail [name=mail]", VOLUNTEER);
    volunteer.click("#request-reset");
    volunteer.find("#requested").waitFor();
    volunteer.checkLayout("staff-reset");
  }

  /** Waits for an email, whose HTML part must fit a phone. */
  private static TestMailServer.Received mail(
      Browser browser, TestMailServer smtp, String to, String subject) {
    Supplier<Optional<TestMailServer.Received>> found =
        () ->
            smtp.emailsTo(to).stream()
                .filter(each -> each.subject().startsWith(subject))
                .findFirst();
    Until.holds(subject, () -> found.get().isPresent());
    TestMailServer.Received mail = found.get().orElseThrow();
    for (Look look : List.of(Look.PHONE, Look.LIGHT)) {
      try (PageVisitor reader = new PageVisitor(browser, look)) {
        reader.page().setContent(mail.text("text/html"));
        assertThat(
                reader.page().evaluate("() => document.documentElement.scrollWidth - innerWidth"))
            .isEqualTo(0);
        reader.picture("mail-" + subject.replace(' ', '-') + "-" + look.width());
      }
    }
    return mail;
  }

  /** A square with a frame, on which cropping would show. */
  private static FilePayload poster() {
    BufferedImage picture = new BufferedImage(600, 600, BufferedImage.TYPE_INT_RGB);
    for (int at = 0; at < 600 * 600; at++) {
      int fromCentre = Math.max(Math.abs(at % 600 - 300), Math.abs(at / 600 - 300));
      picture.setRGB(at % 600, at / 600, fromCentre > 270 ? 0xF2B705 : 0x3B1F70);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      ImageIO.write(picture, "png", bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new FilePayload("poster.png", "image/png", bytes.toByteArray());
  }

  private void click(BoxOfficeClerk clerk, String selector) {
    clicks++;
    clerk.click(selector);
  }

  private void fill(BoxOfficeClerk clerk, String selector, String text) {
    clicks++;
    clerk.fill(selector, text);
  }
}
