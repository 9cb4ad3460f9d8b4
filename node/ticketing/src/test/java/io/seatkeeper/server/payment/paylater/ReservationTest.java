package io.seatkeeper.server.payment.paylater;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders that are paid later: their mails, and changes before the money has come. */
class ReservationTest {
  private static final String WAYS =
      "{'transfer':{'days':2,'holder':'Theatre Ltd','iban':'DE02 1203 0000 0000 2020 51'}}";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server = smtp.adjustableServerIn(directory);
  }

  private static void put(String path, String body) {
    succeeded(server.put(path, body.replace('\'', '"')));
  }

  private static Response step(TestShop shop, Opened order, String step, String body) {
    return shop.step(order, step, body.replace('\'', '"'));
  }

  /** Its buyer, whose address begins with the event's key, has got the first mail. */
  private static Opened reserve(TestShop shop, Opened order) {
    put(shop.path("/payment-ways"), WAYS);
    put(
        shop.path("/orders/" + order.order() + "/buyer"),
        "{'mail':'" + shop.event() + "@example.org'}");
    succeeded(step(shop, order, "payment", "{'way':'transfer'}"));
    String buyer = shop.path("/orders/" + order.order() + "/buyer");
    Until.holds(
        "the first mail is noted as sent", () -> server.get(buyer).body().contains("\"sent\""));
    return order;
  }

  private static String mail(TestShop shop, int number) {
    String address = shop.event() + "@example.org";
    Until.holds("mail " + number + " has come", () -> smtp.emailsTo(address).size() >= number);
    TestMailServer.Received letter = smtp.emailsTo(address).get(number - 1);
    return letter.subject() + "\n" + letter.text("text/plain");
  }

  @Test
  void shouldEmailTheBankDetails() {
    TestShop shop = TestShop.open(server, "details");

    Opened order = reserve(shop, shop.order("Stalls-A-1"));

    assertThat(mail(shop, 1))
        .contains(
            "Your reservation: Show",
            "Stalls, Row A, Seat 1",
            "Amount: €67.50",
            "Pay by: ",
            "Account holder: Theatre Ltd",
            "IBAN: DE02 1203 0000 0000 2020 51",
            "Payment reference: " + order.order());
  }

  @Test
  void shouldNotifyThatTheReservationHasExpired() {
    TestShop shop = TestShop.open(server, "expired");
    reserve(shop, shop.order("Stalls-A-1"));

    server.advance(Duration.ofDays(4));

    assertThat(mail(shop, 2)).contains("Reservation expired: Show", "Please do not send payment");
  }

  @Test
  void shouldRemindADayBeforeTheDeadline() {
    TestShop shop = TestShop.open(server, "reminded");
    Opened order = reserve(shop, shop.order("Stalls-A-1"));
    JsonObject shown = new JsonObject(server.get(shop.path("/orders/" + order.order())).body());
    // The deadline is the end of a day, so the time left depends on when the test runs.
    Duration left =
        Duration.between(
            Instant.parse(shown.getString("openedAt")),
            Instant.parse(shown.getJsonObject("awaited").getString("until")));

    server.advance(left.minusHours(23));

    assertThat(mail(shop, 2)).contains("Payment reminder: Show", "Amount: €67.50", "IBAN: ");
  }

  private static String extend(TestShop shop, Opened order, int days) {
    String until =
        Instant.parse(
                String.valueOf(server.get(shop.path("/orders/" + order.order())).json("openedAt")))
            .plus(Duration.ofDays(days))
            .toString();
    return step(shop, order, "extensions", "{'until':'" + until + "'}").body();
  }

  @Test
  void shouldKeepAnExtendedReservationUntilItsNewDeadline() {
    TestShop shop = TestShop.open(server, "extended");
    TestShop other = TestShop.open(server, "unextended");
    Opened order = reserve(shop, shop.order("Stalls-A-1"));
    reserve(other, other.order("Stalls-A-1"));
    extend(shop, order, 10);
    assertThat(mail(shop, 2)).contains("Your reservation: Show", "Pay by: ");

    server.advance(Duration.ofDays(4));
    assertThat(mail(other, 2)).contains("Reservation expired");
    assertThat(shop.state(order)).isEqualTo("confirmed");

    server.advance(Duration.ofHours(125));
    assertThat(mail(shop, 3)).contains("Payment reminder");
    server.advance(Duration.ofDays(1));
    assertThat(mail(shop, 4)).contains("Reservation expired");
  }

  @Test
  void shouldNotShortenAReservation() {
    TestShop shop = TestShop.open(server, "shortened");
    Opened order = reserve(shop, shop.order("Stalls-A-1"));

    assertThat(extend(shop, order, 1)).contains("VALUE_INVALID", "after the current deadline");
  }

  @Test
  void shouldNameTheStartTimeThatTheBuyerKnew() {
    TestShop shop = TestShop.open(server, "postponed");
    put(shop.path("/show"), "{'startsAt':'2099-03-05T22:00:00Z'}");
    reserve(shop, shop.order("Stalls-A-1"));
    put(shop.path("/show"), "{'startsAt':'2099-03-05T12:00:00Z'}");
    put(shop.path("/show"), "{'startsAt':'2099-03-05T21:00:00Z'}");

    succeeded(server.post(shop.path("/mails"), "{\"kind\":\"changed\"}"));

    assertThat(mail(shop, 2)).containsPattern("New start time: .*21:00.* \\(was .*22:00");
  }

  @Test
  void shouldNotifyOfANewTime() {
    TestShop shop = TestShop.open(server, "moved");
    reserve(shop, shop.order("Stalls-A-1"));
    put(shop.path("/show"), "{'startsAt':'2099-03-05T19:30:00Z'}");

    Response mailResponse = succeeded(server.post(shop.path("/mails"), "{\"kind\":\"changed\"}"));

    assertThat(mailResponse.number("buyers")).isEqualTo(1);
    assertThat(mail(shop, 2)).contains("Event update: Show", "5 March 2099", "Amount: €67.50");
  }

  @Test
  void shouldNameACancelledDateAndTheLowerAmount() {
    TestShop friday = TestShop.open(server, "run.friday");
    TestShop saturday = TestShop.open(server, "run.saturday");
    String token = friday.holdToken("Stalls-A-1");
    succeeded(saturday.hold(token, "Stalls-A-1"));
    reserve(friday, TestShop.opened(token, succeeded(friday.requestOrder(token))));

    put(saturday.path("/calling-off"), "{'note':'Storm.'}");

    assertThat(mail(friday, 2))
        .contains("This event has been cancelled", "Storm.", "Amount: €67.50");
  }

  @Test
  void shouldListTheSurplusOfATransferOfTheEarlierTotal() {
    TestShop shop = TestShop.open(server, "surplus");
    Opened order = reserve(shop, shop.order("Stalls-A-1", "Stalls-A-2"));
    succeeded(step(shop, order, "corrections", "{'returned':[{'label':'Stalls-A-2'}]}"));

    Response paid = succeeded(step(shop, order, "payments", "{'payment':'bank','amount':13400}"));

    assertThat(paid.json("state")).isEqualTo("captured");
    assertThat(paid.number("refundDue")).isEqualTo(6650);
    assertThat(server.get(shop.path("/settlement")).body()).contains("\"toReturn\":6650");
  }

  @Test
  void shouldGiveTicketsToAReservationThatBecameFree() {
    TestShop shop = TestShop.open(server, "free");
    String token = shop.holdToken("Stalls-A-1");
    String body = "{\"holdToken\":\"" + token + "\",\"withoutFees\":true}";
    Opened order =
        reserve(shop, TestShop.opened(token, succeeded(server.post(shop.path("/orders"), body))));

    succeeded(
        step(
            shop,
            order,
            "corrections",
            "{'returned':[{'label':'Stalls-A-1'}],'taken':[{'label':'Stalls-A-2','price':0}]}"));

    assertThat(mail(shop, 2)).contains("Your tickets");
    server.advance(Duration.ofDays(4));
    assertThat(shop.status("Stalls-A-2")).isEqualTo("booked");
  }

  @Test
  void shouldNotChangeAnAmountThatAShopHasAuthorised() {
    TestShop shop = TestShop.open(server, "authorised");
    Opened order = shop.order("Stalls-A-1", "Stalls-A-2");
    succeeded(step(shop, order, "confirmation", "{'payment':'card'}"));

    Response rejected = step(shop, order, "corrections", "{'returned':[{'label':'Stalls-A-2'}]}");

    assertThat(rejected.code()).isEqualTo("ORDER_STEP_NOT_POSSIBLE");
  }
}
