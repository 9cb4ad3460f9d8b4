package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page that an organiser sees first for an event. */
@Tag("slow")
class BoxOfficeOverviewTest {
  @Started private static Browser browser;
  @Started private RunningServer server;
  private SmallSeason season;
  @AutoClose private BoxOfficeClerk clerk;

  @BeforeEach
  void open() {
    season = SmallSeason.in(server);
    clerk = new BoxOfficeClerk(browser, Look.LIGHT, server).logIn();
  }

  @Test
  void shouldShowRevenueTicketTypesAndRecentOrders() {
    clerk.go("event/tempest");

    assertThat(clerk.find("#revenue b").innerText()).isEqualTo("€139.50");
    assertThat(clerk.find("#types tbody").innerText()).containsSubsequence("Adult", "3", "€139.50");
    assertThat(clerk.find(".orders").innerText()).containsSubsequence("Eva Müller", "Ada Example");
    assertThat(clerk.find("#attention").count()).isZero();
    clerk.assertContent();
  }

  @Test
  void shouldCountDaysInTheVenuesTimeZone() {
    JsonObject sold =
        new JsonObject(
                server.get(
                    "/v1/events/"
                        + season.saturday().key()
                        + "/daily-sales?timeZone=Europe/Berlin"))
            .getJsonArray("items")
            .getJsonObject(0);
    ZonedDateTime midnight =
        LocalDate.parse(sold.getString("day")).plusDays(1).atStartOfDay(ZoneId.of("Europe/Berlin"));
    clerk.page().clock().setFixedTime(midnight.toInstant().toEpochMilli());

    clerk.go("event/" + season.saturday().key());

    assertThat(clerk.find("#yesterday b").innerText()).isEqualTo("€46.50");
    assertThat(clerk.find("#today b").innerText()).isEqualTo("€0.00");
  }

  @Test
  void shouldPointToRefundsThatAreDue() {
    server.post("/v1/events/tempest/orders/" + season.muellers() + "/cancellation", "{}");

    clerk.go("event/tempest");

    assertThat(clerk.find("#refunds-due .count").innerText()).isEqualTo("1");
    clerk.click("#attention >> text=€93.00 is still to be refunded");
    clerk.find("office-refunds").getByText(season.muellers()).waitFor();
  }

  @Test
  void shouldListTheMissingStepsForALiveSale() {
    clerk.go("event/tempest").find("#checklist").waitFor();

    assertThat(clerk.find("#checklist a:not(.done)").allInnerTexts())
        .containsExactly("Set up email", "Set the tax rate", "Go live", "Set up payments");
  }

  @Test
  void shouldDownloadAQrCodeThatOpensTheEventPage() throws IOException, ReaderException {
    clerk.go("event/tempest");

    BufferedImage image =
        ImageIO.read(
            clerk.page().waitForDownload(() -> clerk.click("#download-qr")).path().toFile());

    int side = image.getWidth();
    BinaryBitmap bitmap =
        new BinaryBitmap(
            new HybridBinarizer(
                new RGBLuminanceSource(side, side, image.getRGB(0, 0, side, side, null, 0, side))));
    assertThat(
            new QRCodeReader().decode(bitmap, Map.of(DecodeHintType.PURE_BARCODE, true)).getText())
        .isEqualTo(clerk.find("#event-link").inputValue())
        .isEqualTo(server.url("/e/tempest"));
  }

  @Test
  void shouldFollowALinksSourceFromTheListingToTheOverview() {
    try (PageVisitor buyer = new PageVisitor(browser, Look.LIGHT)) {
      buyer
          .page()
          .navigate(
              server.url("/?utm_source=%3Cb%3Enews&utm_campaign=spring&utm_term=ada@example.org"));
      buyer.click("a.show");
      buyer.click("#best");
      buyer.find("#checkout").waitFor();
      buyer.page().reload();
      assertThat(buyer.find(".dates a").getAttribute("href")).endsWith("utm_campaign=spring");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.find("a.order").waitFor();
    }

    clerk.go("event/tempest");
    assertThat(clerk.find("#sources tbody").innerText())
        .containsSubsequence("<b>news", "2", "Direct", "3");
    clerk.find(".orders a").first().click();
    assertThat(clerk.find("#source").innerText())
        .contains("<b>news", "spring")
        .doesNotContain("ada");
  }

  @Test
  void shouldNameTheCategoriesWithoutAPrice() {
    SmallShow show = new SmallShow(server, "half-priced");
    show.putOnSale();
    server.put(
        show.path("/prices"),
        "{'currency':'EUR','feePerTicket':0,'feePerOrder':0,'ticketTypes':[{'key':'adult','name':'Adult'}],"
            + "'prices':[{'category':'stalls','ticketType':'adult','amount':4500}]}");

    clerk.go("event/" + show.key());

    clerk.awaitText("Places in Floor have no price, so nobody can buy them.");
    clerk.assertContent();
  }
}
