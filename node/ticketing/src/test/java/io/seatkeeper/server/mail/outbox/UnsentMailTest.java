package io.seatkeeper.server.mail.outbox;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.FaultyMailProxy;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mails that a server does not take, or of which nobody knows whether it has. */
@Tag("integration")
class UnsentMailTest {
  private static final String MAIL = "ada@example.org";
  private static final String FAILURES = "/v1/mails/failures";
  private static final String WAITS = "seatkeeper_mail_waiting 1";

  @TempDir private Path directory;

  private static Opened bought(TestShop shop, String seat, String mail) {
    Opened order = shop.order(seat);
    say(shop, order, mail);
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    return order;
  }

  private static void say(TestShop shop, Opened order, String mail) {
    TestServer server = shop.server();
    String path = shop.path("/orders/" + order.order() + "/buyer");
    String body = "{\"name\":\"Ada\",\"mail\":\"" + mail + "\"}";
    succeeded(server.put(path, body));
  }

  /** What the box office says of an order's mails. */
  private static String mails(TestShop shop, Opened order) {
    Response buyer = shop.server().get(shop.path("/orders/" + order.order() + "/buyer"));
    return buyer.list("mails").toString();
  }

  private ServerConfig config(int port) {
    return TestServer.adjustableConfig(directory)
        .withMail(TestMailServer.settings(port, "https://t.example"));
  }

  @Test
  void shouldSendOnceTheMailServerIsBack() {
    int port;
    try (TestMailServer smtp = TestMailServer.open()) {
      port = smtp.port();
    }
    try (TestServer server = TestServer.start(config(port))) {
      TestShop shop = TestShop.open(server, "away");
      Opened order = bought(shop, "Stalls-A-1", MAIL);
      Until.holds("it waits", () -> mails(shop, order).contains("waiting"));
      assertThat(shop.state(order)).isEqualTo("captured");

      try (TestMailServer smtp = TestMailServer.at(port)) {
        server.advanceUntil("it is there", Duration.ofSeconds(1), () -> smtp.emails().size() == 1);
        Until.holds("the office knows", () -> mails(shop, order).contains("state=sent"));
      }
    }
  }

  @Test
  void shouldResendUnderTheSameIdWhenANodeStopsBeforeTheAcknowledgement() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp)) {
      hindered.mute(true);
      TestServer first = TestServer.start(config(hindered.port()));
      TestShop shop = TestShop.open(first, "ended");
      Opened order = bought(shop, "Stalls-A-1", MAIL);
      Until.holds("it has arrived", () -> smtp.emails().size() == 1);
      assertThat(mails(shop, order)).contains("waiting");
      first.close();
      hindered.mute(false);

      try (TestServer second = first.joinedBy(config(hindered.port()))) {
        Until.holds("it has arrived again", () -> smtp.emails().size() == 2);
        TestShop later = shop.on(second);
        Until.holds("the office knows", () -> mails(later, order).contains("state=sent"));
      }

      List<Received> letters = smtp.emails();
      assertThat(letters).hasSize(2);
      assertThat(letters.getFirst().header("Message-ID"))
          .matches("<[0-9a-f]{32}@example\\.org>")
          .isEqualTo(letters.getLast().header("Message-ID"));
    }
  }

  @Test
  void shouldShowAnAddressThatIsRejectedAndWriteToTheCorrectedOne() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        TestServer server = TestServer.start(config(hindered.port()))) {
      hindered.reject(MAIL, "550 5.1.1 No such user here");
      TestShop shop = TestShop.open(server, "refused");
      Opened order = bought(shop, "Stalls-A-1", MAIL);
      Until.holds("it is refused", () -> mails(shop, order).contains("state=refused"));
      assertThat(mails(shop, order)).contains("550 5.1.1 No such user here");

      say(shop, order, "ada@example.com");

      server.advanceUntil("it is there", Duration.ofSeconds(1), () -> smtp.emails().size() == 1);
      assertThat(smtp.emails().getFirst().header("To")).isEqualTo("ada@example.com");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"554 5.2.0 Quota exceeded", "554 Message rejected"})
  void shouldRetryWhenAnEmailIsRejectedButNotItsAddress(String words) throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        TestServer server = TestServer.start(config(hindered.port()))) {
      hindered.rejectLetters(MAIL, words);
      TestShop shop = TestShop.open(server, "quota");
      Opened order = bought(shop, "Stalls-A-1", MAIL);
      Until.holds("the office knows why it waits", () -> mails(shop, order).contains(words));
      assertThat(mails(shop, order)).contains("state=waiting");
      Until.holds("it is counted", () -> isPutOff(server));

      hindered.rejectLetters("nobody", "");

      server.advanceUntil("it is there", Duration.ofSeconds(1), () -> smtp.emails().size() == 1);
      Until.holds("the office knows", () -> mails(shop, order).contains("state=sent"));
    }
  }

  @Test
  void shouldReportASendingLimitUntilItLifts() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        TestServer server = TestServer.start(config(hindered.port()))) {
      hindered.rejectLetters(MAIL, "454 Throttling failure: Daily message quota exceeded");
      bought(TestShop.open(server, "throttled"), "Stalls-A-1", MAIL);
      Until.holds(
          "it is reported",
          () -> server.get("/metrics").body().contains("\nseatkeeper_mail_throttled 1"));

      hindered.rejectLetters("nobody", "");

      server.advanceUntil("it is there", Duration.ofSeconds(1), () -> smtp.emails().size() == 1);
      Until.holds(
          "it is over",
          () -> server.get("/metrics").body().contains("\nseatkeeper_mail_throttled 0"));
    }
  }

  @Test
  void shouldReachOthersWhenALimitTurnsOutToBeAboutSomeRecipients() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        TestServer server = TestServer.start(config(hindered.port()))) {
      hindered.reject("@example.org", "450 4.7.1 Rate limited");
      TestShop shop = TestShop.open(server, "some");
      IntStream.rangeClosed(1, 8).forEach(seat -> bought(shop, "Stalls-A-" + seat, seat + MAIL));

      bought(shop, "Stalls-B-1", "grace@example.com");

      server.advanceUntil("it is there", Duration.ofSeconds(5), () -> smtp.emails().size() == 1);
    }
  }

  private static boolean isPutOff(TestServer server) {
    return server.get("/metrics").body().contains("seatkeeper_mail_put_off 1");
  }

  @Test
  void shouldSendToOthersWhileOneEmailIsRejected() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        TestServer server = TestServer.start(config(hindered.port()))) {
      hindered.reject(MAIL, "550 5.7.1 Message refused by policy");
      TestShop shop = TestShop.open(server, "policy");
      Opened order = bought(shop, "Stalls-A-1", MAIL);
      Until.holds("it was refused", () -> mails(shop, order).contains("by policy"));

      bought(shop, "Stalls-A-2", "grace@example.org");

      Until.holds("the other one is there", () -> smtp.emails().size() == 1);
      assertThat(mails(shop, order)).contains("state=waiting");
    }
  }

  @Test
  void shouldLogInWithTheCurrentToken() throws IOException {
    Path token = Files.writeString(directory.resolve("mail.token"), "old\n");
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp)) {
      hindered.admit("tickets@example.org", "new");
      MailSettings settings = TestMailServer.settings(hindered.port(), token);
      try (TestServer server =
          TestServer.start(TestServer.adjustableConfig(directory).withMail(settings))) {
        TestShop shop = TestShop.open(server, "token");
        Opened order = bought(shop, "Stalls-A-1", MAIL);
        Until.holds("it was refused", () -> server.get("/metrics").body().contains(WAITS));
        assertThat(mails(shop, order)).contains("state=waiting");

        Files.writeString(token, "new\n");

        server.advanceUntil("it is there", Duration.ofSeconds(1), () -> smtp.emails().size() == 1);
      }
    }
  }

  @Test
  void shouldBlameNoAddressWhileTheServerDoesNotKnowTheSender() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        TestServer server = TestServer.start(config(hindered.port()))) {
      hindered.reject(MAIL, "554 5.7.1 Relay access denied");
      TestShop shop = TestShop.open(server, "unknown");
      Opened order = bought(shop, "Stalls-A-1", MAIL);
      Until.holds("it waits", () -> mails(shop, order).contains("waiting"));

      hindered.reject("nobody", "");

      server.advanceUntil("it is there", Duration.ofSeconds(1), () -> smtp.emails().size() == 1);
    }
  }

  @Test
  void shouldListFailedEmailsAndResendOneOrAll() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        TestServer server = TestServer.start(config(hindered.port()))) {
      hindered.reject("@example.org", "550 5.1.1 No such user here");
      TestShop shop = TestShop.open(server, "failed");
      Opened order = bought(shop, "Stalls-A-1", MAIL);
      bought(shop, "Stalls-A-2", "grace@example.org");
      bought(shop, "Stalls-A-3", "alan@example.org");
      Until.holds("all are listed", () -> server.get(FAILURES).number("total") == 3);
      assertThat(server.get(FAILURES).body()).contains(order.order(), MAIL, "No such user here");
      hindered.reject("nobody", "");

      Response one = server.post(FAILURES + "/retries", "{\"order\":\"" + order.order() + "\"}");
      assertThat(one.number("buyers")).isEqualTo(1);
      Until.holds("it has arrived", () -> smtp.emails().size() == 1);
      assertThat(smtp.emails().getFirst().header("To")).isEqualTo(MAIL);

      assertThat(server.post(FAILURES + "/retries", "{}").number("buyers")).isEqualTo(2);
      Until.holds("all have arrived", () -> smtp.emails().size() == 3);
      assertThat(server.get(FAILURES).list("items")).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://tickets.example:8443, tickets.example",
    "http://localhost:8080, example.org",
    "http://192.168.0.7, example.org"
  })
  void shouldGreetWithAPublicDomain(String pages, String name) throws Exception {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp);
        SmtpClient client = new SmtpClient(TestMailServer.settings(hindered.port(), pages))) {
      client.sendOn(
          0,
          new EmailMessage(
              "1@example.org", MAIL, "Hello", new EmailBody(), "en", null, "", null, List.of()));

      assertThat(hindered.greeting()).isEqualTo("EHLO " + name);
    }
  }
}
