package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class TransferTest {
  @Started private static ResaleNode node;

  private static Link invite(TestResale resale, Opened order, String mail) {
    succeeded(resale.transfer(order, mail));
    return resale.transferIn(node.mail(mail, "Buyer sent you"));
  }

  /** The ticket behind the link that an acceptance returns. */
  private static Link received(TestResale resale, Opened order, Link transfer) {
    String link = (String) succeeded(resale.accept(transfer)).json("link");
    String[] parts = link.substring(link.lastIndexOf('/') + 1).split("#key=", 2);
    return new Link(resale.path(order, "/tickets/" + parts[0]), parts[1]);
  }

  private static Response get(TestResale resale, Link ticket) {
    return resale.anonymous(
        "GET",
        ticket.path().replace("/tickets/", "/tickets?ticket=") + "&key=" + ticket.key(),
        null);
  }

  private static JsonObject read(TestResale resale, Link ticket) {
    return new JsonObject(succeeded(get(resale, ticket)).body());
  }

  private static void startIn(TestResale resale, Duration time) {
    String startsAt =
        node.server().time().instant().plus(time).truncatedTo(ChronoUnit.MINUTES).toString();
    succeeded(
        node.server()
            .put(resale.shop().path("/show"), JsonObject.of("startsAt", startsAt).encode()));
  }

  @Test
  void shouldGiveTheRecipientANewCodeAndUpdateTheDoorList() {
    TestResale resale = node.open("code", 2);
    Opened sender = resale.sell("sender@example.org", "A-1", "A-2");
    String old = resale.tickets(sender).getFirst().getString("code");

    Link ticket = received(resale, sender, invite(resale, sender, "code@example.org"));

    JsonObject shown = read(resale, ticket).getJsonArray("tickets").getJsonObject(0);
    assertThat(shown.getString("label")).isEqualTo("A-1");
    assertThat(shown.getString("code")).isNotEmpty().isNotEqualTo(old);
    assertThat(resale.tickets(sender))
        .extracting(each -> each.getString("label"))
        .containsExactly("A-2");
    assertThat(node.doorList("code")).contains("\"transferred\":true");
    assertThat(node.changes("code", "order")).containsOnlyOnce("order.ticket-transferred");
  }

  @Test
  void shouldNotListATransferredTicketUnderTheBuyersNameAtTheDoor() {
    TestResale resale = node.open("names", 2);
    startIn(resale, Duration.ofHours(3));
    Opened sender = resale.sell("sender@example.org", "A-1", "A-2");

    received(resale, sender, invite(resale, sender, "named@example.org"));

    assertThat(node.doorList("names")).contains("\"objects\":[0,1]", "\"names\":[\"\",\"Buyer\"]");
  }

  @Test
  void shouldHideTheNewTicketFromTheOrdersKey() {
    TestResale resale = node.open("hidden", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link ticket = received(resale, sender, invite(resale, sender, "hidden@example.org"));
    Link bySender = new Link(ticket.path(), sender.key());

    assertThat(get(resale, bySender).status()).isBetween(400, 499);
    assertThat(resale.anonymous("PUT", ticket.path() + "/return", bySender.body()).status())
        .isBetween(400, 499);
  }

  @Test
  void shouldRejectAnInvitationThatWasReplaced() {
    TestResale resale = node.open("replaced", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link typo = invite(resale, sender, "typo@example.org");

    invite(resale, sender, "right@example.org");

    assertThat(resale.accept(typo).code()).isEqualTo("TRANSFER_UNKNOWN");
  }

  @Test
  void shouldNotOfferASentTicketForReturn() {
    TestResale resale = node.open("both", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");
    succeeded(resale.transfer(sender, "both@example.org"));

    assertThat(resale.offerReturn(sender).code()).isEqualTo("TRANSFER_PENDING");
  }

  @Test
  void shouldLetARecipientPassTheTicketOn() {
    TestResale resale = node.open("again", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link first = received(resale, sender, invite(resale, sender, "first@example.org"));

    succeeded(
        resale.anonymous(
            "PUT",
            first.path() + "/transfer",
            JsonObject.of("key", first.key(), "mail", "second@example.org").encode()));
    Link second =
        received(
            resale, sender, resale.transferIn(node.mail("second@example.org", "Someone sent you")));

    assertThat(read(resale, second).getJsonArray("tickets").getJsonObject(0).getString("code"))
        .isNotEmpty();
    assertThat(read(resale, first).getJsonArray("tickets").getJsonObject(0).getMap())
        .doesNotContainKey("code");
  }

  @Test
  void shouldSendTheOrganisersMessagesToTheRecipient() {
    TestResale resale = node.open("message", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");
    received(resale, sender, invite(resale, sender, "reader@example.org"));

    succeeded(
        node.server()
            .post("/v1/events/message/messages", "{\"subject\":\"Doors\",\"text\":\"At eight.\"}"));

    assertThat(node.mail("reader@example.org", "Doors"))
        .contains("At eight.")
        .doesNotContain(sender.key());
  }

  @Test
  void shouldSendTheRecipientALinkToTheTicket() {
    TestResale resale = node.open("link", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");

    Link ticket = received(resale, sender, invite(resale, sender, "link@example.org"));

    assertThat(node.mail("link@example.org", "Your tickets")).contains(ticket.key());
  }

  @Test
  void shouldNotifyTheRecipientOfANewSeatAndKeepTheLinkWorking() {
    TestResale resale = node.open("moved", 2);
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link ticket = received(resale, sender, invite(resale, sender, "moved@example.org"));
    node.mail("moved@example.org", "Your tickets");

    succeeded(
        resale
            .shop()
            .step(
                sender,
                "corrections",
                "{\"returned\":[{\"label\":\"A-1\"}],\"taken\":[{\"label\":\"A-2\"}]}"));

    node.await(
        "the recipient is told", () -> node.post().emailsTo("moved@example.org").size() == 3);
    assertThat(node.post().emailsTo("moved@example.org").getLast().text("text/plain"))
        .contains("A-2", ticket.key());
    assertThat(read(resale, ticket).getJsonArray("tickets").getJsonObject(0).getString("label"))
        .isEqualTo("A-2");
    assertThat(resale.tickets(sender)).isEmpty();
  }

  @Test
  void shouldRemindTheRecipient() {
    TestResale resale = node.open("reminder", 1);
    startIn(resale, Duration.ofHours(20));
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link ticket = received(resale, sender, invite(resale, sender, "reminded@example.org"));

    succeeded(node.server().put(resale.shop().path("/mails/reminder"), "{\"hours\":24}"));
    node.server().advance(Duration.ofMinutes(1));

    assertThat(node.mail("reminded@example.org", "Reminder"))
        .contains(ticket.key())
        .doesNotContain(sender.key());
  }

  @Test
  void shouldNotifyTheRecipientOfANewDate() {
    TestResale resale = node.open("postponed", 1);
    startIn(resale, Duration.ofDays(10));
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link ticket = received(resale, sender, invite(resale, sender, "postponed@example.org"));

    startIn(resale, Duration.ofDays(17));
    succeeded(node.server().post(resale.shop().path("/mails"), "{\"kind\":\"changed\"}"));

    assertThat(node.mail("postponed@example.org", "Event update"))
        .contains(ticket.key())
        .doesNotContain(sender.key());
  }

  @Test
  void shouldNotifyTheRecipientOfACancellationAndRefundThePayer() {
    TestResale resale = node.open("storm", 1);
    Opened sender = resale.sell("payer@example.org", "A-1");
    received(resale, sender, invite(resale, sender, "guest@example.org"));

    succeeded(
        node.server()
            .put("/v1/events/storm/calling-off", "{\"note\":\"Storm.\",\"returnMoney\":false}"));

    assertThat(node.mail("guest@example.org", "Event cancelled"))
        .contains("Storm.")
        .doesNotContain("€");
    assertThat(node.mail("payer@example.org", "Event cancelled")).contains("€67.50");
  }

  @Test
  void shouldKeepTheTicketOfARecipientWhoseDataWasErased() {
    TestResale resale = node.open("erased", 1);
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link ticket = received(resale, sender, invite(resale, sender, "erased@example.org"));
    String person = "{\"mail\":\"erased@example.org\"}";
    assertThat(node.server().post("/v1/people/copy", person).body()).contains("transfer");

    succeeded(node.server().post("/v1/people/removal", person));

    assertThat(node.server().post("/v1/people/copy", person).body()).doesNotContain("transfer");
    assertThat(read(resale, ticket).getString("state")).isEqualTo("valid");
  }

  @Test
  void shouldFindARecipientByTheNameGivenAtAcceptance() {
    TestResale resale = node.open("found", 2);
    startIn(resale, Duration.ofHours(3));
    Link transfer =
        invite(resale, resale.sell("sender@example.org", "A-1", "A-2"), "found@example.org");

    succeeded(
        resale.anonymous(
            "PUT",
            transfer.path() + "/acceptance",
            JsonObject.of("key", transfer.key(), "name", "Benedikt").encode()));

    assertThat(node.server().post("/v1/people/search", "{\"text\":\"benedikt\"}").body())
        .contains("found@example.org", "\"recipient\":true");
    assertThat(node.doorList("found"))
        .contains("\"names\":[\"Benedikt\",\"Buyer\"]", "\"holders\":[1,0]");
  }

  @Test
  void shouldKeepAnInvitationThroughAChangeOfSeats() {
    TestResale resale = node.open("invited", 2);
    Opened sender = resale.sell("sender@example.org", "A-1");
    Link transfer = invite(resale, sender, "invited@example.org");

    succeeded(
        resale
            .shop()
            .step(
                sender,
                "corrections",
                "{\"returned\":[{\"label\":\"A-1\"}],\"taken\":[{\"label\":\"A-2\"}]}"));

    assertThat(succeeded(resale.accept(transfer)).json("displayedLabel")).isEqualTo("A-2");
  }

  @Test
  void shouldInviteOneAddressToTwelveTickets() {
    TestResale resale = node.open("twelve", 12);
    Opened sender =
        resale.sell(
            "sender@example.org",
            IntStream.rangeClosed(1, 12).mapToObj(seat -> "A-" + seat).toArray(String[]::new));

    for (JsonObject ticket : resale.tickets(sender)) {
      succeeded(
          resale.anonymous(
              "PUT",
              resale.path(sender, "/tickets/" + ticket.getString("ticket") + "/transfer"),
              JsonObject.of("key", sender.key(), "mail", "leader@example.org").encode()));
    }

    node.await(
        "all invitations arrive", () -> node.post().emailsTo("leader@example.org").size() == 12);
  }

  @Test
  void shouldRejectABlankAddress() {
    TestResale resale = node.open("blank", 1);

    assertThat(resale.transfer(resale.sell("sender@example.org", "A-1"), "    ").code())
        .isEqualTo("VALUE_INVALID");
  }

  @Test
  void shouldSendNoMessageAboutACancellationToThoseWhoLostTheirTicketsEarlier() {
    TestResale resale = node.open("earlier", 2);
    resale.sell("stayed@example.org", "A-2");
    Opened sender = resale.sell("left@example.org", "A-1");
    received(resale, sender, invite(resale, sender, "left-too@example.org"));
    node.await(
        "the ticket is sent", () -> node.post().emailsTo("left-too@example.org").size() == 2);
    succeeded(resale.shop().step(sender, "cancellation", "{}"));
    node.mail("left@example.org", "Order cancelled");
    node.await(
        "both are told",
        () ->
            node.post().emailsTo("left-too@example.org").size() == 3
                && !node.server().get(resale.path(sender, "/buyer")).body().contains("waiting"));
    succeeded(node.server().put("/v1/events/earlier/calling-off", "{\"returnMoney\":false}"));
    succeeded(resale.shop().step(sender, "refunds", "{\"refund\":\"late\"}"));

    Response message =
        node.server()
            .post(
                "/v1/events/earlier/messages",
                "{\"subject\":\"Sorry\",\"text\":\"A new date follows.\"}");

    assertThat(succeeded(message).number("recipients")).isEqualTo(1);
  }
}
