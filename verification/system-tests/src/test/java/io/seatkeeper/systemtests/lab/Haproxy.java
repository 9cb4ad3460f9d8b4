package io.seatkeeper.systemtests.lab;

import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The real HAProxy in front of three nodes, with the configuration that operators get. */
public final class Haproxy implements AutoCloseable {
  private static final Path CONFIGURATION = Repository.path("deploy/haproxy/haproxy.cfg");
  private static final String HOST = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final HttpClient client = HttpClient.newHttpClient();
  private final int port = FreePort.any();
  private final int figuresPort = FreePort.any();
  private final Path log;
  private final Process process;

  private Haproxy(Path configuration, Path log, List<URI> nodes, Map<String, String> settings)
      throws IOException {
    this.log = log;
    ProcessBuilder builder =
        new ProcessBuilder(
                RequiredProgram.haproxy().path().toString(), "-db", "-f", configuration.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    Map<String, String> environment = builder.environment();
    for (int node = 0; node < nodes.size(); node++) {
      URI url = nodes.get(node);
      environment.put("SEATKEEPER_N" + (node + 1), url.getHost() + ":" + url.getPort());
    }
    environment.put("SEATKEEPER_LB_BIND", HOST + ":" + port);
    environment.put("SEATKEEPER_LB_STATS", HOST + ":" + figuresPort);
    environment.put("SEATKEEPER_LB_CONNECTIONS", "500");
    environment.putAll(settings);
    this.process = builder.start();
  }

  /**
   * Starts it; skips the test where it is not installed.
   *
   * @param log the file that gets what it says
   * @param nodes three, which it knows as n1 to n3
   * @param settings more of what its configuration takes from the environment
   */
  public static Haproxy start(Path log, List<URI> nodes, Map<String, String> settings)
      throws IOException {
    return new Haproxy(CONFIGURATION, log, nodes, settings);
  }

  /** Starts it with TLS, as the configuration's heading says; the file has chain and key. */
  public static Haproxy startWithTls(Path log, List<URI> nodes, Path pem) throws IOException {
    String bind = "bind \"${SEATKEEPER_LB_BIND-*:8080}\"";
    String text = Files.readString(CONFIGURATION).replace(bind, bind + " ssl crt " + pem);
    return new Haproxy(
        Files.writeString(log.resolveSibling("tls.cfg"), text), log, nodes, Map.of());
  }

  /** Where clients reach it. */
  public int port() {
    return port;
  }

  /** Whether it listens; an error when it has ended. */
  public boolean listens() {
    if (!process.isAlive()) {
      throw new AssertionError("HAProxy has ended: " + said());
    }
    return !figures().isEmpty();
  }

  /**
   * Waits until every node has passed a check. Before its first one a node counts as up, and one
   * slow answer then takes it out.
   */
  public void awaitNodes() {
    Until.holds("HAProxy has checked all nodes", TIMEOUT, () -> listens() && hasCheckedAll());
  }

  private boolean hasCheckedAll() {
    String figures = figures();
    return Stream.of("n1", "n2", "n3")
        .allMatch(name ->
            figures.contains(series("status", name, "UP"))
                && figures.contains(series("check_status", name, "L7OK")));
  }

  /** Whether a node is in this state, such as {@code UP} or {@code DOWN}. */
  public boolean isNode(String name, String state) {
    return figures().contains(series("status", name, state));
  }

  /** The requests that wait for a connection to a node. */
  public int queued() {
    String series = "haproxy_backend_current_queue{proxy=\"nodes\"} ";
    return figures()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToInt(line -> Integer.parseInt(line.substring(series.length())))
        .sum();
  }

  private static String series(String kind, String name, String state) {
    return "haproxy_server_%s{proxy=\"nodes\",server=\"%s\",state=\"%s\"} 1"
        .formatted(kind, name, state);
  }

  /** What it has said. */
  public String said() {
    return contentOf(log.toFile());
  }

  /** Its figures for Prometheus; nothing when it does not answer. */
  private String figures() {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + figuresPort + "/metrics"))
            .timeout(Duration.ofSeconds(5))
            .build();
    return HttpCalls.attempt(client, request).map(HttpResponse::body).orElse("");
  }

  @Override
  public void close() {
    process.destroyForcibly();
    client.shutdownNow();
  }
}
