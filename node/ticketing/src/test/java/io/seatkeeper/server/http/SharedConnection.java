package io.seatkeeper.server.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** One HTTP/2 connection with the requests of several people, as a CDN has it. */
public final class SharedConnection implements AutoCloseable {
  private final HttpClientAgent client;
  private final HttpClientConnection connection;
  private final int port;
  private volatile boolean closed;

  private SharedConnection(HttpClientAgent client, int port) {
    this.client = client;
    this.port = port;
    this.connection =
        done(client.connect(new HttpConnectOptions().setHost("localhost").setPort(port)));
    connection.closeHandler(_ -> closed = true);
  }

  /** Over TLS, to whatever certificate. */
  public static SharedConnection secured(Vertx vertx, int port) {
    return new SharedConnection(
        vertx.createHttpClient(
            new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setSsl(true)
                .setUseAlpn(true)
                .setTrustAll(true)
                .setVerifyHost(false)),
        port);
  }

  /** In plain text, to a server that expects it. */
  public static SharedConnection plain(Vertx vertx, int port) {
    return new SharedConnection(
        vertx.createHttpClient(
            new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)),
        port);
  }

  /** Whether the server, or anything else, has closed it. */
  public boolean isClosed() {
    return closed;
  }

  /** A request that was not sent yet. */
  public HttpClientRequest request(HttpMethod method, String path, Map<String, String> headers) {
    RequestOptions options =
        new RequestOptions().setMethod(method).setHost("localhost").setPort(port).setURI(path);
    headers.forEach(options::putHeader);
    return done(connection.request(options));
  }

  /** The head of the answer to a GET, of which nothing is read. */
  public HttpClientResponse unread(String path, Map<String, String> headers) {
    return done(
        request(HttpMethod.GET, path, headers)
            .send()
            .map(answer -> {
              answer.exceptionHandler(_ -> {});
              answer.pause();
              return answer;
            }));
  }

  /** Somebody who reads an answer without an end, and counts what comes. */
  public AtomicLong watch(String path, Map<String, String> headers) {
    AtomicLong bytes = new AtomicLong();
    done(
        request(HttpMethod.GET, path, headers)
            .send()
            .map(answer -> {
              answer.exceptionHandler(_ -> {});
              return answer.handler((Buffer piece) -> bytes.addAndGet(piece.length()));
            }));
    return bytes;
  }

  /** Waits for what comes about on the connection's loop. */
  public static <T> T done(Future<T> future) {
    try {
      return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    done(client.close());
  }
}
