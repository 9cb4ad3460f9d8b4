package io.seatkeeper.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Receives Alertmanager webhook notifications and formats them as text. */
public final class AlertReceiver implements ShutdownCleanup.Part {
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_LINES = 1_000;

  private final HttpServer server;
  private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(MAX_LINES);

  private AlertReceiver(HttpServer server) {
    this.server = server;
    server.createContext("/", this::receive);
    server.start();
  }

  /** Listens on loopback only. */
  public static AlertReceiver open() throws IOException {
    return new AlertReceiver(
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/alerts");
  }

  /** Returns one line per alert since the last call. Alerts beyond the buffer are dropped. */
  public List<String> drainAlerts() {
    List<String> alerts = new ArrayList<>();
    lines.drainTo(alerts);
    return alerts;
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readNBytes(MAX_BYTES);
      List<String> alerts = formatAlerts(new String(body, UTF_8));
      alerts.forEach(lines::offer);
      exchange.sendResponseHeaders(alerts.isEmpty() ? 400 : 200, -1);
    }
  }

  /** Returns one line per alert; none if the text is not an Alertmanager message. */
  static List<String> formatAlerts(String json) {
    List<String> words = new ArrayList<>();
    try {
      for (Object item : new JsonObject(json).getJsonArray("alerts", new JsonArray())) {
        JsonObject alert = (JsonObject) item;
        JsonObject labels = alert.getJsonObject("labels");
        String name = labels.getString("alertname");
        JsonObject annotations = alert.getJsonObject("annotations", new JsonObject());
        words.add(
            "resolved".equals(alert.getString("status"))
                ? "Alert " + name + " is over: " + annotations.getString("summary", "")
                : "Alert %s (%s): %s %s See %s."
                    .formatted(
                        name,
                        labels.getString("severity", "no severity"),
                        annotations.getString("summary", ""),
                        annotations.getString("action", ""),
                        annotations.getString("runbook_url", "docs/OPERATIONS.md")));
      }
    } catch (DecodeException | ClassCastException | NullPointerException _) {
      return List.of();
    }
    return words;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
