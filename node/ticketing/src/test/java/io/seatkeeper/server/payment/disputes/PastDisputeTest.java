package io.seatkeeper.server.payment.disputes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dispute that was lost while an earlier release ran, which only kept it. */
class PastDisputeTest {
  @Test
  void shouldOweNothingAnyMoreAfterAnUpgrade(@TempDir Path directory) {
    TestServer before = TestServer.start(directory);
    try (before) {
      TestShop shop = TestShop.open(before, "gala");
      Opened order = shop.buy("Stalls-A-1");
      String payment = String.valueOf(shop.getAsShop(order).json("payment"));
      succeeded(shop.step(order, "cancellation", "{}"));
      assertThat(shop.getAsShop(order).number("refundDue")).isEqualTo(6750);
      storeLostDispute(before, order, payment);
    }

    try (TestServer after = before.joinedBy(TestServer.adjustableConfig(directory))) {
      after.advanceUntil(
          "nothing is due",
          Duration.ofSeconds(5),
          () -> after.get("/v1/refunds-due").list("items").isEmpty());
    }
  }

  @Test
  void shouldReduceAnArchivedOrder(@TempDir Path directory) {
    TestServer before = TestServer.start(directory);
    TestShop shop = TestShop.open(before, "gala");
    Opened order = shop.order("Stalls-A-1");
    try (before) {
      succeeded(shop.pay(order, TestCard.SUCCEEDS));
      TestArchives.all(before, "gala");
      storeLostDispute(before, order, String.valueOf(shop.getAsShop(order).json("payment")));
    }

    try (TestServer after = before.joinedBy(TestServer.adjustableConfig(directory))) {
      after.advanceUntil(
          "the dispute is recorded",
          Duration.ofSeconds(5),
          () -> shop.on(after).getAsShop(order).body().contains("dispute/dp_1"));
    }
  }

  @Test
  void shouldNotEraseABuyerBeforeTheBankHasDecided(@TempDir Path directory) {
    try (TestServer server = TestServer.start(directory)) {
      TestShop shop = TestShop.open(server, "gala");
      Opened order = shop.buy("Stalls-A-1");
      String buyer = shop.path("/orders/" + order.order() + "/buyer");
      succeeded(server.put(buyer, "{\"name\":\"Ada\"}"));

      storeDispute(
          server, order, String.valueOf(shop.getAsShop(order).json("payment")), "answered");

      assertThat(server.delete(buyer).code()).isEqualTo("BUYER_UNSETTLED");
    }
  }

  private static void storeLostDispute(TestServer server, Opened order, String payment) {
    storeDispute(server, order, payment, "lost");
  }

  private static void storeDispute(TestServer server, Opened order, String payment, String state) {
    String kept =
        """
        {"event":"gala","order":"%s","payment":"%s","state":"%s","reason":"fraudulent",
         "amount":6750,"currency":"EUR","openedAt":"2026-11-01T10:00:00Z"}
        """
            .formatted(order.order(), payment, state);
    String workspace = server.shard().read(view -> view.workspaces().getFirst().workspace());
    StoreDocument store =
        new StoreDocument(workspace, "dispute/dp_1", 0, Bytes.copyOf(kept.getBytes(UTF_8)));
    assertThat(server.shard().submit(Request.unkeyed(store)).join().outcome())
        .isInstanceOf(DocumentStored.class);
  }
}
