package io.seatkeeper.server.restore.offline;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestBackups;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A full and a continuous backup that have every kind of file. */
record SampleBackups(Path full, Path continuous) {
  private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();

  static SampleBackups make(Path directory, BackupEncryption encryption)
      throws IOException, InterruptedException {
    Path continuous = Files.createDirectories(directory.resolve("continuous"));
    Path full = directory.resolve("full");
    ServerConfig config = TestServer.config(directory.resolve("data"));
    TestServer server = TestServer.start(config);
    server.awaitPersonalData();
    TestShop gala = TestShop.open(server, "gala");
    addHistory(server);
    TestBackups.write(server, full, encryption);
    server.close();
    // Each start begins new files of entries.
    for (int seat = 1; seat <= 3; seat++) {
      server = server.joinedBy(config);
      server.awaitPersonalData();
      server
          .server()
          .startBackup(new BackupSettings(continuous, 200, YEAR_MILLIS, encryption), "n1");
      buy(gala.on(server), "Stalls-A-" + seat);
      server.closeWithBackup();
    }
    return new SampleBackups(full, continuous);
  }

  /** An archived event, a purged one with an order, and an audit log of several segments. */
  private static void addHistory(TestServer server) {
    TestShop purged = TestShop.open(server, "purged");
    buy(purged, "Stalls-A-1");
    purged.delete();
    succeeded(server.delete("/v1/deleted-events/purged"));

    GeneratedVenue venue = new GeneratedVenue(1, 100, 0, 0, 0);
    succeeded(server.post("/v1/charts/row", new String(venue.drawing(), UTF_8)));
    succeeded(server.post("/v1/events", "{\"key\":\"old\",\"chart\":\"row\",\"name\":\"Old\"}"));
    String seats = JsonObject.of("objects", venue.seatLabels(), "order", "x".repeat(60)).encode();
    for (int round = 0; round < 16; round++) {
      succeeded(server.post("/v1/events/old/bookings", seats));
      succeeded(server.post("/v1/events/old/releases", seats));
    }
    TestArchives.all(server, "old");
  }

  private static void buy(TestShop shop, String seat) {
    TestShop.Opened order = shop.order(seat);
    succeeded(
        shop.server()
            .put(
                shop.path("/orders/" + order.order() + "/buyer"),
                "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}"));
    succeeded(shop.step(order, "payments", "{\"payment\":\"charge-" + order.order() + "\"}"));
  }
}
