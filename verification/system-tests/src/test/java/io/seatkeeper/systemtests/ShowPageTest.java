package io.seatkeeper.systemtests;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an organiser says of a show in the box office, and where buyers read it. */
@Tag("slow")
class ShowPageTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;

  private static byte[] poster() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(3000, 2000, BufferedImage.TYPE_INT_RGB), "png", bytes);
    return bytes.toByteArray();
  }

  @Test
  void shouldAnnounceAShowAndItsFurtherDates() throws IOException {
    server.putOnSale("gala", "Gala", SmallHall.drawing(), "");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("event/gala/show");
      clerk.fill("#zone", "Europe/Zurich");
      clerk.fill("#starts", "2099-03-05T19:30");
      clerk.fill("#venue", "Old Harbour Theatre");
      clerk.fill("#text", "An evening with the whole company.");
      clerk.find("#picture").setInputFiles(new FilePayload("poster.png", "image/png", poster()));
      clerk.find("img[src*='/v1/pictures/']").waitFor();
      clerk.click("#save-show");
      clerk.awaitText("Saved.");

      clerk.chooseAction("#to-dates");
      clerk.fill("#first", "2099-03-06");
      clerk.fill("#last", "2099-03-12");
      clerk.fill("#times", "15:00, 19:30");
      // Drafts are on no list.
      clerk.click("#same");
      clerk.click("#make");
      clerk.awaitText("14 dates added.");

      Accessibility.assertAccessible(clerk.page(), "a show and its dates");
    }
    try (PageVisitor visitor = new PageVisitor(browser, Look.DARK)) {
      visitor.page().navigate(server.url("/e/gala"));
      visitor.click("#about");
      visitor.awaitText("An evening with the whole company.");
      Accessibility.assertAccessible(visitor.page(), "what a show is about");

      Until.holds(
          "all dates are listed",
          () -> {
            visitor.page().navigate(server.url("/"));
            return visitor.page().locator(".production:only-child .dates a").count() == 15;
          });
      Accessibility.assertAccessible(visitor.page(), "the list of shows");
    }
  }
}
