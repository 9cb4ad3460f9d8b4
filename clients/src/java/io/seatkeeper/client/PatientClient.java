package io.seatkeeper.client;

import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Asks again as docs/developers/api.md says. The generated classes take no other hook than a whole
 * client.
 */
final class PatientClient extends HttpClient {
  private static final String KEY = "Idempotency-Key";
  private static final long FIRST_PAUSE_MILLIS = 250;
  private static final long MAX_PAUSE_MILLIS = 8000;

  private final HttpClient once;
  private final List<URI> nodes;
  private final Duration timeout;

  /** The node that has answered last. */
  private volatile int current;

  PatientClient(HttpClient once, List<URI> nodes, Duration timeout) {
    this.once = once;
    this.nodes = nodes;
    this.timeout = timeout;
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    HttpRequest.Builder again = HttpRequest.newBuilder(request, (name, value) -> true);
    if (!request.method().equals("GET") && request.headers().firstValue(KEY).isEmpty()) {
      again.header(KEY, UUID.randomUUID().toString());
    }
    URI requestUri = request.uri();
    String target =
        requestUri.getRawPath()
            + (requestUri.getRawQuery() == null ? "" : "?" + requestUri.getRawQuery());
    long endNanos = System.nanoTime() + timeout.toNanos();
    int node = current;
    for (long pauseMillis = FIRST_PAUSE_MILLIS;
        ;
        pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS)) {
      boolean last = System.nanoTime() - endNanos >= 0;
      long minMillis = 0;
      try {
        HttpResponse<T> answer =
            once.send(
                again.uri(nodes.get(node).resolve(target)).build(),
                head ->
                    last || isFinal(head.statusCode())
                        ? handler.apply(head)
                        : HttpResponse.BodySubscribers.replacing(null));
        if (last || isFinal(answer.statusCode())) {
          current = node;
          return answer;
        }
        minMillis =
            1000
                * answer
                    .headers()
                    .firstValue("Retry-After")
                    .filter(text -> text.matches("[0-9]{1,3}"))
                    .map(Long::parseLong)
                    .orElse(0L);
      } catch (IOException e) {
        if (last) {
          throw e;
        }
      }
      node = (node + 1) % nodes.size();
      Thread.sleep(
          (long)
              (Math.max(pauseMillis, minMillis) * ThreadLocalRandom.current().nextDouble(1, 1.5)));
    }
  }

  /** 202 is a payment that is still under way. */
  private static boolean isFinal(int status) {
    return status != 202 && status != 429 && status < 500;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    return sendAsync(request, handler, null);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, PushPromiseHandler<T> pushes) {
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException("The calls of this library block."));
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return once.cookieHandler();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return once.connectTimeout();
  }

  @Override
  public Redirect followRedirects() {
    return once.followRedirects();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return once.proxy();
  }

  @Override
  public SSLContext sslContext() {
    return once.sslContext();
  }

  @Override
  public SSLParameters sslParameters() {
    return once.sslParameters();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return once.authenticator();
  }

  @Override
  public Version version() {
    return once.version();
  }

  @Override
  public Optional<Executor> executor() {
    return once.executor();
  }
}
