package io.seatkeeper.server.gateway;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A server on a port of its own that says it is ready and treats requests as a test wants. */
final class FakeDataNode implements AutoCloseable {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger ignoredChecks = new AtomicInteger();
  private final HttpServer server;
  private volatile Handler<HttpServerRequest> treatment = request -> request.response().end("well");
  private volatile int serving = 200;
  private volatile int ready = 200;
  private volatile boolean silent;

  FakeDataNode(Vertx vertx) {
    server =
        vertx
            .createHttpServer()
            .requestHandler(this::handle)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  private void handle(HttpServerRequest request) {
    if (request.path().startsWith("/health/")) {
      if (silent) {
        ignoredChecks.incrementAndGet();
        return;
      }
      int status = request.path().equals("/health/serving") ? serving : ready;
      request.response().setStatusCode(status).end();
      return;
    }
    request
        .body()
        .onSuccess(body -> {
          requests.add(request.method() + " " + request.uri() + " " + body);
          treatment.handle(request);
        });
  }

  /** What it answers whether it serves, and whether it is ready. */
  void health(int itServes, int itIsReady) {
    serving = itServes;
    ready = itIsReady;
  }

  FakeDataNode treating(Handler<HttpServerRequest> other) {
    treatment = other;
    return this;
  }

  /** It takes a request and is gone without a word. */
  FakeDataNode dying() {
    return treating(request -> request.connection().close());
  }

  /** Responds to nothing any more, but closes no connection, as after a power failure. */
  void silence() {
    treatment = _ -> {};
    silent = true;
  }

  int ignoredChecks() {
    return ignoredChecks.get();
  }

  List<String> requests() {
    return requests;
  }

  String address() {
    return "127.0.0.1:" + server.actualPort();
  }

  @Override
  public void close() {
    server.close().toCompletionStage().toCompletableFuture().join();
  }
}
