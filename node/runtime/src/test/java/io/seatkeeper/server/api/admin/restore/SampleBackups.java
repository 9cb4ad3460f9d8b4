package io.seatkeeper.server.api.admin.restore;

import static io.seatkeeper.server.http.TestShop.sound;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestHouse;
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
    server.awaitPeople();
    TestShop gala = TestShop.open(server, "gala");
    addHistory(server);
    server.backUpTo(full);
    server.close();
    // Each start begins new files of entries.
    for (int seat = 1; seat <= 3; seat++) {
      server = server.joinedBy(config);
      server.awaitPeople();
      server
          .server()
          .startBackup(new BackupSettings(continuous, 200, YEAR_MILLIS, encryption), "n1");
      buy(gala.on(server), "Stalls-A-" + seat);
      server.closeWithBackup();
    }
    if (!encryption.isEnabled()) {
      return new SampleBackups(full, continuous);
    }
    encryption.encryptBackup(full, directory.resolve("encrypted"));
    return new SampleBackups(directory.resolve("encrypted"), continuous);
  }

  /** An archived event, a purged one with an order, and an audit log of several segments. */
  private static void addHistory(TestServer server) {
    TestShop purged = TestShop.open(server, "purged");
    buy(purged, "Stalls-A-1");
    purged.delete();
    sound(server.delete("/v1/deleted-events/purged"));

    TestHouse house = new TestHouse(1, 100, 0, 0, 0);
    sound(server.post("/v1/charts/row", new String(house.drawing(), UTF_8)));
    sound(server.post("/v1/events", "{\"key\":\"old\",\"chart\":\"row\",\"name\":\"Old\"}"));
    String seats = JsonObject.of("objects", house.seatLabels(), "order", "x".repeat(60)).encode();
    for (int round = 0; round < 16; round++) {
      sound(server.post("/v1/events/old/bookings", seats));
      sound(server.post("/v1/events/old/releases", seats));
    }
    TestArchives.all(server, "old");
  }

  private static void buy(TestShop shop, String seat) {
    TestShop.Opened order = shop.order(seat);
    sound(
        shop.server()
            .put(
                shop.path("/orders/" + order.order() + "/buyer"),
                "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}"));
    sound(shop.step(order, "payments", "{\"payment\":\"charge-" + order.order() + "\"}"));
  }
}
