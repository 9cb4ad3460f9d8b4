package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clerks change a sale that people are buying from: the box office says what came of it. */
@Tag("slow")
class BoxOfficeSaleTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  @AutoClose private BoxOfficeClerk clerk;
  private SmallShow show;

  @BeforeEach
  void enter() {
    show = new SmallShow(server, "sale" + ++shows);
    show.putOnSale();
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
  }

  @Test
  void shouldStopEverybodyAndResumeTheShopFirst() {
    clerk.logIn().go("event/" + show.key() + "/sale");

    clerk.chooseAction("#pause");
    clerk.click("#stop");
    clerk.awaitText("All sales are stopped");
    assertThat(sale().getBoolean("stopped")).isTrue();
    clerk.click("#go-on-alone");
    clerk.find("#stop").waitFor();
    assertThat(sale().getString("state")).isEqualTo("paused");
    clerk.click("#stop");
    clerk.click("#resume");
    clerk.awaitText("Anyone can buy.");

    assertThat(sale().getBoolean("stopped")).isFalse();
    clerk.assertContent();
  }

  @Test
  void shouldListAStoppedSaleAsStopped() {
    server.put(show.path("/sale/state"), "{'state':'stopped'}");

    clerk.logIn().go("");

    clerk.find("tr:has([href$='/" + show.key() + "']) .pill:has-text('Stopped')").waitFor();
  }

  @Test
  void shouldRejectSingleSeatsWhereTheOrganiserWantsThat() {
    clerk.logIn().go("event/" + show.key() + "/rules");

    clerk.find("#alone").check();
    clerk.click("#save");
    clerk.awaitText("Saved.");

    assertThat(server.get(show.path(""))).contains("\"refuseLoneSeats\":true");
  }

  @Test
  void shouldExplainTheEffectOfBlockingATakenSeat() {
    show.order("S-A-2");
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();

    clerk.click("#tool-block");
    clerk.clickSeat("S-A-2");
    clerk.clickSeat("S-A-3");
    clerk.fill("#reason", "Camera");
    clerk.click("#block");

    clerk.awaitText("2 seats blocked: Camera.");
    assertThat(clerk.find(".noted").textContent())
        .isEqualTo(
            "Section S, row A, seat 2: It is in an open order, and will be sold when the order is"
                + " paid.");
    clerk.assertContent();
  }

  @Test
  void shouldMoveAPresaleWithoutItsCodeAndWarnOfItsEmptyChannel() {
    show = show.later();
    server.put(
        show.path("/sale/schedule"),
        "{'presales':[{'channel':'fanclub','code':'SESAME',"
            + "'from':'2020-06-01T10:00:00Z','until':'2099-06-01T10:00:00Z'}]}");
    clerk.logIn().go("event/" + show.key() + "/sale");

    clerk.find("fieldset input").nth(3).fill("2099-07-01T10:00");
    clerk.click("#announce");
    clerk.awaitText("No seat belongs to the channel fanclub");

    assertThat(server.post(show.path("/kept"), "{'presaleCode':'sesame'}"))
        .contains("\"codeOpens\":true");
    assertThat(server.get(show.path("/sale"))).contains("2099-07-01");
    clerk.assertContent();
  }

  private JsonObject sale() {
    return new JsonObject(server.get(show.path("/sale")));
  }
}
