package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Buyers who close the event's page, or open it twice. */
@Tag("slow")
class SecondTabTest {
  @Started private static BrowserFixture pages;

  private static void hold(PageVisitor buyer, String seat) {
    buyer.clickSeat(seat);
    buyer.click("#hold");
    buyer.find("#checkout").waitFor();
  }

  private static void buy(PageVisitor buyer, String seat) {
    hold(buyer, seat);
    buyer.click("#checkout");
    buyer.click("#pay");
    buyer.find("a.order").waitFor();
  }

  @Test
  void shouldFindTheBasketAfterClosingTheTab() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.PHONE)) {
      hold(buyer, "S-B-4");
      buyer.page().close();

      PageVisitor back = buyer.newTab().open(show.url());

      back.find("#checkout").waitFor();
      back.awaitMap("map.held.objects[0].label === 'S-B-4' && map.held.remainingMillis > 1000");
    }
  }

  @Test
  void shouldShowTheSameBasketInTwoTabs() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor one = show.visit(Look.DARK)) {
      PageVisitor other = one.newTab().open(show.url());

      hold(one, "S-B-4");
      other.find("#checkout").waitFor();
      hold(other, "S-B-5");
      one.awaitMap("map.held?.objects.length === 2");
      one.page().evaluate("() => document.querySelector('seat-page').map.release()");

      other.find("#best").waitFor();
      other.awaitMap("map.held === null");
      one.assertContent();
      other.assertContent();
    }
  }

  @Test
  void shouldHaveMoreTimeInAllTabs() {
    Show show = pages.show("'maxHoldMillis':20000,'maxExtendedMillis':200000");
    try (PageVisitor one = show.visit(Look.DARK)) {
      hold(one, "S-B-4");
      PageVisitor other = one.newTab().open(show.url());
      other.awaitMap("map.held?.remainingMillis < 13000");

      one.click("#extend");

      other.awaitMap("map.held?.remainingMillis > 15000");
    }
  }

  @Test
  void shouldPayInOneTabAnOrderFromAnother() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor one = show.visit(Look.DARK)) {
      hold(one, "S-B-4");
      one.click("#checkout");
      one.find("#pay").waitFor();

      PageVisitor other = one.newTab().open(show.url());
      other.click("#pay");

      other.find("a.order").waitFor();
      one.find("a.order").waitFor();
      assertThat(one.find("a.order").getAttribute("href"))
          .isEqualTo(other.find("a.order").getAttribute("href"));
    }
  }

  @Test
  void shouldStartAfreshOnceTheOrderIsCancelled() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor one = show.visit(Look.DARK)) {
      hold(one, "S-B-4");
      one.click("#checkout");
      PageVisitor other = one.newTab().open(show.url());
      other.find("#pay").waitFor();

      one.click("#giveup");

      other.find("#best").waitFor();
      one.newTab().open(show.url()).find("#best").waitFor();
    }
  }

  @Test
  void shouldStartAfreshWhenTheBuyerWantsMoreSeats() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buy(buyer, "S-B-4");
      buyer.newTab().open(show.url()).find("a.order").waitFor();

      buyer.click("#more");

      PageVisitor anew = buyer.newTab().open(show.url());
      anew.find("#best").waitFor();
      assertThat(anew.find("a.order").count()).isZero();
      assertThat(buyer.find("a.order").count()).isOne();
    }
  }

  @Test
  void shouldNotShowThePurchaseToALaterUserOfTheComputer() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buy(buyer, "S-B-4");
      buyer.page().close();

      PageVisitor next = buyer.newTab();
      next.page().clock().setFixedTime(Instant.now().plus(Duration.ofMinutes(11)).toEpochMilli());
      next.open(show.url());

      next.find("#best").waitFor();
      assertThat(next.find("a.order").count()).isZero();
      assertThat(
              next.page()
                  .evaluate(
                      "() => Object.keys(localStorage).filter(key =>"
                          + " key.includes('basket')).length"))
          .isEqualTo(0);
    }
  }
}
