package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * From an empty machine over a sold-out test sale to a real sale, in the browser alone. The node's
 * file only says where the stand-ins for the certificate authority and for Stripe are.
 */
@Isolated
@Timeout(300)
@Tag("slow")
class FirstRealSaleTest {
  private static final String NAME = "tickets.example";
  private static final int MAX_CLICKS = 60;

  @TempDir private Path folder;

  /** A field that is filled in costs a click, too; and those of the buyers count. */
  private int clicks;

  @Test
  void shouldSellForRealInSixtyClicks() throws Exception {
    try (Pebble authority = new Pebble(folder.resolve("pebble"), Duration.ofDays(90));
        FakeStripeServer fakeStripeServer = new FakeStripeServer("sk_live_standin");
        TestMailServer smtp = TestMailServer.open();
        RunningNode node = start(authority, fakeStripeServer);
        Chromium chromium = new Chromium();
        Browser browser =
            chromium.launchWith(
                "--host-resolver-rules=MAP " + NAME + " 127.0.0.1", "--ignore-certificate-errors");
        BoxOfficeClerk owner =
            new BoxOfficeClerk(browser, Look.LIGHT, node.url().toString(), node.secretKey())) {
      authority.name(NAME, "127.0.0.1");
      Page page = owner.page();
      page.navigate(node.url().toString());
      fill(page, "#key", node.secretKey());
      click(page, "office-login button");

      setUpTestMode(owner);
      sellOut(owner);
      goReal(owner);
      connect(owner, smtp);
      openTheSale(owner);

      try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
        String site = "https://" + NAME + ":" + authority.httpsPort;
        buyer.page().navigate(site + "/e/the-tempest");
        click(buyer.page(), "#best");
        click(buyer.page(), "#checkout");
        fill(buyer.page(), "#buyer-mail", "ada@example.org");
        typeCard(buyer.page());
        click(buyer.page(), "#pay");
        buyer.find("a.order").waitFor();

        Until.holds(
            "only her money is taken",
            () ->
                fakeStripeServer.taken().values().stream().mapToLong(Long::longValue).sum()
                    == 5000);
        Until.holds("her tickets have come", () -> smtp.emails().size() == 2);
        Received mail = smtp.emails().stream().filter(this::isForAda).findFirst().orElseThrow();
        assertThat(mail.text("text/plain")).contains(site + "/o/", "Harbour Theatre");
      }
      System.out.println("From the first start to the first real sale: " + clicks + " clicks");
      assertThat(clicks).isLessThanOrEqualTo(MAX_CLICKS);
    }
  }

  private boolean isForAda(Received mail) {
    return mail.header("To").contains("ada@example.org");
  }

  private RunningNode start(Pebble authority, FakeStripeServer fakeStripeServer)
      throws IOException, InterruptedException {
    String standIns =
        authority.settings("127.0.0.1")
            + "payments: {stripe-stand-in: '"
            + fakeStripeServer.url()
            + "'}\n";
    Path config = Files.writeString(folder.resolve("node.yaml"), standIns);
    return RunningNode.start(
        folder.resolve("node"), Surroundings.NONE, "--config", config.toString());
  }

  private void setUpTestMode(BoxOfficeClerk owner) {
    Page page = owner.page();
    fill(page, "setup-welcome #house-name", "Harbour Theatre");
    owner.checkLayout("setup-welcome");
    click(page, "#begin");
    click(page, "#describe");
    fill(page, "start-house #house-name", "Studio");
    fill(page, "#rows", "1");
    fill(page, "#seats", "4");
    choose(page, "#levels", "1");
    owner.find("start-house .total:text-is('capacity 4')").waitFor();
    click(page, "#use-house");
    fill(page, "#name", "The Tempest");
    fill(page, "#starts", LocalDate.now(ZoneOffset.UTC).plusDays(30) + "T19:30");
    fill(page, ".amount input", "25");
    owner.checkLayout("setup-first-show");
    click(page, "#sell");
    owner.awaitText("is on sale.");
  }

  private void sellOut(BoxOfficeClerk owner) {
    Page page = owner.page();
    Page buyer = page.waitForPopup(() -> click(page, "#buyers-page"));
    click(buyer, "#best");
    click(buyer, "#checkout");
    click(buyer, "#pay");
    buyer.locator("a.order").waitFor();
    buyer.close();

    follow(page, "Door and counter");
    click(page, "nav a:text-is('Counter')");
    click(page, "#open-till");
    click(page, "#best");
    click(page, "#to-pay");
    click(page, "#cash");
    owner.find("#sold").waitFor();
    follow(page, "Events");
    owner.awaitText("4 of 4");
  }

  private void goReal(BoxOfficeClerk owner) {
    Page page = owner.page();
    click(page, "#to-real");
    owner.find("#start-real").waitFor();
    owner.checkLayout("setup-real");
    click(page, "#start-real");
    click(page, "#copy");
    click(page, "#kept");
  }

  private void connect(BoxOfficeClerk owner, TestMailServer smtp) {
    Page page = owner.page();
    fill(page, "#site", NAME);
    click(page, "#save-address");
    owner.find("#secure").waitFor(new Locator.WaitForOptions().setTimeout(60_000));

    fill(page, "#from", "tickets@example.org");
    fill(page, "#host", "127.0.0.1");
    choose(page, "#security", "none");
    fill(page, "#port", String.valueOf(smtp.port()));
    click(page, "#save-mail");
    click(page, "#try-mail");
    owner.awaitText("Test email sent.");

    fill(page, "#publishable", "pk_live_standin");
    fill(page, "#secret", "sk_live_standin");
    click(page, "#save-cards");
    owner.find("#try-cards").waitFor();
    owner.checkLayout("setup-connections");
    click(page, "#try-cards");
    typeCard(page);
    click(page, "#try-payment");
    owner.awaitText("It works: buyers can pay by card.");
  }

  private void openTheSale(BoxOfficeClerk owner) {
    Page page = owner.page();
    follow(page, "Settings");
    fill(page, "textarea[name=address]", "Quay 1\n12345 Harbour");
    click(page, "#keep-seller");
    owner.awaitText("Buyers now see these details.");
    follow(page, "Events");
    owner.awaitText("0 of 4");
    follow(page, "The Tempest");
    click(page, "#open");
    owner.awaitText("anyone can buy now");
  }

  private void typeCard(Page page) {
    clicks++;
    page.frameLocator("iframe[title=Card]").locator("#number").fill(FakeStripeCard.GOOD.number());
  }

  private void follow(Page page, String words) {
    clicks++;
    page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(words)).first().click();
  }

  private void click(Page page, String selector) {
    clicks++;
    page.locator(selector).click();
  }

  private void fill(Page page, String selector, String text) {
    clicks++;
    page.locator(selector).fill(text);
  }

  /** One click opens the list, another chooses. */
  private void choose(Page page, String selector, String value) {
    clicks += 2;
    page.locator(selector).selectOption(value);
  }
}
