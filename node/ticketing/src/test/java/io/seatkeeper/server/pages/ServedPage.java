package io.seatkeeper.server.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.pages.listing.EventListingSource;
import io.seatkeeper.server.payment.PageSalePolicy;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.route.PageAudience;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.testsupport.HttpCalls;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The pages as a node serves them, without the node. */
final class ServedPage implements AutoCloseable {
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = HttpClient.newHttpClient();
  private final int port;

  ServedPage() {
    PageHandler page =
        new PageHandler(
            AllowedOrigins.of(List.of("https://shop.example")),
            PageAudience.EVERYBODY,
            event ->
                event.equals("unread-show")
                    ? CompletableFuture.failedStage(new IllegalStateException("no leader"))
                    : CompletableFuture.completedStage(
                        event.equals("live-show") ? "" : "pk_test_abc"),
            event -> !event.equals("show"),
            new Shops(),
            EventListingSource.NONE,
            new PageTexts(),
            new PageSalePolicy(Providers.builtIn(TimeSource.SYSTEM), false),
            () -> false,
            () -> true,
            () -> PageTheme.NONE);
    this.port =
        vertx
            .createHttpServer()
            .requestHandler(page)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
  }

  /** Knows all events but one. */
  private static final class Shops implements ShopRedirectKeys {
    @Override
    public String queueKey(String event) {
      return event.equals("nothing") ? "" : "pk_live_line";
    }

    @Override
    public String freePass(String event) {
      return "pass-for-" + event;
    }
  }

  int port() {
    return port;
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  HttpResponse<byte[]> send(HttpRequest.Builder request) {
    return HttpCalls.send(client, request.build(), BodyHandlers.ofByteArray());
  }

  HttpResponse<byte[]> get(String path) {
    return send(request(path));
  }

  static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), UTF_8);
  }

  static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  @Override
  public void close() {
    var _ = vertx.close().toCompletionStage().toCompletableFuture().join();
    client.close();
  }
}
