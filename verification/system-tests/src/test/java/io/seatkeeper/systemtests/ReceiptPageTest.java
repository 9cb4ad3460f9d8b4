package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.SelectOption;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tax in prices, from the box office over the purchase to the receipt. */
@Tag("slow")
class ReceiptPageTest {
  private static final String EUROPE =
      "{'included':true,'tickets':{'percent':'7'},'fees':{'percent':'19'}}";
  private static final String AMERICA =
      "{'included':false,'name':'Sales tax','tickets':{'percent':'10'}}";

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  private SmallShow show;

  @BeforeAll
  static void start() {
    server.put("/v1/seller", "{'name':'Old Harbour Theatre','address':'Quay 1'}");
  }

  @BeforeEach
  void sell() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
    show.setPrices(4500);
  }

  private PageVisitor atTheTill(Look look) {
    PageVisitor buyer = new PageVisitor(browser, look);
    buyer.page().navigate(server.url("/e/" + show.key()));
    buyer.click("#best");
    buyer.click("#checkout");
    buyer.find("#pay").waitFor();
    return buyer;
  }

  @Test
  void shouldLeadFromThePurchaseToTheReceipt() {
    server.put(show.path("/taxes"), EUROPE);
    try (PageVisitor buyer = atTheTill(Look.PHONE)) {
      buyer.awaitText("including 7% VAT");
      buyer.click("#pay");
      buyer.click("a.order");
      buyer.click("#receipt");
      Locator sheet = buyer.find("receipt-sheet section");
      sheet.waitFor();
      Accessibility.assertAccessible(buyer.page(), "a receipt");
      buyer.picture("receipt");

      assertThat(sheet.innerText())
          .contains("Old Harbour Theatre", "Receipt SHOW" + shows + "-000001", "€93.00")
          .contains("VAT 7% on 84.11", "5.89", "VAT 19% on 2.52", "0.48");

      buyer.click("summary");
      buyer.find("[name=name]").fill("Example Ltd");
      buyer.find("[name=address]").fill("Main Street 2");
      buyer.click("receipt-recipient button");
      buyer.find(".recipient").waitFor();
      assertThat(sheet.innerText()).contains("Example Ltd", "Main Street 2");
      buyer.assertContent();
    }
  }

  @Test
  void shouldListTheTaxThatComesOnTop() {
    server.put(show.path("/taxes"), AMERICA);
    try (PageVisitor buyer = atTheTill(Look.LIGHT)) {
      buyer.find("#net").waitFor();

      // Two seats for 40.91 and two fees for 1.36, each with 10 % more.
      assertThat(buyer.find("#net").innerText()).isEqualTo("€84.54");
      assertThat(buyer.find("order-taxes dl").innerText()).contains("Sales tax 10%", "€8.46");
      buyer.assertContent();
    }
  }

  @Test
  void shouldTakeNetPricesInTheBoxOffice() {
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      clerk.logIn().go("event/" + show.key() + "/prices");
      clerk.click("#payment-settings summary");
      clerk.find("#tax-on-top").check();
      for (String name : List.of("percent adult", "percent child", "percent ")) {
        clerk.fill("[name='" + name + "']", "8.875");
      }
      clerk.click("#save");
      clerk.find("#net").waitFor();
      clerk.fill("office-prices [name=price] >> nth=0", "50");
      clerk.awaitText("Buyers pay €54.44");
      clerk.checkLayout("office-taxes");
      clerk.click("#save");
      clerk.awaitText("Saved. New orders use these prices");
      clerk.assertContent();
    }

    assertThat(server.get(show.path("/prices"))).contains("\"amount\":5444");
  }

  @Test
  void shouldShowAClerkTheReceiptOfAnOrder() {
    String order = show.buy("S-A-1");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.DARK, server)) {
      clerk.logIn().go("event/" + show.key() + "/orders/" + order);

      assertThat(clerk.find("#receipt").getAttribute("href")).contains(order + "/receipt#key=");
      clerk.go("event/" + show.key() + "/reports");
      assertThat(clerk.downloadSheet("#receipts-sheet")).hasSize(2);
      clerk.go("books");
      clerk.find("#month").selectOption(new SelectOption().setIndex(2));
      assertThat(clerk.downloadSheet("#month-receipts")).hasSize(1);
      clerk.checkLayout("office-month");
      clerk.assertContent();
    }
  }
}
