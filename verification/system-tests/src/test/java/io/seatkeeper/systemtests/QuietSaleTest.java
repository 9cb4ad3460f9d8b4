package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.systemtests.lab.Balancer;
import io.seatkeeper.testbed.faults.SlowLink;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Load balancers that keep idle connections for a minute or for ten, and purchases every 70 to 80
 * seconds. All times are a hundredth of that.
 */
@Timeout(120)
final class QuietSaleTest {
  private static final int MINUTE_MILLIS = 600;
  private static final int FEWEST_MILLIS = 700;
  private static final int MAX_MILLIS = 800;
  private static final int PURCHASES = 24;
  private static final HttpBounds USUAL = HttpBounds.DEFAULT;

  /** A connection that is closed is heard of later, as between machines. */
  private static final Duration ONE_WAY = Duration.ofMillis(10);

  @TempDir private Path folder;
  private final HttpClient client = HttpClient.newHttpClient();
  private TestServer server;

  @BeforeEach
  void start() {
    RateLimits usual = RateLimits.DEFAULT;
    server =
        TestServer.start(
            TestServer.config(folder.resolve("data"))
                .withBounds(USUAL.keeping(USUAL.idleMillis() / 100, USUAL.proxyIdleMillis() / 100))
                .withLimits(
                    new RateLimits(
                        Rate.UNLIMITED,
                        usual.liveAddress(),
                        Rate.UNLIMITED,
                        usual.testAddress(),
                        usual.publicKey(),
                        usual.admission(),
                        TrustedProxies.of(List.of("127.0.0.1")),
                        false)));
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  @Test
  void shouldRespondToEachPurchaseAfterAnIdleMinute() throws Exception {
    InetSocketAddress node = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    try (ExecutorService buyers = Executors.newVirtualThreadPerTaskExecutor();
        SlowLink link = SlowLink.to(node, ONE_WAY);
        Balancer quick = haproxy("quick", link, MINUTE_MILLIS);
        Balancer slow = haproxy("slow", link, 10 * MINUTE_MILLIS);
        Balancer quickNginx = nginx("quick-nginx", link, MINUTE_MILLIS);
        Balancer slowNginx = nginx("slow-nginx", link, 10 * MINUTE_MILLIS)) {
      List<Future<List<Integer>>> all = new ArrayList<>();
      for (Balancer balancer : List.of(quick, slow, quickNginx, slowNginx)) {
        Until.holds("it listens", () -> status(balancer) > 0);
        all.add(buyers.submit(() -> buy(balancer)));
      }

      for (Future<List<Integer>> statuses : all) {
        assertThat(statuses.get(100, TimeUnit.SECONDS)).hasSize(PURCHASES).containsOnly(201);
      }
    }
  }

  private Balancer haproxy(String name, SlowLink link, int keepMillis) throws IOException {
    return Balancer.haproxy(folder.resolve(name), link.address().getPort(), keepMillis);
  }

  private Balancer nginx(String name, SlowLink link, int keepMillis) throws IOException {
    return Balancer.nginx(folder.resolve(name), link.address().getPort(), keepMillis);
  }

  private List<Integer> buy(Balancer balancer) {
    List<Integer> statuses = new ArrayList<>();
    for (int purchase = 0; purchase < PURCHASES; purchase++) {
      int quietMillis = FEWEST_MILLIS + (MAX_MILLIS - FEWEST_MILLIS) * purchase / (PURCHASES - 1);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(quietMillis));
      statuses.add(status(balancer));
    }
    return statuses;
  }

  /** What beginning a purchase is answered; 0 for nothing. */
  private int status(Balancer balancer) {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + balancer.port() + "/v1/hold-tokens"))
            .header("authorization", "Bearer " + server.publicKey())
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString("{}"))
            .build();
    return HttpCalls.status(client, request);
  }
}
