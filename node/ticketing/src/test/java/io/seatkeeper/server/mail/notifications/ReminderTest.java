package io.seatkeeper.server.mail.notifications;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each show can have its own time for the reminder. */
@Tag("integration")
class ReminderTest {
  @TempDir Path directory;

  /** A show of tomorrow with a buyer who has got the tickets. */
  private static TestShop show(TestServer server, String event) {
    TestShop shop = TestShop.open(server, event);
    Opened order = shop.buy("Stalls-A-1");
    String path = shop.path("/orders/" + order.order() + "/buyer");
    put(server, path, "{\"mail\":\"" + event + "@example.org\"}");
    Until.holds("it was sent", () -> server.get(path).body().contains("\"sent\""));
    String begins = Instant.now().plus(24, ChronoUnit.HOURS).toString();
    put(server, shop.path("/show"), "{\"startsAt\":\"" + begins + "\"}");
    return shop;
  }

  private static Response put(TestServer server, String path, String body) {
    return succeeded(server.put(path, body));
  }

  /** The buyer comes on another date. */
  private static void move(TestServer server, TestShop shop, String later) {
    TestShop.open(server, later);
    String places =
        """
        {"returned":[{"label":"Stalls-A-1"}],"taken":[{"label":"Stalls-A-3","event":"%s"}]}
        """
            .formatted(later);
    String order = shop.orderOf("Stalls-A-1");
    succeeded(server.post(shop.path("/orders/" + order + "/corrections"), places));
  }

  private static void remind(TestServer server, TestShop shop, int hours) {
    put(server, shop.path("/mails/reminder"), "{\"hours\":" + hours + "}");
  }

  @Test
  void shouldRemindByEachShowsOwnSetting() {
    try (TestMailServer smtp = TestMailServer.open()) {
      ServerConfig config =
          TestServer.config(directory).withMail(smtp.settings("https://tickets.example.org"));
      TestServer first = TestServer.start(config);
      show(first, "as-all");
      remind(first, show(first, "never"), 0);
      remind(first, show(first, "later"), 2);
      move(first, show(first, "moved"), "moved.later");
      put(first, "/v1/mails/reminder", "{\"hours\":24}");
      first.close();

      // A node looks for shows that begin soon when it begins to lead.
      try (TestServer _ = first.joinedBy(config)) {
        Until.holds(
            "one is reminded",
            () ->
                smtp.emails().stream().anyMatch(letter -> letter.subject().startsWith("Reminder")));
      }

      assertThat(smtp.emails())
          .filteredOn(letter -> letter.subject().startsWith("Reminder"))
          .extracting(letter -> letter.header("To"))
          .containsExactly("as-all@example.org");
    }
  }

  @Test
  void shouldReportTheEffectiveReminderHours() {
    try (TestServer server = TestServer.start(directory)) {
      TestShop shop = TestShop.open(server, "own");
      put(server, "/v1/mails/reminder", "{\"hours\":24}");
      String path = shop.path("/mails/reminder");

      assertThat(server.get(path).json()).containsEntry("hours", 24L).containsEntry("own", false);
      remind(server, shop, 48);
      assertThat(server.get(path).json()).containsEntry("hours", 48L).containsEntry("own", true);
      succeeded(server.delete(path));
      assertThat(server.get(path).json()).containsEntry("hours", 24L).containsEntry("own", false);
    }
  }

  @Test
  void shouldRemindOfFurtherDatesAsOfTheFirst() {
    try (TestServer server = TestServer.start(directory)) {
      TestShop shop = TestShop.open(server, "run");
      put(server, shop.path("/show"), "{\"startsAt\":\"2099-03-05T19:30:00Z\"}");
      remind(server, shop, 48);

      String dates = "{\"dates\":[{\"startsAt\":\"2099-03-06T19:30:00Z\"}]}";
      succeeded(server.post(shop.path("/copies"), dates));

      assertThat(server.get("/v1/events/run-2099-03-06/mails/reminder").number("hours"))
          .isEqualTo(48);
    }
  }
}
