package io.seatkeeper.systemtests.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Somebody's program that Alertmanager sends alerts to. */
public final class Webhook implements AutoCloseable {
  private final HttpServer server;
  private final Queue<JsonObject> alerts = new ConcurrentLinkedQueue<>();

  private Webhook(HttpServer server) {
    this.server = server;
    server.createContext("/", this::receive);
    server.start();
  }

  /** One that only this machine reaches. */
  public static Webhook open() throws IOException {
    return new Webhook(
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
  }

  /** Where it is. */
  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      new JsonObject(body).getJsonArray("alerts").forEach(each -> alerts.add((JsonObject) each));
      exchange.sendResponseHeaders(200, -1);
    }
  }

  /**
   * Whether an alert about a node has come.
   *
   * @param status {@code firing} or {@code resolved}
   */
  public boolean has(String status, String name, String node) {
    return alerts.stream()
        .anyMatch(alert ->
            status.equals(alert.getString("status"))
                && name.equals(alert.getJsonObject("labels").getString("alertname"))
                && node.equals(alert.getJsonObject("labels").getString("node")));
  }

  @Override
  public String toString() {
    return alerts.toString();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
