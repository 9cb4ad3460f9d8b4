package io.seatkeeper.server.restore.laterchanges;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.payment.stripe.StripeStatement.ProviderPayment;
import io.seatkeeper.testsupport.Until;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is to be asked after a cluster has gone back to a moment. */
class LaterSalesTest {
  @TempDir private Path directory;

  @Test
  void shouldListLaterPayersWhateverBecameOfTheEvent() throws Exception {
    Path copies = Files.createDirectory(directory.resolve("copies"));
    Opened later;
    Opened deleted;
    long moment;
    try (TestServer server = TestServer.start(directory.resolve("data"))) {
      backUp(server, copies);
      TestShop gala = TestShop.open(server, "gala");
      TestShop over = TestShop.open(server, "over");
      buy(gala, "Ada", "Stalls-A-1");
      moment = server.shard().read(ShardView::wallMillis);
      Until.holds("time goes on", () -> server.shard().read(ShardView::wallMillis) > moment);

      later = buy(gala, "=Zoë, \\\"Z\\\"", "Stalls-A-2", "Stalls-A-3");
      deleted = buy(over, "Bob", "Stalls-A-1");
      over.delete();
    }

    ByteArrayOutputStream table = new ByteArrayOutputStream();
    new LaterSalesReport(RestorePoint.find(copies, moment)).write(List.of(), table);

    assertThat(table.toString(UTF_8).lines())
        .hasSize(3)
        .first()
        .isEqualTo(
            "event,order,places,total,currency,payment,opened,name,mail,"
                + "change,source,state,state_before,returned,paid,refunded,method");
    assertThat(table.toString(UTF_8).lines().skip(1))
        .satisfiesExactly(
            row ->
                assertThat(row)
                    .startsWith("gala," + later.order() + ",Stalls-A-2; Stalls-A-3,134.00,EUR,")
                    .endsWith(
                        "Z,\"'=Zoë,"
                            + " \"\"Z\"\"\",buyer@example.org,sold,backup,captured,,,134.00,0.00,"),
            row ->
                assertThat(row)
                    .startsWith("over," + deleted.order() + ",Stalls-A-1,67.50,EUR,")
                    .endsWith("Z,Bob,buyer@example.org,sold,backup,captured,,,67.50,0.00,"));
  }

  @Test
  void shouldReadTheBackupThatReachesFurthest() throws Exception {
    Path copies = Files.createDirectory(directory.resolve("copies"));
    Opened later;
    long moment;
    TestServer first = TestServer.start(directory.resolve("data"));
    try (TestServer server = first) {
      backUp(server, copies);
      TestShop.open(server, "gala");
      moment = server.shard().read(ShardView::wallMillis);
      Until.holds("time goes on", () -> server.shard().read(ShardView::wallMillis) > moment);
    }
    // A node that stopped here, and whose folder sorts first.
    Path node = only(only(copies));
    DurableFiles.copyTree(node, node.resolveSibling("a-stopped-node"));
    try (TestServer server = first.joinedBy(TestServer.config(directory.resolve("data")))) {
      backUp(server, copies);
      later = buy(TestShop.open(server, "later"), "Ada", "Stalls-A-1");
    }

    ByteArrayOutputStream table = new ByteArrayOutputStream();
    new LaterSalesReport(RestorePoint.find(copies, moment)).write(List.of(), table);

    assertThat(table.toString(UTF_8)).contains(later.order());
  }

  @Test
  void shouldListLaterPaymentsMovesRefundsAndProviderOnlyPayments() throws Exception {
    Path copies = Files.createDirectory(directory.resolve("copies"));
    Map<String, String> expected = new HashMap<>();
    List<ProviderPayment> stripe = new ArrayList<>();
    long moment;
    try (TestServer server =
        TestServer.start(TestServer.adjustableConfig(directory.resolve("data")))) {
      backUp(server, copies);
      TestShop gala = TestShop.open(server, "gala");
      Opened unchanged = buy(gala, "Ada", "Stalls-A-1");
      Opened refunded = buy(gala, "Bob", "Stalls-A-2");
      Opened moved = buy(gala, "Cleo", "Stalls-A-3");
      Opened paid = gala.order("Stalls-A-4");
      succeeded(gala.step(paid, "confirmation", "{\"payment\":\"transfer\"}"));
      moment = server.restorePoint();

      succeeded(gala.step(refunded, "cancellation", "{}"));
      succeeded(gala.step(refunded, "refund", "{}"));
      succeeded(
          gala.step(
              moved,
              "corrections",
              "{\"returned\":[{\"label\":\"Stalls-A-3\"}],\"taken\":[{\"label\":\"Stalls-A-5\"}]}"));
      succeeded(gala.step(paid, "payments", "{\"payment\":\"transfer\"}"));
      Opened open = gala.order("Stalls-A-6");
      stripe.add(
          payment(unchanged.order(), (String) gala.getAsShop(unchanged).json("payment"), 1000));
      stripe.add(payment(paid.order(), "transfer", 0));
      stripe.add(payment(open.order(), "pi_1", 0));
      stripe.add(payment("UNKNOWN", "pi_2", 0));
      expected.put(refunded.order(), "|refunded,backup,refunded,captured,Stalls-A-2,67.50,67.50,");
      expected.put(
          moved.order(), "Stalls-A-5|moved,backup,captured,captured,Stalls-A-3,67.50,0.00,");
      expected.put(paid.order(), "|paid,backup,captured,confirmed,,67.50,0.00,");
      expected.put(unchanged.order(), "|refunded,provider,captured,captured,,67.50,10.00,");
      expected.put(open.order(), "Stalls-A-6|paid,provider,open,,,67.50,0.00,");
      expected.put("UNKNOWN", "|paid,provider,,,,67.50,0.00,");
    }

    ByteArrayOutputStream table = new ByteArrayOutputStream();
    new LaterSalesReport(RestorePoint.find(copies, moment)).write(stripe, table);

    assertThat(
            table
                .toString(UTF_8)
                .lines()
                .skip(1)
                .map(row -> row.split(",", 10))
                .collect(Collectors.toMap(row -> row[1], row -> row[2] + "|" + row[9])))
        .isEqualTo(expected);
  }

  private static ProviderPayment payment(String order, String payment, long refunded) {
    return new ProviderPayment(
        new OrderName("gala", order), payment, Instant.EPOCH, "EUR", 6750, refunded, "", false);
  }

  private static Path only(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findFirst().orElseThrow();
    }
  }

  private static void backUp(TestServer server, Path copies) {
    server.server().startBackup(new BackupSettings(copies, 50, BackupSettings.KEEP_MILLIS), "n1");
  }

  private static Opened buy(TestShop shop, String name, String... seats) {
    Opened order = shop.order(seats);
    String buyer = "{\"name\":\"%s\",\"mail\":\"buyer@example.org\"}".formatted(name);
    String path = shop.path("/orders/" + order.order() + "/buyer");
    succeeded(shop.server().put(path, buyer));
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    return order;
  }
}
