package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data nodes behind a gateway, each polled twice a second for readiness. */
final class DataNodes {
  private static final Logger LOG = LoggerFactory.getLogger(DataNodes.class);
  private static final long EVERY_MILLIS = 500;
  private static final long ANSWER_MILLIS = 1_000;
  private static final int YES = 200;
  private static final int NO = 503;

  private final List<DataNode> all;
  private final LeaderCache leaderCache;

  DataNodes(List<String> addresses, TimeSource time) {
    this.leaderCache = new LeaderCache(time::nanos);
    all = addresses.stream().map(DataNode::new).toList();
  }

  List<DataNode> all() {
    return all;
  }

  LeaderCache leaders() {
    return leaderCache;
  }

  /** Begins to ask. */
  void watch(Vertx vertx, HttpClient client, boolean tls) {
    all.forEach(node -> ask(client, tls, node));
    vertx.setPeriodic(EVERY_MILLIS, _ -> all.forEach(node -> ask(client, tls, node)));
    vertx.setPeriodic(EVERY_MILLIS, _ -> leaderCache.tidy());
  }

  private static void ask(HttpClient client, boolean tls, DataNode node) {
    // A build that does not know the question knows an older one, which says no more often.
    status(client, tls, node, "/health/serving")
        .compose(
            status ->
                status == YES || status == NO
                    ? Future.succeededFuture(status)
                    : status(client, tls, node, "/health/ready"))
        .onComplete(
            answer -> {
              boolean ready = answer.succeeded() && answer.result() == YES;
              if (ready != node.isReady()) {
                LOG.info(
                    "Data node {} is {}{}",
                    node.address(),
                    ready ? "ready" : "not ready",
                    answer.failed() ? ": " + answer.cause().getMessage() : "");
              }
              node.ready(ready);
            });
  }

  private static Future<Integer> status(
      HttpClient client, boolean tls, DataNode node, String question) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.GET)
            .setHost(node.host())
            .setPort(node.port())
            .setSsl(tls)
            .setURI(question)
            .setTimeout(ANSWER_MILLIS);
    return client
        .request(options)
        .compose(HttpClientRequest::send)
        .map(HttpClientResponse::statusCode);
  }

  /** How many are ready. */
  long ready() {
    return all.stream().filter(DataNode::isReady).count();
  }

  /**
   * The ready node with the least of that sort under way of those that were not tried, one that is
   * suspect only where all are; null for none.
   */
  @Nullable DataNode choose(TrafficClass trafficClass, Collection<DataNode> tried) {
    int turn = ThreadLocalRandom.current().nextInt(all.size());
    return IntStream.range(0, all.size())
        .mapToObj(place -> all.get((place + turn) % all.size()))
        .filter(node -> node.isReady() && !tried.contains(node))
        .min(
            Comparator.comparing(DataNode::isSuspect)
                .thenComparingInt(node -> node.underWay(trafficClass)))
        .orElse(null);
  }
}
