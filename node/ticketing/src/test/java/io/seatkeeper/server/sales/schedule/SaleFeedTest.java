package io.seatkeeper.server.sales.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.Watching;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Where a sale stands, told to everybody who watches, over real connections. */
@Timeout(180)
class SaleFeedTest {
  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    server.createEvent("house-is-there");
  }

  @Test
  void shouldNotifyEveryWatcherOfAPause() throws Exception {
    server.createEvent("paused");
    List<Watching> watchers = new ArrayList<>();
    try {
      for (int watcher = 0; watcher < 20; watcher++) {
        watchers.add(new Watching(server, "paused"));
      }
      for (Watching watcher : watchers) {
        assertThat(watcher.nextSale()).containsEntry("state", "on-sale");
      }

      put("paused", "state", "{\"state\":\"paused\"}");

      for (Watching watcher : watchers) {
        assertThat(watcher.nextSale()).containsEntry("state", "paused");
      }
    } finally {
      for (Watching watcher : watchers) {
        watcher.close();
      }
    }
  }

  @Test
  void shouldNotifyWhenASaleIsAnnouncedAndWhenItOpensOnSchedule() throws Exception {
    server.post("/v1/events", "{\"key\":\"opening\",\"chart\":\"house\",\"draft\":true}");
    try (Watching watching = new Watching(server, "opening")) {
      assertThat(watching.nextSale()).containsEntry("state", "draft");
      put("opening", "schedule", "{\"onSaleAt\":\"" + Instant.now().plusSeconds(3_600) + "\"}");
      Map<String, Object> announced = watching.nextSale();
      put("opening", "schedule", "{\"onSaleAt\":\"" + Instant.now().plusMillis(600) + "\"}");
      Map<String, Object> opened = watching.nextSale();
      while ("scheduled".equals(opened.get("state"))) {
        opened = watching.nextSale();
      }

      assertThat(announced).containsEntry("state", "scheduled").containsEntry("opened", false);
      assertThat(announced.get("opensInMillis")).isInstanceOf(Long.class);
      assertThat(opened)
          .containsEntry("state", "on-sale")
          .containsEntry("opened", true)
          .containsEntry("opensInMillis", null);
    }
  }

  @Test
  void shouldNotifyWatchersOfPricesAndPriceChanges() throws Exception {
    server.createEvent("priced");
    try (Watching watching = new Watching(server, "priced")) {
      assertThat(watching.next("prices")).containsEntry("currency", "");
      String path = "/v1/events/priced/prices";

      Response set = server.put(path, TestShop.PRICES);

      assertThat(watching.next("prices")).isEqualTo(set.json());
    }
  }

  private static void put(String event, String what, String body) {
    Response done = server.put("/v1/events/" + event + "/sale/" + what, body);
    assertThat(done.status()).as(done.body()).isEqualTo(200);
  }
}
