package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpRequest;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many who come at once. */
class NewcomersTest {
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
      send(port, REQUEST);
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
  void shouldServeOnlyPurchasesAndHealthChecksAheadOfTheCrowd(String request, boolean served)
      throws IOException {
    Newcomers newcomers = new Newcomers(withoutTimers(), true);
    List<String> seen = new CopyOnWriteArrayList<>();
    AtomicInteger read = new AtomicInteger();
    int port =
        vertx
            .createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
            .connectionHandler(
                connection -> {
                  countRequests(connection, read);
                  newcomers.came(connection);
                })
            .requestHandler(each -> seen.add(each.method() + " " + each.uri()))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    for (int number = 0; number < CROWD; number++) {
      send(port, REQUEST);
    }
    Until.holds("the crowd's requests are read", () -> read.get() == CROWD);

    send(port, (request + " HTTP/1.1\r\nhost: here\r\n\r\n").getBytes(US_ASCII));
    Until.holds("the request is read", () -> read.get() == CROWD + 1);

    assertThat(seen).hasSizeLessThan(CROWD);
    assertThat(seen.contains(request)).isEqualTo(served);
  }

  /** The next turn never comes. */
  private static Vertx withoutTimers() {
    return (Vertx)
        Proxy.newProxyInstance(
            Vertx.class.getClassLoader(), new Class<?>[] {Vertx.class}, (_, _, _) -> 0L);
  }

  /** Counts each request after the handlers behind this one have had it. */
  private static void countRequests(HttpConnection connection, AtomicInteger count) {
    ChannelHandler counter =
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext here, Object message) {
            here.fireChannelRead(message);
            count.addAndGet(message instanceof HttpRequest ? 1 : 0);
          }
        };
    ((ConnectionBase) connection).channel().pipeline().addBefore("handler", "counter", counter);
  }

  private void send(int port, byte[] request) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    sockets.add(socket);
    socket.setSoTimeout(20_000);
    socket.getOutputStream().write(request);
  }

  /** One event loop, as each listener has one. */
  private int listen() {
    return vertx
        .createHttpServer()
        .connectionHandler(new Newcomers(vertx, true)::came)
        .requestHandler(request -> request.response().end())
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }
}
