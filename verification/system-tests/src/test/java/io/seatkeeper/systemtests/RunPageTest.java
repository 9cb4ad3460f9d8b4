package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The box office asks which dates of a run get a change. */
@Tag("slow")
class RunPageTest {
  @Started private static TestServer server;
  @Started private static Browser browser;

  /** Opens a page of a run whose second date has a subtitle of its own. */
  private static BoxOfficeClerk openRun(String key, String tab) {
    TestShop shop = TestShop.open(server, key);
    succeeded(server.put(shop.path("/show"), "{\"startsAt\":\"2099-03-05T19:30:00Z\"}"));
    succeeded(
        server.post(
            shop.path("/copies"),
            "{\"dates\":[{\"startsAt\":\"2099-03-06T15:00:00Z\"},{\"startsAt\":\"2099-03-07T19:30:00Z\"}]}"));
    succeeded(
        server.put(
            shop.path("-2099-03-06/show"),
            "{\"startsAt\":\"2099-03-06T15:00:00Z\",\"subtitle\":\"Matinee\"}"));
    return new BoxOfficeClerk(
            browser, Look.LIGHT, "http://127.0.0.1:" + server.port(), server.secretKey())
        .logIn()
        .go("event/" + key + "/" + tab);
  }

  private static String read(String path) {
    return server.get("/v1/events/" + path).body();
  }

  @Test
  void shouldApplyOnlyTheEditedDetails() {
    try (BoxOfficeClerk clerk = openRun("lear", "show")) {
      clerk.fill("#text", "With an interval");
      clerk.click("#save-show");
      clerk.click("#run-all");

      clerk.awaitText("Saved for 3 dates.");
      assertThat(read("lear-2099-03-06/show")).contains("With an interval", "Matinee");
    }
  }

  @Test
  void shouldLeaveOutADateThatDiffers() {
    try (BoxOfficeClerk clerk = openRun("tosca", "show")) {
      clerk.fill("#subtitle", "In Italian");
      clerk.click("#save-show");
      clerk.click("run-dialog label:has-text('Will be replaced: Subtitle')");
      clerk.click("#run-all");

      clerk.awaitText("Saved for 2 dates.");
      assertThat(read("tosca-2099-03-06/show")).contains("Matinee");
      assertThat(read("tosca-2099-03-07/show")).contains("In Italian");
    }
  }

  @Test
  void shouldSaveNothingWhenCancelled() {
    try (BoxOfficeClerk clerk = openRun("faust", "checkout")) {
      clerk.click("#requiresTerms");
      clerk.click("office-checkout #save");
      clerk.click("#run-cancel");

      clerk.awaitText("Your changes are not saved yet.");
      assertThat(read("faust/checkout")).doesNotContain("requiresTerms");
    }
  }
}
