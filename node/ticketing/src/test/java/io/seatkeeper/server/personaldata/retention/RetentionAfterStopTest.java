package io.seatkeeper.server.personaldata.retention;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that starts after a long stop has a purge and erasures to catch up with. */
class RetentionAfterStopTest {
  @TempDir private Path directory;

  private final AdjustableTime time = new AdjustableTime();
  @AutoClose private TestServer server;
  private TestShop shop;
  private Opened order;

  @BeforeEach
  void start() {
    ServerConfig config = TestServer.config(directory);
    server = TestServer.start(config.withNode(config.node().withTime(time)));
    shop = TestShop.open(server, "gala");
    Instant start = time.instant().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
    succeeded(server.put(shop.path("/show"), "{\"startsAt\":\"" + start + "\"}"));
    order = shop.order("Stalls-A-1");
    succeeded(server.put(buyer(), "{\"name\":\"Ada\"}"));
    succeeded(shop.step(order, "payments", "{\"payment\":\"charge-1\"}"));
  }

  @Test
  void shouldServeBuyersAsSoonAsItIsReady() {
    succeeded(shop.step(order, "cancellation", "{}"));

    restartAfter(33);

    assertThat(server.get("/health/ready").status()).isEqualTo(200);
    assertThat(server.server().node().personalData().isOpen()).isTrue();
    assertThat(succeeded(server.get(buyer())).json("name")).isEqualTo("Ada");
  }

  @Test
  void shouldEraseABuyerWhoBecameDueMeanwhile() {
    restartAfter(33);

    awaitErasure();
  }

  @Test
  void shouldApplyARuleThatWasSetJustBeforeTheStop() {
    succeeded(server.put("/v1/people/rule", "{\"days\":5}"));

    restartAfter(10);

    awaitErasure();
  }

  private void restartAfter(int days) {
    server.close();
    time.advance(Duration.ofDays(days));
    server = server.joinedBy(server.server().config());
  }

  private void awaitErasure() {
    Until.holds("she is erased", () -> "".equals(succeeded(server.get(buyer())).json("name")));
  }

  private String buyer() {
    return shop.path("/orders/" + order.order() + "/buyer");
  }
}
