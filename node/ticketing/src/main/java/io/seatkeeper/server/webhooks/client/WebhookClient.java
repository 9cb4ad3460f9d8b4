package io.seatkeeper.server.webhooks.client;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.retry.RetryAfter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Posts webhook messages on a dedicated thread, so that no request waits for a slow receiver. */
public final class WebhookClient implements AutoCloseable {
  /** Messages that may be on their way to one address at once. */
  public static final int MAX_IN_FLIGHT = 8;

  private static final int CONNECT_MILLIS = 5_000;
  private static final long TIMEOUT_SECONDS = 15;
  private static final int MAX_FETCHED = 16_384;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int UNAVAILABLE = 503;

  private final TimeSource time;
  private final WebhookUrlPolicy webhookUrlPolicy;
  private @Nullable Vertx vertx;
  private @Nullable HttpClient client;

  public WebhookClient(WebhookUrlPolicy webhookUrlPolicy, TimeSource time) {
    this.time = time;
    this.webhookUrlPolicy = webhookUrlPolicy;
  }

  /**
   * The result of a delivery attempt.
   *
   * @param status the HTTP status; 0 if there was no response
   * @param fault the reason for no response: {@code address}, {@code connection}, {@code
   *     certificate} or {@code silence}; otherwise empty
   * @param retryAfter the delay that the receiver requested; zero for none
   */
  public record Receipt(int status, String fault, Duration retryAfter) {
    public Receipt(int status, String fault) {
      this(status, fault, Duration.ZERO);
    }

    /** Whether the receiver wants no messages at all for now. */
    public boolean isThrottled() {
      return status == TOO_MANY_REQUESTS || (status == UNAVAILABLE && retryAfter.isPositive());
    }

    public boolean isDelivered() {
      return status / 100 == 2;
    }
  }

  /** Sends a message and waits for the response. Does not follow redirects. */
  public Receipt send(String url, WebhookSecret secret, String id, byte[] body)
      throws InterruptedException {
    try {
      URI uri = WebhookUrlPolicy.parseUrl(url);
      Receipt receipt = new Receipt(0, "address");
      for (InetAddress address : webhookUrlPolicy.resolve(uri)) {
        receipt = send(requestOptions(uri, address, secret, id, body), body);
        if (!receipt.fault.equals("connection")) {
          break;
        }
      }
      return receipt;
    } catch (WebhookUrlPolicy.RejectedUrlException _) {
      return new Receipt(0, "address");
    }
  }

  /** Reads a short document from an address; empty when there is none, whatever the reason. */
  public String fetch(String url) throws InterruptedException {
    try {
      URI uri = WebhookUrlPolicy.parseUrl(url);
      for (InetAddress address : webhookUrlPolicy.resolve(uri)) {
        String text = fetch(requestOptions(uri, address));
        if (!text.isEmpty()) {
          return text;
        }
      }
      return "";
    } catch (WebhookUrlPolicy.RejectedUrlException _) {
      return "";
    }
  }

  private String fetch(RequestOptions options) throws InterruptedException {
    Buffer body = Buffer.buffer();
    Future<HttpClientRequest> requestFuture = client().request(options);
    Future<Void> completion =
        requestFuture.compose(request ->
            request
                .exceptionHandler(_ -> {})
                .send()
                .compose(response ->
                    response
                        .handler(part ->
                            body.appendBuffer(body.length() < MAX_FETCHED ? part : Buffer.buffer()))
                        .end()));
    try {
      completion
          .toCompletionStage()
          .toCompletableFuture()
          .get(CONNECT_MILLIS, TimeUnit.MILLISECONDS);
      return body.toString();
    } catch (ExecutionException | TimeoutException _) {
      requestFuture.onSuccess(HttpClientRequest::reset);
      return "";
    }
  }

  private RequestOptions requestOptions(
      URI uri, InetAddress address, WebhookSecret secret, String id, byte[] body) {
    long seconds = time.millis() / 1000;
    return requestOptions(uri, address)
        .setMethod(HttpMethod.POST)
        .putHeader("content-type", "application/json")
        .putHeader("webhook-id", id)
        .putHeader("webhook-timestamp", Long.toString(seconds))
        .putHeader("webhook-signature", secret.signature(id, seconds, body));
  }

  private static RequestOptions requestOptions(URI uri, InetAddress address) {
    boolean secure = WebhookUrlPolicy.isSecure(uri);
    int port = uri.getPort() >= 0 ? uri.getPort() : secure ? 443 : 80;
    URI ascii = URI.create(uri.toASCIIString());
    String path = ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath();
    return new RequestOptions()
        .setServer(SocketAddress.inetSocketAddress(port, address.getHostAddress()))
        .setHost(uri.getHost())
        .setPort(port)
        .setSsl(secure)
        .setURI(ascii.getRawQuery() == null ? path : path + "?" + ascii.getRawQuery())
        .setConnectTimeout(CONNECT_MILLIS)
        .putHeader("user-agent", "Seatkeeper");
  }

  private Receipt send(RequestOptions options, byte[] body) throws InterruptedException {
    Future<HttpClientRequest> requestFuture = client().request(options);
    Future<Receipt> completion =
        requestFuture.compose(request ->
            request
                .exceptionHandler(_ -> {})
                .send(Buffer.buffer(body))
                // The body is read and dropped: a receiver can make it as long as it likes.
                .compose(response -> response.handler(_ -> {}).end().map(receipt(response))));
    try {
      return completion
          .toCompletionStage()
          .toCompletableFuture()
          .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      return new Receipt(0, e.getCause() instanceof SSLException ? "certificate" : "connection");
    } catch (TimeoutException _) {
      requestFuture.onSuccess(HttpClientRequest::reset);
      return new Receipt(0, "silence");
    }
  }

  private Receipt receipt(HttpClientResponse response) {
    Duration retryAfter = RetryAfter.parse(response.getHeader(RetryAfter.HEADER), time.instant());
    return new Receipt(response.statusCode(), "", retryAfter);
  }

  /** Most nodes have no webhooks, and need no thread for them. */
  private synchronized HttpClient client() {
    HttpClient httpClient = client;
    if (httpClient == null) {
      vertx =
          Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setInternalBlockingPoolSize(2));
      // Shorter than servers keep a connection, or a message would meet one that is just closed.
      httpClient =
          vertx.createHttpClient(
              new HttpClientOptions().setKeepAliveTimeout(2),
              new PoolOptions().setHttp1MaxSize(4 * MAX_IN_FLIGHT));
      client = httpClient;
    }
    return httpClient;
  }

  @Override
  public synchronized void close() {
    if (vertx != null) {
      var _ = vertx.close();
    }
  }
}
