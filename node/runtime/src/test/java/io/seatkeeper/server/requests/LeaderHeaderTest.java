package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What load balancers go by when they send changes to the node that decides them. */
@Timeout(180)
@Tag("integration")
class LeaderHeaderTest {
  @TempDir Path directory;

  @Test
  void shouldSendTheLeaderHeaderFromOneOfTwoNodes() throws IOException {
    try (MovingNode first = new MovingNode(directory.resolve("first"));
        TestServer second = first.join(directory.resolve("second"))) {
      TestShop shop = TestShop.open(first.server(), "show");
      Until.holds("the second has the event", () -> second.get("/v1/events/show").status() == 200);
      String token = shop.holdToken("Stalls-A-1");

      // The lead may pass from one to the other between the two questions.
      Until.holds(
          "one says so, and the other does not",
          () -> leads(shop, token) != leads(shop.on(second), token));
      assertThat(Stream.of(first.server(), second))
          .noneMatch(
              node -> "true".equals(node.get("/v1/events/show").header("Seatkeeper-Leader")));
    }
  }

  @Test
  void shouldSendTheLeaderHeaderAtEachStepOfAnOrder() {
    try (TestServer server = TestServer.start(directory)) {
      TestShop shop = TestShop.open(server, "show");
      String token = shop.holdToken("Stalls-A-1");

      var opened = shop.requestOrder(token);
      TestShop.Opened order = TestShop.opened(token, opened);
      var buyer =
          server.put(shop.path("/orders/" + order.order() + "/buyer"), "{\"name\":\"Ada\"}");
      var paid = shop.pay(order, TestCard.SUCCEEDS);

      assertThat(Stream.of(opened, buyer, paid))
          .extracting(response -> response.header("Seatkeeper-Leader"))
          .containsOnly("true");
    }
  }

  private static boolean leads(TestShop shop, String token) {
    return "true".equals(shop.hold(token, "Stalls-A-1").header("Seatkeeper-Leader"));
  }
}
