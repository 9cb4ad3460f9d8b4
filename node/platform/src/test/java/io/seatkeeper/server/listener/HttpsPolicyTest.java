package io.seatkeeper.server.listener;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.pipeline.RequestListener;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.TrustedProxies;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plain port of a process that also serves HTTPS. Peers' addresses are simulated. */
final class HttpsPolicyTest {
  private static final String OWN_ADDRESS = "192.0.2.1";
  private static final String STRANGER = "192.0.2.2";
  private static final String PROXY = "192.0.2.3";
  private static final String OPERATOR_KEY = "sk_live_" + "o".repeat(32);
  private static final String SECRET_KEY = "sk_live_" + "s".repeat(32);
  private static final String WITH_KEY = "GET /v1/events|authorization: Bearer " + SECRET_KEY;
  private static final String SERVED = "HTTP/1.1 200";
  private static final String REJECTED = "HTTP/1.1 403";

  private final Vertx vertx = Vertx.vertx();
  private HttpsAddress https = host -> HttpsAddress.origin(host, 8443);
  private String host = "tickets.example";

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /v1/events|cookie: seatkeeper-session=1",
        "POST /admin/session",
        "POST /admin/password"
      })
  void shouldRejectSessionsAndPasswordsAndNameTheAddress(String request) throws IOException {
    assertThat(send(STRANGER, request))
        .startsWith(REJECTED)
        .contains("HTTPS_REQUIRED", "https://tickets.example:8443");
  }

  @Test
  void shouldRejectASecretKeyWhateverTheStrangerClaims() throws IOException {
    String claims = "|x-forwarded-proto: https|x-forwarded-for: 127.0.0.1";

    assertThat(send(STRANGER, WITH_KEY + claims)).startsWith(REJECTED);
  }

  @Test
  void shouldRejectASecretKeyInBasicAuthentication() throws IOException {
    String login = Base64.getEncoder().encodeToString((SECRET_KEY + ":").getBytes(UTF_8));

    assertThat(send(STRANGER, "GET /seatsio/events|authorization: Basic " + login))
        .contains("https://tickets.example:8443");
  }

  @Test
  void shouldServeStrangersWhoBringNoSecret() throws IOException {
    assertThat(send(STRANGER, WITH_KEY.replace("sk_", "pk_"))).startsWith(SERVED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1", PROXY})
  void shouldAcceptSecretKeysFromLoopbackAndTrustedProxies(String peer) throws IOException {
    assertThat(send(peer, WITH_KEY)).startsWith(SERVED);
  }

  @Test
  void shouldAcceptOnlyTheOperatorKeyFromItsOwnNetworkAddress() throws IOException {
    String command = WITH_KEY.replace(SECRET_KEY, OPERATOR_KEY);

    assertThat(send(OWN_ADDRESS, command)).startsWith(SERVED);
    assertThat(send(OWN_ADDRESS, WITH_KEY)).startsWith(REJECTED);
    assertThat(send(STRANGER, command)).startsWith(REJECTED);
  }

  @Test
  void shouldLetTheOwnerInWhileThereIsNoValidCertificate() throws IOException {
    https = HttpsAddress.NONE;

    assertThat(send(STRANGER, "POST /admin/session")).startsWith(SERVED);
  }

  @Test
  void shouldRedirectTheLoginPage() throws IOException {
    assertThat(send(STRANGER, "GET /admin|accept: text/html"))
        .contains("location: https://tickets.example:8443/admin");
  }

  @Test
  void shouldSendHstsBehindAProxyThatTerminatesTls() throws IOException {
    assertThat(send(PROXY, "GET /|x-forwarded-proto: https")).contains("max-age=31536000");
    assertThat(send(PROXY, "GET /|x-forwarded-proto: http")).doesNotContain("max-age");
  }

  @Test
  void shouldSendNoHstsForLocalhost() throws IOException {
    host = "localhost:8443";

    assertThat(send(PROXY, "GET /|x-forwarded-proto: https")).doesNotContain("max-age");
  }

  /** Sends a request line and headers, which are separated by bars, and returns the response. */
  private String send(String peer, String request) throws IOException {
    HttpsPolicy policy =
        new HttpsPolicy(
            new Serving(),
            https,
            TrustedProxies.of(List.of(PROXY)),
            OPERATOR_KEY::equals,
            new ResponseWriter(AllowedOrigins.ALL));
    Handler<HttpServerRequest> handler =
        policy.handlerFor(new EventLoopMailbox(vertx.getOrCreateContext()));
    int port =
        vertx
            .createHttpServer()
            .requestHandler(real -> handler.handle(from(peer, HttpServerRequest.class, real)))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    String head = (request + "|host: " + host).replaceFirst("\\|", " HTTP/1.1|");
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String text = (head + "|connection: close||").replace("|", "\r\n");
      socket.getOutputStream().write(text.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  /** A request or a connection that seems to have crossed a network. */
  private static <T> T from(String peer, Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "remoteAddress" -> SocketAddress.inetSocketAddress(50_000, peer);
                  case "localAddress" -> SocketAddress.inetSocketAddress(8080, OWN_ADDRESS);
                  case "connection" ->
                      from(peer, HttpConnection.class, (HttpConnection) method.invoke(real));
                  default -> method.invoke(real, arguments);
                }));
  }

  private static final class Serving implements RequestListener {
    @Override
    public Handler<HttpServerRequest> handlerFor(EventLoopMailbox loop) {
      return request -> request.response().end();
    }

    @Override
    public void timeOutRequests(EventLoopMailbox loop) {}

    @Override
    public @Nullable AdmissionQueue newAdmissionQueue(EventLoopMailbox loop) {
      return null;
    }

    @Override
    public void rejectMalformed(HttpServerRequest request) {}
  }
}
