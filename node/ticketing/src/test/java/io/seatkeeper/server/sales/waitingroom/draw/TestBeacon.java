package io.seatkeeper.server.sales.waitingroom.draw;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.crypto.bls.BLS12_381G2;
import org.bouncycastle.crypto.bls.BLS12_381Serialization;

/** A beacon on loopback that signs its rounds as drand does, each once its time has come. */
public final class TestBeacon implements AutoCloseable {

  private static final BigInteger SECRET = new BigInteger("a key for tests".getBytes(UTF_8));

  private final HttpServer server;
  private final DrandBeacon beacon;
  private final AtomicInteger requestCount = new AtomicInteger();
  private volatile long ahead;

  public TestBeacon() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    byte[] key = BLS12_381Serialization.compressG2(BLS12_381G2.getGenerator().multiply(SECRET));
    beacon =
        new DrandBeacon(
            "http://127.0.0.1:" + server.getAddress().getPort(),
            HexFormat.of().formatHex(key),
            1_700_000_000,
            1);
    server.createContext("/public/", this::answer);
    server.start();
  }

  public DrandBeacon beacon() {
    return beacon;
  }

  /** As a waiting room is told of it. */
  public String json() {
    return "{\"url\":\"%s\",\"publicKey\":\"%s\",\"genesisSeconds\":%d,\"periodSeconds\":1}"
        .formatted(beacon.url(), beacon.publicKey(), beacon.genesisSeconds());
  }

  /** Answers with the signature of another round from now on. */
  public void lie() {
    ahead = 1;
  }

  /** How often it was asked. */
  public int asked() {
    return requestCount.get();
  }

  /** What it says in a round. */
  public static byte[] valueOf(long round) {
    return BLS12_381Serialization.compressG1(
        DrandBeacon.hashRoundToCurve(round).multiply(SECRET).normalize());
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      long round =
          Long.parseLong(exchange.getRequestURI().getPath().substring("/public/".length()));
      if (beacon.wallMillisOf(round) > System.currentTimeMillis()) {
        exchange.sendResponseHeaders(425, -1);
        return;
      }
      byte[] body =
          "{\"round\":%d,\"signature\":\"%s\"}"
              .formatted(round, HexFormat.of().formatHex(valueOf(round + ahead)))
              .getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      requestCount.incrementAndGet();
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
