package io.seatkeeper.systemtests;

import io.seatkeeper.systemtests.Buyers.Heard;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Retries a request on the nodes in turn. */
final class RetryingShop {
  private static final int CONNECTIONS = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final Semaphore connections = new Semaphore(CONNECTIONS, true);
  private final Buyers shop;
  private final List<URI> nodes;
  private final AtomicInteger turn = new AtomicInteger();

  RetryingShop(Buyers shop, List<URI> nodes) {
    this.shop = shop;
    this.nodes = nodes;
  }

  Heard post(String path, String key, String json) {
    return ask(node -> shop.post(node, path, key, json));
  }

  Heard put(String path, String json) {
    return ask(node -> shop.put(node, path, json));
  }

  JsonObject get(String path) {
    return ask(node -> shop.get(node, path + "?consistency=linearizable")).json();
  }

  Heard ask(Function<URI, Heard> request) {
    AtomicReference<Heard> heard = new AtomicReference<>();
    connections.acquireUninterruptibly();
    try {
      Until.holds(
          "a node answers",
          TIMEOUT,
          () -> {
            Heard response = request.apply(nodes.get(turn.incrementAndGet() % nodes.size()));
            heard.set(response);
            return !response.temporary() && response.status() != 429;
          });
    } finally {
      connections.release();
    }
    return Objects.requireNonNull(heard.get());
  }
}
