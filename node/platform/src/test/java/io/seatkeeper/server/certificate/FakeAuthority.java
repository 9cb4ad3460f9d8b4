package io.seatkeeper.server.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.replication.time.TimeSource;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** An ACME server without challenges. Debian's Pebble has neither rate limits nor ARI. */
final class FakeAuthority implements AutoCloseable {
  /** The payloads of all requests for a new order. */
  final List<JsonObject> orders = new CopyOnWriteArrayList<>();

  final AtomicInteger polls = new AtomicInteger();
  volatile int orderStatus = 201;
  volatile String retryAfter = "0";
  volatile Duration life = Duration.ofDays(90);
  volatile Instant windowStart = Instant.parse("2999-01-01T00:00:00Z");

  private final TimeSource time;
  private final HttpServer server;
  private volatile boolean finalised;

  FakeAuthority(TimeSource time) throws IOException {
    this.time = time;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  URI directory() {
    return URI.create(url("directory"));
  }

  private String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + path;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
      exchange.getResponseHeaders().set("Location", url("order"));
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      switch (exchange.getRequestURI().getPath().split("/", -1)[1]) {
        case "directory" -> {
          JsonObject directory = new JsonObject();
          List.of("newNonce", "newAccount", "newOrder", "renewalInfo")
              .forEach(name -> directory.put(name, url(name)));
          respond(exchange, 200, directory);
        }
        case "newNonce" -> exchange.sendResponseHeaders(200, -1);
        case "newAccount" -> respond(exchange, 201, JsonObject.of("status", "valid"));
        case "newOrder" -> newOrder(exchange, new JsonObject(request));
        case "finalize" -> {
          finalised = true;
          respond(exchange, 200, order());
        }
        case "certificate" -> {
          exchange.getResponseHeaders().set("Content-Type", "application/pem-certificate-chain");
          respond(exchange, 200, certificate());
        }
        case "renewalInfo" -> {
          polls.incrementAndGet();
          exchange.getResponseHeaders().set("Retry-After", retryAfter);
          JsonObject window =
              JsonObject.of(
                  "start", windowStart.toString(), "end", windowStart.plusSeconds(1).toString());
          respond(exchange, 200, JsonObject.of("suggestedWindow", window));
        }
        default -> respond(exchange, 200, order());
      }
    }
  }

  private void newOrder(HttpExchange exchange, JsonObject signed) throws IOException {
    orders.add(
        new JsonObject(
            new String(Base64.getUrlDecoder().decode(signed.getString("payload")), UTF_8)));
    finalised = false;
    if (orderStatus == 201 || (orderStatus == 409 && !orders.getLast().containsKey("replaces"))) {
      respond(exchange, 201, order());
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
    exchange.getResponseHeaders().set("Retry-After", retryAfter);
    String type =
        orderStatus == 429
            ? "rateLimited"
            : orderStatus == 409 ? "alreadyReplaced" : "serverInternal";
    respond(exchange, orderStatus, JsonObject.of("type", "urn:ietf:params:acme:error:" + type));
  }

  private JsonObject order() {
    return JsonObject.of(
        "status", finalised ? "valid" : "ready",
        "identifiers", List.of(JsonObject.of("type", "dns", "value", "tickets.example")),
        "authorizations", List.of(),
        "finalize", url("finalize"),
        "certificate", url("certificate"));
  }

  private String certificate() throws IOException {
    try {
      KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
      X500Name name = new X500Name("CN=tickets.example");
      Instant now = time.instant();
      byte[] der =
          new JcaX509v3CertificateBuilder(
                  name,
                  BigInteger.valueOf(orders.size()),
                  Date.from(now),
                  Date.from(now.plus(life)),
                  name,
                  keys.getPublic())
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new AuthorityKeyIdentifier(new byte[] {1, 2, 3}))
              .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
              .getEncoded();
      return "-----BEGIN CERTIFICATE-----\n"
          + Base64.getMimeEncoder().encodeToString(der)
          + "\n-----END CERTIFICATE-----\n";
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new AssertionError(e);
    }
  }

  private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
    byte[] bytes = body.toString().getBytes(UTF_8);
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
