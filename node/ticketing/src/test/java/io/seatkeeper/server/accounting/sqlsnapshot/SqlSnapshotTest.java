package io.seatkeeper.server.accounting.sqlsnapshot;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlSnapshotTest {
  @TempDir static Path directory;

  private static Path file;
  private static Opened paid;

  @BeforeAll
  static void download() throws IOException, InterruptedException {
    file = directory.resolve("sales.sqlite");
    try (TestServer server = TestServer.start(directory.resolve("data"))) {
      TestShop purged = TestShop.open(server, "purged");
      succeeded(purged.pay(purged.order("Stalls-A-1"), TestCard.SUCCEEDS));
      purged.delete();
      succeeded(server.delete("/v1/deleted-events/purged"));
      TestShop gala = TestShop.open(server, "gala");
      succeeded(server.put(gala.path("/show"), "{\"startsAt\":\"2099-03-05T20:30:00+01:00\"}"));
      paid = gala.buy("Stalls-A-1", "Stalls-A-2");
      succeeded(
          server.put(
              gala.path("/orders/" + paid.order() + "/buyer"),
              "{\"name\":\"Lovelace\",\"mail\":\"ada@example.org\"}"));
      succeeded(TestShop.uploadScans(server, "gala", 0, 1));
      try (InputStream download = server.download("/v1/sales.sqlite")) {
        Files.copy(download, file);
      }
      Until.holds("its file is deleted", () -> !Files.exists(server.readModel().resolve("tmp")));
    }
  }

  private static List<String> rows(String columns, String rest) throws SQLException {
    try (Sql sql = Sql.open(file, List.of(), () -> false)) {
      return sql.list("SELECT concat_ws(' ', " + columns + ") " + rest, row -> row.getString(1));
    }
  }

  @Test
  void shouldHaveActiveAndPurgedEvents() throws SQLException {
    assertThat(rows("key, status, booked, starts_at", "FROM events"))
        .containsExactly("purged purged 1", "gala active 2 2099-03-05T19:30:00Z");
  }

  @Test
  void shouldHaveOrdersWithTheirAmounts() throws SQLException {
    assertThat(
            rows(
                "state, currency, total, paid, payment_method",
                "FROM orders WHERE reference = '" + paid.order() + "'"))
        .containsExactly("captured EUR 13400 13400 card");
  }

  @Test
  void shouldJoinLinesToTheirEvents() throws SQLException {
    assertThat(
            rows(
                "key, seat, ticket_type, price, fee",
                "FROM order_lines JOIN events ON id = event_id"))
        .containsExactlyInAnyOrder(
            "purged Stalls-A-1 Adult 6500 150",
            "gala Stalls-A-1 Adult 6500 150",
            "gala Stalls-A-2 Adult 6500 150");
  }

  @Test
  void shouldExportEachScanWithItsActionEntranceAndTime() throws SQLException {
    assertThat(rows("action, entrance, scanned_at", "FROM scans"))
        .containsExactly("in North 2027-01-15T08:00:00Z");
  }

  @Test
  void shouldHaveNoPersonalDataAndNoOrderKeys() throws IOException {
    assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("Lovelace", "ada@", paid.key());
  }

  @Test
  void shouldDocumentEveryColumn() throws IOException, SQLException {
    String manual = Files.readString(Repository.path("docs/developers/sql-snapshot.md"));

    assertThat(rows("c.name", "FROM sqlite_schema t, pragma_table_info(t.name) c"))
        .allMatch(column -> manual.contains("`" + column + "`"));
  }
}
