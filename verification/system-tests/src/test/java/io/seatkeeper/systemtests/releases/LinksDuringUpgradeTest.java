package io.seatkeeper.systemtests.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Until the switch to feature version 31, any request may reach a node that reads only queries. */
@Tag("slow")
@Timeout(300)
class LinksDuringUpgradeTest {
  @Test
  void shouldKeepKeysInTheQueryUntilTheSwitch(@TempDir Path folder) throws Exception {
    SavedInstallation saved = SavedInstallation.unpack("19c300ae", Layout.CELLS, folder);
    try (OpenedInstallation installation =
            new OpenedInstallation(saved, Layout.CELLS, SavedInstallation.DATA);
        Chromium chromium = new Chromium();
        Browser browser = chromium.launch()) {
      installation.open();
      Shop shop = installation.shop();
      Order open = shop.order("gala", "A-11");
      String path = "/v1/events/gala/orders/" + open.reference();
      assertThat(shop.api().get(path).getString("returnToken")).isNull();
      shop.pay("Late", open);
      JsonObject order = shop.api().get(path);
      String url = "http://127.0.0.1:" + shop.api().port() + order.getString("link");

      assertThat(url).endsWith("?key=" + order.getString("key"));
      assertThat(shop.tickets(open).getFirst().getString("link")).contains("?key=");
      assertThat(orderRequests(browser, url, "?key="))
          .hasSizeGreaterThan(3)
          .allMatch(address -> address.contains("key="));

      installation.switchFeatureVersion();
      Until.holds(
          "pages use the header",
          () ->
              new String(shop.api().withKey(null).send("GET", "/e/gala", "").body(), UTF_8)
                  .contains("<meta name=\"key-header\">"));

      assertThat(shop.api().get(path).getString("link")).contains("#key=");
      assertThat(orderRequests(browser, url, "#key="))
          .noneMatch(address -> address.contains("key="));
    }
  }

  /** The API requests about the order with which a buyer gets its tickets and its receipt. */
  private static List<String> orderRequests(Browser browser, String url, String keptInAddress) {
    try (BrowserContext context = browser.newContext()) {
      Page page = context.newPage();
      List<Request> requests = new ArrayList<>();
      page.onRequest(requests::add);
      page.navigate(url);
      page.waitForDownload(() -> page.locator("#print").first().click());
      assertThat(page.url()).contains(keptInAddress);
      page.locator("#receipt").click();
      page.waitForDownload(() -> page.locator("button.paper").click());
      return requests.stream().map(Request::url).filter(each -> each.contains("/orders/")).toList();
    }
  }
}
