package io.seatkeeper.server.mail.notifications;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether an event's page sells to somebody who says no mail address. */
@Tag("integration")
class AskedMailTest {
  @TempDir private Path directory;

  private static Object asksMail(TestServer server, String event) {
    return server.get("/v1/events/" + event + "/payment-ways").json("asksMail");
  }

  @Test
  void shouldRequireAnEmailAddressUnlessTheOrganiserMakesItOptional() {
    try (TestMailServer smtp = TestMailServer.open();
        TestServer server = smtp.serverIn(directory)) {
      TestShop.open(server, "gala");
      assertThat(asksMail(server, "gala")).isEqualTo(true);

      succeeded(server.patch("/v1/events/gala", "{\"settings\":{\"mailOptional\":true}}"));

      assertThat(asksMail(server, "gala")).isEqualTo(false);
      assertThat(server.get("/v1/events/gala").json("settings").toString())
          .contains("mailOptional=true");
    }
  }

  @Test
  void shouldKeepTheSettingForFurtherDates() {
    try (TestMailServer smtp = TestMailServer.open();
        TestServer server = smtp.serverIn(directory)) {
      TestShop.open(server, "gala");
      succeeded(server.patch("/v1/events/gala", "{\"settings\":{\"mailOptional\":true}}"));

      succeeded(
          server.post(
              "/v1/events/gala/copies", "{\"dates\":[{\"startsAt\":\"2040-03-06T19:30:00Z\"}]}"));

      assertThat(asksMail(server, "gala-2040-03-06")).isEqualTo(false);
    }
  }

  @Test
  void shouldRequireNoAddressWhenNoMailIsSent() {
    try (TestServer server = TestServer.start(directory)) {
      TestShop.open(server, "gala");

      assertThat(asksMail(server, "gala")).isEqualTo(false);
    }
  }

  @Test
  void shouldSellToApiClientsWithoutAnEmailAddress() {
    try (TestMailServer smtp = TestMailServer.open();
        TestServer server = smtp.serverIn(directory)) {
      TestShop shop = TestShop.open(server, "gala");

      assertThat(shop.pay(shop.order("Stalls-A-1"), TestCard.SUCCEEDS).json("state"))
          .isEqualTo("captured");
    }
  }
}
