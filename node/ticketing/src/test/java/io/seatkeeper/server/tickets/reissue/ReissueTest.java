package io.seatkeeper.server.tickets.reissue;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.tickets.resale.ResaleNode;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A corrected address ends the link that the earlier one got. */
@Tag("integration")
class ReissueTest {
  @Started private static ResaleNode node;

  private static Opened sellAndMail(TestResale resale, String mail, String... seats) {
    Opened order = resale.sell(mail, seats);
    node.mail(mail, "Your tickets");
    return order;
  }

  private static Response correct(TestResale resale, Opened order, String mail) {
    return succeeded(
        node.server()
            .put(
                resale.path(order, "/buyer"),
                JsonObject.of("name", "Buyer", "mail", mail).encode()));
  }

  private static Response open(String path, Object key) {
    return node.server()
        .send("GET", path, null, null, Map.of("Seatkeeper-Order-Key", key.toString()));
  }

  @Test
  void shouldEndTheOldLinkAndMailANewOne() {
    TestResale resale = node.open("typo", 1);
    Opened order = sellAndMail(resale, "stranger@example.org", "A-1");

    Object key = correct(resale, order, "ada@example.org").json("key");

    assertThat(open(resale.path(order, ""), order.key()).status()).isEqualTo(403);
    assertThat(open(resale.path(order, "/tickets.pdf"), key).status()).isEqualTo(200);
    assertThat(node.mail("ada@example.org", "Your tickets"))
        .contains("#key=" + key, "no longer work");
    assertThat(node.post().emailsTo("stranger@example.org")).hasSize(1);
    assertThat(node.changes("typo", "order")).endsWith("order.paid", "order.changed");
  }

  @Test
  void shouldEndTheOldLinkAtTheRequestOfStaffWhoKnowNoAddress() {
    TestResale resale = node.open("unknown", 1);
    Opened order = sellAndMail(resale, "nobody@example.org", "A-1");
    correct(resale, order, "");

    succeeded(node.server().post(resale.path(order, "/reissue"), ""));

    assertThat(open(resale.path(order, ""), order.key()).status()).isEqualTo(403);
    Object key = node.server().get(resale.path(order, "")).json("key");
    assertThat(open(resale.path(order, "/tickets"), key).status()).isEqualTo(200);
  }

  @Test
  void shouldKeepKeyedResponsesOutOfSharedCaches() {
    TestResale resale = node.open("cache", 1);
    Opened order = resale.sell("cache@example.org", "A-1");

    for (String part :
        List.of("", "/buyer", "/tickets", "/tickets.pdf", "/receipt", "/receipt.pdf")) {
      assertThat(succeeded(open(resale.path(order, part), order.key())).header("cache-control"))
          .as(part)
          .contains("no-store");
    }
  }

  @Test
  void shouldKeepTheLinkWhenOnlyTheAddressesCaseChanges() {
    TestResale resale = node.open("case", 1);
    Opened order = sellAndMail(resale, "case@example.org", "A-1");

    correct(resale, order, "Case@example.org");

    assertThat(open(resale.path(order, ""), order.key()).status()).isEqualTo(200);
  }

  @Test
  void shouldKeepTheLinkWhenAPaidOrderGetsItsFirstAddress() {
    TestResale resale = node.open("first", 1);
    Opened order = resale.sell("", "A-1");

    correct(resale, order, "first@example.org");

    assertThat(open(resale.path(order, ""), order.key()).status()).isEqualTo(200);
  }

  @Test
  void shouldEndAnErasedRecipientsLinkOnlyWithTheNextAddress() {
    TestResale resale = node.open("erased", 1);
    Opened order = sellAndMail(resale, "erased@example.org", "A-1");
    succeeded(node.server().post("/v1/people/removal", "{\"mail\":\"erased@example.org\"}"));
    assertThat(open(resale.path(order, ""), order.key()).status()).isEqualTo(200);

    correct(resale, order, "next@example.org");

    assertThat(open(resale.path(order, ""), order.key()).status()).isEqualTo(403);
  }

  @Test
  void shouldNotReviveALinkWhenTheBuyerIsErased() {
    TestResale resale = node.open("revived", 1);
    Opened order = sellAndMail(resale, "before@example.org", "A-1");
    Object key = correct(resale, order, "after@example.org").json("key");

    succeeded(node.server().post("/v1/people/removal", "{\"mail\":\"after@example.org\"}"));

    assertThat(open(resale.path(order, ""), order.key()).status()).isEqualTo(403);
    assertThat(open(resale.path(order, ""), key).status()).isEqualTo(200);
  }

  @Test
  void shouldEndOpenInvitations() {
    TestResale resale = node.open("invited", 1);
    Opened order = sellAndMail(resale, "finder@example.org", "A-1");
    succeeded(resale.transfer(order, "accomplice@example.org"));
    Link invitation = resale.transferIn(node.mail("accomplice@example.org", "Buyer sent you"));

    correct(resale, order, "owner@example.org");

    assertThat(resale.accept(invitation).code()).isEqualTo("TRANSFER_UNKNOWN");
  }

  @Test
  void shouldLeaveATransferredTicketWithItsHolder() {
    TestResale resale = node.open("held", 2);
    Opened order = sellAndMail(resale, "giver@example.org", "A-1", "A-2");
    succeeded(resale.transfer(order, "holder@example.org"));
    String link =
        (String)
            succeeded(
                    resale.accept(
                        resale.transferIn(node.mail("holder@example.org", "Buyer sent you"))))
                .json("link");
    String[] ticket = link.substring(link.lastIndexOf('/') + 1).split("#key=", 2);
    String path = resale.path(order, "/tickets?ticket=" + ticket[0]);
    String before = succeeded(open(path, ticket[1])).body();

    correct(resale, order, "giver2@example.org");

    assertThat(open(path, ticket[1]).body()).isEqualTo(before);
  }

  @Test
  void shouldShowOnlyTheResultForAReturnTokenUntilItEnds() {
    TestResale resale = node.open("returned", 1);
    Opened order = resale.shop().order("A-1");
    Object token = open(resale.path(order, ""), order.key()).json("returnToken");
    resale.pay(order, "returned@example.org");

    assertThat(new JsonObject(open(resale.path(order, "/result"), token).body()).getMap())
        .containsOnlyKeys("order", "event", "eventName", "state")
        .containsEntry("state", "captured");
    assertThat(open(resale.path(order, ""), token).status()).isEqualTo(403);
    assertThat(open(resale.path(order, "/tickets"), token).status()).isEqualTo(403);
    node.server().advance(Duration.ofHours(2));
    assertThat(open(resale.path(order, "/result"), token).status()).isEqualTo(403);
  }
}
