package io.seatkeeper.server.accounting.receipts;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.accounting.receipts.WordingHistory.WordingVersion;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No live receipt is issued without a seller. */
class DeferredReceiptTest {
  @AutoClose private TestServer server;
  private TestResale gala;

  @BeforeEach
  void start(@TempDir Path directory) {
    server =
        TestServer.start(TestServer.adjustableConfig(directory).withWorkspace("main", Mode.LIVE));
    gala = TestResale.open(server, "gala", 4);
  }

  private void nameSeller(String name) {
    succeeded(server.put("/v1/seller", JsonObject.of("name", name).encode()));
  }

  private Response receipt(Opened order) {
    return succeeded(server.get(gala.path(order, "/receipt")));
  }

  @Test
  void shouldIssueADeferredReceiptInTheNameOfTheFirstSeller() {
    Opened order = gala.sell("ada@example.org", "A-1");
    succeeded(server.put("/v1/seller", "{\"terms\":\"https://club.example/terms\"}"));
    assertThat(receipt(order).json("state")).isEqualTo("deferred");
    assertThat(receipt(order).list("receipts")).isEmpty();
    assertThat(server.get(gala.path(order, "/receipt.pdf")).code()).isEqualTo("RECEIPT_NOT_READY");

    nameSeller("First Ltd");
    String issued = receipt(order).body();
    nameSeller("Second Ltd");

    assertThat(issued).contains("First Ltd", "GALA-000001");
    assertThat(receipt(order).body()).isEqualTo(issued);
  }

  @Test
  void shouldWaitAgainAfterTheSellerWasRemoved() {
    nameSeller("First Ltd");
    Opened before = gala.sell("ada@example.org", "A-1");
    nameSeller(" ");

    Opened after = gala.sell("bob@example.org", "A-2");

    assertThat(receipt(before).body()).contains("First Ltd");
    assertThat(receipt(after).json("state")).isEqualTo("deferred");
  }

  /**
   * Submits only the commands, as an earlier release does, or a payment that is past its checks.
   */
  private Opened payUnchecked(Opened order) {
    int event =
        server.shard().read(view -> Objects.requireNonNull(view.eventByKey("gala")).event());
    server.shard().submit(Request.unkeyed(new ConfirmOrder(event, order.order(), "charge"))).join();
    server
        .shard()
        .submit(Request.unkeyed(new RecordPayment(event, order.order(), "charge")))
        .join();
    return order;
  }

  /** Stores the mark as a payment does while another shard's clock is an hour ahead. */
  private void markByAClockThatIsAhead() {
    long ahead = server.time().millis() + Duration.ofHours(1).toMillis();
    WordingHistory marked =
        WordingHistory.NONE
            .withVersion(new WordingVersion(ahead, null, ReceiptSeller.NONE))
            .withSellerRequired();
    String name = ReceiptWordingArchive.KIND.prefix() + ReceiptWordingArchive.SELLER;
    server
        .router()
        .catalogue()
        .submit(
            Request.unkeyed(
                DocumentStore.replaceCommand("main", name, WordingHistory.class, marked)))
        .join();
  }

  @Test
  void shouldWaitAlthoughItsShardsClockIsBehindTheMark() {
    Opened old = payUnchecked(gala.shop().order("A-1"));
    String issued = receipt(old).body();
    markByAClockThatIsAhead();

    Opened order = gala.sell("ada@example.org", "A-2");

    assertThat(receipt(order).json("state")).isEqualTo("deferred");
    nameSeller("First Ltd");
    assertThat(receipt(order).body()).contains("First Ltd", "GALA-000002");
    assertThat(receipt(old).body()).isEqualTo(issued);
  }

  @Test
  void shouldNameTheNewSellerAlthoughItsShardsClockIsBehindTheMark() {
    markByAClockThatIsAhead();
    nameSeller("First Ltd");

    Opened order = gala.sell("ada@example.org", "A-1");

    assertThat(receipt(order).body()).contains("First Ltd", "GALA-000001");
  }

  @Test
  void shouldKeepItsSellerThroughAChangeBeforeTheClockPassesTheMark() {
    markByAClockThatIsAhead();
    Opened order = gala.sell("ada@example.org", "A-1");
    nameSeller("First Ltd");
    String issued = receipt(order).body();

    nameSeller("Second Ltd");

    assertThat(receipt(order).body()).isEqualTo(issued).contains("First Ltd");
  }

  @Test
  void shouldWaitIfTheSellerIsRemovedDuringThePayment() {
    nameSeller("First Ltd");
    Opened order = gala.shop().order("A-1");
    nameSeller(" ");

    assertThat(receipt(payUnchecked(order)).json("state")).isEqualTo("deferred");
  }

  @Test
  void shouldReadOldReceiptsWithoutASellerWithoutWritingToTheLog() {
    Opened old = payUnchecked(gala.shop().order("A-1"));
    server.advance(Duration.ofMinutes(2));
    succeeded(receipt(old));
    long before = server.shard().status().index();

    for (int read = 0; read < 50; read++) {
      succeeded(receipt(old));
    }

    assertThat(server.shard().status().index() - before).isLessThan(50);
  }

  @Test
  void shouldKeepAReceiptThatAnEarlierReleaseIssuedWithoutASeller() {
    Opened old = payUnchecked(gala.shop().order("A-1"));
    String issued = receipt(old).body();

    gala.sell("ada@example.org", "A-2");
    nameSeller("First Ltd");

    assertThat(issued).contains("GALA-000001");
    assertThat(receipt(old).body()).isEqualTo(issued);
  }
}
