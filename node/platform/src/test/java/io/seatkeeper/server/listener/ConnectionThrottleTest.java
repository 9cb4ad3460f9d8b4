package io.seatkeeper.server.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many who come at once. */
class ConnectionThrottleTest {
  private static final int MANY = 1000;
  private static final int CROWD = 50;
  private static final byte[] REQUEST = "GET / HTTP/1.1\r\nhost: here\r\n\r\n".getBytes(US_ASCII);
  private static final String OK = "HTTP/1.1 200";

  private final Vertx vertx = Vertx.vertx();
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    vertx.close().await();
  }

  @Test
  void shouldServeEverybodyInTheEnd() throws IOException {
    int port = listen();
    for (int number = 0; number < MANY; number++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
      sockets.add(socket);
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(REQUEST);
    }

    for (Socket socket : sockets) {
      assertThat(new String(socket.getInputStream().readNBytes(OK.length()), US_ASCII))
          .isEqualTo(OK);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET /health/serving, true",
    "GET /metrics, true",
    "POST /v1/events/show/bookings, true",
    "POST /v1/events/show/holds, true",
    "DELETE /v1/hold-tokens/abc, true",
    "GET /e/show, false",
    "POST /v1/hold-tokens, false",
    "POST /v1/events/show/line, false"
  })
  void shouldServeOnlyPurchasesAndHealthChecksAheadOfTheCrowd(String request, boolean served) {
    ConnectionThrottle connectionThrottle = new ConnectionThrottle(true);
    for (int number = 0; number < CROWD; number++) {
      connect(connectionThrottle, "GET /");
    }

    EmbeddedChannel last = connect(connectionThrottle, request);

    assertThat(last.inboundMessages()).hasSize(served ? 1 : 0);
  }

  /** A connection whose clock stands still, so that the next turn never comes. */
  private static EmbeddedChannel connect(ConnectionThrottle connectionThrottle, String request) {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    channel.pipeline().addLast("handler", new ChannelInboundHandlerAdapter());
    connectionThrottle.onConnection(channel);
    String[] words = request.split(" ", -1);
    channel.writeInbound(
        new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(words[0]), words[1]));
    return channel;
  }

  /** One event loop, as each listener has one. */
  private int listen() {
    ConnectionThrottle connectionThrottle = new ConnectionThrottle(true);
    return vertx
        .createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
        .connectionHandler(
            connection -> connectionThrottle.onConnection(((ConnectionBase) connection).channel()))
        .requestHandler(request -> request.response().end())
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }
}
