package io.seatkeeper.server.api.payments;

import static io.seatkeeper.server.http.TestShop.sound;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.PaperStored;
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
  void shouldOweNothingAnyMoreAfterAnUpgrade(@TempDir Path directory) throws Exception {
    TestServer before = TestServer.start(directory);
    try (before) {
      TestShop shop = TestShop.open(before, "gala");
      Opened order = shop.order("Stalls-A-1");
      sound(shop.pay(order, TestCard.SUCCEEDS));
      String payment = String.valueOf(shop.known(order).json("payment"));
      sound(shop.step(order, "cancellation", "{}"));
      assertThat(shop.known(order).number("refundDue")).isEqualTo(6750);
      String kept =
          """
          {"event":"gala","order":"%s","payment":"%s","state":"lost","reason":"fraudulent",
           "amount":6750,"currency":"EUR","openedAt":"2026-11-01T10:00:00Z"}
          """
              .formatted(order.order(), payment);
      String workspace = before.shard().read(view -> view.workspaces().getFirst().workspace());
      StorePaper store =
          new StorePaper(workspace, "dispute/dp_1", 0, Bytes.copyOf(kept.getBytes(UTF_8)));
      assertThat(
              before.shard().submit(Request.unkeyed(store)).toCompletableFuture().get().outcome())
          .isInstanceOf(PaperStored.class);
    }

    try (TestServer after = before.joinedBy(TestServer.adjustableConfig(directory))) {
      after.advanceUntil(
          "nothing is due",
          Duration.ofSeconds(5),
          () -> after.get("/v1/refunds-due").list("items").isEmpty());
    }
  }
}
