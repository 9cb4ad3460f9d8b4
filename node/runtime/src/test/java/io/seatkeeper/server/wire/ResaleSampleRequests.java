package io.seatkeeper.server.wire;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Until;

/** Waiting lists, returns and transfers. */
final class ResaleSampleRequests {
  private ResaleSampleRequests() {}

  static void waitingList(TestServer server, RoomSampleRequests.Change change) {
    TestResale resale = TestResale.open(server, "sold-out", 1);
    Opened seller = resale.sell("seller@example.org", "A-1");
    Link offered = resale.join("first@example.org", 1);
    Link waiting = resale.join("second@example.org", 1);
    succeeded(resale.offerReturn(seller));
    // Once the offer has started, nothing changes in the background.
    succeeded(server.put(offered.path() + "/claim", "{}"));
    succeeded(server.patch(resale.shop().path(""), "{\"settings\":{\"purchaseLimit\":10}}"));
    String list = resale.shop().path("/waiting-list");
    String fan =
        "{\"mail\":\"%s@example.org\",\"quantity\":1,\"categories\":[\"1\"],\"split\":true,\"language\":\"de\"}";
    change.add("GET", resale.shop().path("/resale"), null);
    change.add("PUT", resale.shop().path("/resale"), TestResale.ALL_ON);
    change.add("GET", list, null);
    change.add("GET", list + "/demand", null);
    change.add("POST", list + "/requests", fan.formatted("third"));
    change.add("POST", list + "/entries", fan.formatted("fourth"));
    change.add("GET", waiting.withKey(), null);
    change.add("PUT", waiting.path() + "/confirmation", "{}");
    change.add("PUT", offered.path() + "/claim", "{}");
    change.add("DELETE", waiting.withKey(), null);
  }

  static void tickets(TestServer server, TestMailServer smtp, RoomSampleRequests.Change change) {
    TestResale resale = TestResale.open(server, "passed-on", 3);
    Opened sender = resale.sell("sender@example.org", "A-1");
    succeeded(resale.transfer(sender, "friend@example.org"));
    Until.holds("the invitation arrives", () -> !smtp.emailsTo("friend@example.org").isEmpty());
    Link transfer =
        resale.transferIn(smtp.emailsTo("friend@example.org").getFirst().text("text/plain"));
    change.add("GET", transfer.withKey(), null);
    change.add("PUT", transfer.path() + "/acceptance", transfer.body());
    Opened other = resale.sell("other@example.org", "A-2");
    String ticket = resale.ticket(other);
    String key = "?key=" + other.key();
    change.add("PUT", ticket + "/return", "{\"key\":\"" + other.key() + "\"}");
    change.add("DELETE", ticket + "/return" + key, null);
    change.add("PUT", ticket + "/transfer", "{\"mail\":\"ada@example.org\",\"language\":\"de\"}");
    change.add("DELETE", ticket + "/transfer" + key, null);
  }
}
