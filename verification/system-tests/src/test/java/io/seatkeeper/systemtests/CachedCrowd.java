package io.seatkeeper.systemtests;

import io.seatkeeper.server.json.Base64Url;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulated visitors who send the requests of the queue page: they load its files, join the queue,
 * and poll its status. Half of them poll as slowly as a hidden tab. They share connections, as they
 * would behind a CDN.
 */
final class CachedCrowd implements AutoCloseable {

  private static final long TICK_MILLIS = 20;

  /** How often the page polls far from the head of the queue; a hidden tab waits longer. */
  static final int POLL_MILLIS = 5000;

  static final int POLL_SPREAD_MILLIS = 10_000;
  static final int HIDDEN_FACTOR = 2;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final HttpClient reading;
  private final HttpClient joining;
  private final String line;
  private volatile boolean isClosed;
  private final List<String> files;
  private final SplittableRandom random = new SplittableRandom(1);
  final AtomicInteger pages = new AtomicInteger();
  final AtomicInteger looks = new AtomicInteger();
  final AtomicInteger joined = new AtomicInteger();
  final Map<String, Integer> failures = new ConcurrentHashMap<>();

  /**
   * Creates visitors of the cache that listens on the port.
   *
   * @param files the page and all that it loads
   */
  CachedCrowd(int port, String event, List<String> files) {
    HttpClientOptions options =
        new HttpClientOptions().setDefaultHost("127.0.0.1").setDefaultPort(port);
    this.reading = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(64));
    this.joining = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(1000));
    this.line = "/v1/events/" + event + "/line";
    this.files = files;
  }

  /** Lets the people arrive at an even rate. */
  void come(int people, Duration within) {
    long startNanos = System.nanoTime();
    AtomicInteger came = new AtomicInteger();
    vertx.setPeriodic(
        TICK_MILLIS,
        _ -> {
          long due = Math.min(people, people * (System.nanoTime() - startNanos) / within.toNanos());
          while (came.get() < due) {
            visit(came.getAndIncrement());
          }
        });
  }

  private void visit(int person) {
    Future<?> loaded = Future.succeededFuture();
    for (String file : files) {
      loaded = loaded.compose(_ -> ask(reading, HttpMethod.GET, file, "", pages));
    }
    String slip = Base64Url.of(ByteBuffer.allocate(32).putInt(person).array());
    loaded
        .compose(_ -> look(person))
        .compose(_ -> ask(joining, HttpMethod.POST, line, "{\"slip\":\"" + slip + "\"}", joined));
  }

  private Future<?> look(int person) {
    long millis =
        (POLL_MILLIS + random.nextLong(POLL_SPREAD_MILLIS)) * (person % 2 == 0 ? 1 : HIDDEN_FACTOR);
    return ask(reading, HttpMethod.GET, line, "", looks)
        .onComplete(_ -> vertx.setTimer(millis, _ -> look(person)));
  }

  private Future<?> ask(
      HttpClient client, HttpMethod method, String path, String body, AtomicInteger done) {
    if (isClosed) {
      return Promise.promise().future();
    }
    return client
        .request(method, path)
        .compose(request -> {
          request.putHeader("accept-encoding", "gzip").putHeader("accept-language", "en");
          return (body.isEmpty()
                  ? request.send()
                  : request.putHeader("content-type", "application/json").send(Buffer.buffer(body)))
              .compose(answer -> answer.end().map(answer.statusCode()));
        })
        .onFailure(failure -> failures.merge(method + " " + failure, 1, Integer::sum))
        .onSuccess(status -> {
          if (status / 100 == 2) {
            done.incrementAndGet();
          } else {
            failures.merge(method + " " + status, 1, Integer::sum);
          }
        });
  }

  @Override
  public void close() {
    isClosed = true;
    vertx.close().await();
  }
}
