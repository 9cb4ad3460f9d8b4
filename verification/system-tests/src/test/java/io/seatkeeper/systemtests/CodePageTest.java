package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Route;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Buyers with codes for members and friends, and the organiser who makes them. */
@Tag("slow")
class CodePageTest {
  private static final String PRICES =
      """
      {'currency':'EUR','feePerTicket':150,'feePerOrder':0,
       'ticketTypes':[{'key':'adult','name':'Adult'},
        {'key':'member','name':'Members','needsCode':true}],
       'prices':[{'category':'stalls','ticketType':'adult','amount':6500},
        {'category':'stalls','ticketType':'member','amount':4500},
        {'category':'floor','ticketType':'adult','amount':4000}]}
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;

  private static SmallShow show(String key) {
    SmallShow show = new SmallShow(server, key);
    show.putOnSale();
    server.put(show.path("/prices"), PRICES);
    return show;
  }

  private static void hold(PageVisitor visitor, String seat) {
    visitor.clickSeat(seat);
    visitor.click("#hold");
    visitor.find("#checkout").waitFor();
  }

  @Test
  void shouldSellAMembersTicketUntilTheCodeIsUsedUp() {
    SmallShow show = show("members");
    server.put(show.path("/codes/CLUB-26"), "{'opens':['member'],'mostOrders':1}");
    try (PageVisitor member = new PageVisitor(browser, Look.PHONE);
        PageVisitor late = new PageVisitor(browser, Look.DARK)) {
      member.open(server.url("/e/members"));
      hold(member, "S-B-4");
      assertThat(member.find("#total").textContent()).isEqualTo("€66.50");
      member.click(".presale summary");
      member.find("#code").fill("club 26");
      member.type("Enter");
      member.awaitFocus("#drop-code");
      member.awaitHeard("Code accepted");
      assertThat(member.find("#total").textContent()).isEqualTo("€46.50");
      Accessibility.assertAccessible(member.page(), "a basket with a code");
      member.picture("page-code");

      late.open(server.url("/e/members?code=CLUB-26"));
      hold(late, "S-B-6");
      assertThat(late.find("#total").textContent()).isEqualTo("€46.50");

      member.click("#checkout");
      member.find("#pay").waitFor();
      assertThat(member.find("#pay").textContent()).isEqualTo("Pay €46.50");
      member.click("#pay");
      member.awaitText("Booked. Enjoy the show!");

      late.click("#checkout");
      late.awaitHeard("This code has reached its usage limit.");
      assertThat(late.find("#total").textContent()).isEqualTo("€66.50");
      late.click("#checkout");
      late.find("#pay").waitFor();
      assertThat(late.find("#pay").textContent()).isEqualTo("Pay €66.50");
      member.assertContent();
    }
  }

  @Test
  void shouldShowACodesDiscountAndContinueWithoutIt() {
    SmallShow show = show("friends");
    server.put(show.path("/codes/SUMMER"), "{'percent':10}");
    try (PageVisitor friend = new PageVisitor(browser, Look.DARK)) {
      friend.open(server.url("/e/friends?code=summer"));
      hold(friend, "S-B-4");
      assertThat(friend.find("#total").textContent()).isEqualTo("€60.00");
      assertThat(friend.find("#saved").textContent())
          .isEqualTo("You save €6.50 with promo code SUMMER.");
      friend.page().reload();
      friend.find("#saved").waitFor();

      friend.click("#drop-code");

      friend.awaitGone("#saved");
      assertThat(friend.find("#total").textContent()).isEqualTo("€66.50");
      friend.assertContent();
    }
  }

  @Test
  void shouldShowAWaitAfterTooManyGuesses() {
    SmallShow show = show("guessed");
    server.put(show.path("/codes/SUMMER"), "{'percent':10}");
    // As a node answers; really to guess would have the other tests wait, too.
    String rejection =
        """
        {"status":429,"code":"TOO_MANY_REQUESTS","field":"code","pointer":"/code"}
        """;
    try (PageVisitor guest = new PageVisitor(browser, Look.PHONE)) {
      guest
          .page()
          .route(
              "**/v1/events/guessed/prices",
              route -> {
                if (route.request().method().equals("POST")) {
                  route.fulfill(new Route.FulfillOptions().setStatus(429).setBody(rejection));
                } else {
                  route.resume();
                }
              });
      guest.open(server.url("/e/guessed"));
      hold(guest, "S-B-4");
      guest.click(".presale summary");
      guest.find("#code").fill("winter");
      guest.type("Enter");

      guest.awaitText("Too many incorrect codes have been tried from your network. Wait a minute");
    }
  }

  @Test
  void shouldMakeCodesAtTheBoxOffice() {
    SmallShow show = show("office");
    try (BoxOfficeClerk clerk = new BoxOfficeClerk(browser, Look.DARK, server)) {
      clerk.logIn();
      clerk.go("event/" + show.key() + "/codes");
      clerk.fill("#code", "winter");
      clerk.click("[name=opens]");
      clerk.click("#make");
      clerk.awaitText("Promo code WINTER created.");
      clerk.awaitText("unlocks Members");
      clerk.click("#many");
      clerk.fill("#name", "Friends of the house");
      clerk.fill("#count", "300");
      clerk.find("#off").selectOption("percent");
      clerk.fill("#percent", "50");
      clerk.click("#make");
      clerk.awaitText("0 of 300");
      clerk.checkLayout("office-codes");

      assertThat(clerk.downloadSheet("#codes a >> nth=0")).hasSize(301);
      clerk.click("#codes [aria-label='Deactivate WINTER']");
      clerk.awaitText("WINTER has been deactivated.");
      clerk.assertContent();
    }
  }
}
