package io.seatkeeper.server.mail.outbox;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class MailBacklogTest {
  private static final int ORDERS = 2 * MailResults.BATCH + 3;

  @TempDir private Path directory;

  @Test
  void shouldSendAndRecordEachEmailOfABacklogOnce() {
    int port;
    try (TestMailServer smtp = TestMailServer.open()) {
      port = smtp.port();
    }
    try (TestServer server =
        TestServer.start(
            TestServer.adjustableConfig(directory)
                .withMail(TestMailServer.settings(port, "https://t.example")))) {
      List<String> addresses = new ArrayList<>();
      for (int order = 0; order < ORDERS; order++) {
        addresses.add("buyer" + order + "@example.org");
        buy(TestShop.open(server, "date-" + order), addresses.getLast());
      }

      try (TestMailServer smtp = TestMailServer.at(port)) {
        server.advanceUntil("one is sent", Duration.ofSeconds(1), () -> !smtp.emails().isEmpty());
        Until.holds(
            "all are recorded", () -> hasMetric(server, "seatkeeper_mail_sent_total " + ORDERS));
        Until.holds("none waits", () -> hasMetric(server, "seatkeeper_mail_waiting 0"));

        assertThat(smtp.emails())
            .extracting(letter -> letter.header("To"))
            .containsExactlyInAnyOrderElementsOf(addresses);
      }
    }
  }

  private static boolean hasMetric(TestServer server, String sample) {
    return server.get("/metrics").body().contains(sample);
  }

  private static void buy(TestShop shop, String address) {
    TestServer server = shop.server();
    Opened order = shop.order("Stalls-A-1");
    String buyer = "{\"name\":\"Ada\",\"mail\":\"" + address + "\"}";
    String path = shop.path("/orders/" + order.order() + "/buyer");
    succeeded(server.put(path, buyer));
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
  }
}
