package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.faults.SlowLink;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Counts the requests of a first purchase at a proxy in front of the node, including files and
 * those of workers. It needs the bundles, which Maven builds and {@code ./try} does not.
 */
@Isolated
@Tag("slow")
class PurchaseRequestsTest {
  private static final int MAX_UNTIL_PAID = 14;
  private static final int MAX_FOR_TICKETS = 8;

  /** Typing takes ten seconds, so that polls and delayed reads are counted too. */
  private static final Locator.PressSequentiallyOptions SLOWLY =
      new Locator.PressSequentiallyOptions().setDelay(700);

  @Started private static BrowserFixture pages;

  @Test
  void shouldSellAndShowTicketsWithFewRequests() throws IOException {
    Show show = pages.show("'purchaseLimit':20");
    InetSocketAddress node =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), URI.create(show.url()).getPort());
    List<String> requests = new CopyOnWriteArrayList<>();
    try (SlowLink proxy = SlowLink.to(node, Duration.ZERO);
        PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      proxy.up().narrow(Integer.MAX_VALUE, sent -> requests.addAll(PhoneNetwork.requestsIn(sent)));

      buyer.open("http://localhost:" + proxy.address().getPort() + "/e/" + show.event());
      buyer.hold("S-A-1");
      buyer.click("#checkout");
      buyer.find("#buyer-mail").pressSequentially("ada@example.org", SLOWLY);
      buyer.click("#pay");
      buyer.find(".ticket svg").waitFor();
      List<String> untilPaid = drain("until paid", requests);
      buyer.click("a.order");
      buyer.find("ticket-card figure").waitFor();
      buyer.page().evaluate(TicketPageTest.KEPT);
      List<String> forTickets = drain("for the tickets", requests);

      assertThat(untilPaid).hasSizeBetween(1, MAX_UNTIL_PAID);
      assertThat(forTickets).hasSizeBetween(1, MAX_FOR_TICKETS);
      assertThat(forTickets).filteredOn(request -> request.endsWith("/tickets")).hasSize(1);
      buyer.assertContent();
    }
  }

  private static List<String> drain(String phase, List<String> requests) {
    List<String> seen = List.copyOf(requests);
    requests.clear();
    System.out.printf("[pages] %d requests %s: %s%n", seen.size(), phase, seen);
    return seen;
  }
}
