package io.seatkeeper.testbed.cluster;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.http.MetricsAddress;
import io.seatkeeper.server.scheduling.Backoff;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs Prometheus and Alertmanager for a local cluster, each under a {@link ProcessSupervisor},
 * with the alert rules shipped to operators. Both are reachable only from this machine.
 */
public final class LocalMonitoring implements ShutdownCleanup.Part {
  private static final String HOST = "127.0.0.1";
  private static final int USUAL_PROMETHEUS = 9090;
  private static final int USUAL_ALERTMANAGER = 9093;
  private static final long READY_MILLIS = 60_000;
  private static final long POLL_MILLIS = 50;

  private final Programs programs;
  private final Path folder;
  private final int prometheusPort = FreePort.preferring(USUAL_PROMETHEUS);
  private final int alertmanagerPort = FreePort.preferring(USUAL_ALERTMANAGER);
  private final List<ProcessSupervisor> supervisors = new ArrayList<>();
  private final Map<LocalNode, String> metricsAddresses = new ConcurrentHashMap<>();
  private boolean closed;

  public record Programs(Path prometheus, Path alertmanager) {
    /**
     * Looks for them.
     *
     * @throws CommandException naming what is missing and the packages that bring it
     */
    public static Programs find() {
      return of(
          ExecutableFinder.find("prometheus"),
          ExecutableFinder.find("prometheus-alertmanager", "alertmanager"));
    }

    static Programs of(Optional<Path> prometheus, Optional<Path> alertmanager) {
      List<String> missingPrograms = new ArrayList<>();
      if (prometheus.isEmpty()) {
        missingPrograms.add("Prometheus (Debian package prometheus)");
      }
      if (alertmanager.isEmpty()) {
        missingPrograms.add("Alertmanager (Debian package prometheus-alertmanager)");
      }
      if (prometheus.isPresent() && alertmanager.isPresent()) {
        return new Programs(prometheus.get(), alertmanager.get());
      }
      throw new CommandException(
          ExitCode.USAGE,
          "--monitoring needs "
              + String.join(" and ", missingPrograms)
              + ", not found on the PATH. Install it, or leave the option out.");
    }
  }

  public LocalMonitoring(Programs programs, Path folder) {
    this.programs = programs;
    this.folder = folder;
  }

  /** Opens a node's metrics port, because its HTTP port needs a key after going live. */
  public Map<String, String> environmentOf(LocalNode node) {
    return Map.of(MetricsAddress.VARIABLE, metricsAddress(node));
  }

  private String metricsAddress(LocalNode node) {
    return metricsAddresses.computeIfAbsent(node, _ -> HOST + ":" + FreePort.any());
  }

  /**
   * Starts both programs, and waits until they respond.
   *
   * @throws IOException if one does not; the message has its last output
   */
  public void start(List<LocalNode> nodes, URI webhook) throws IOException, InterruptedException {
    Files.createDirectories(folder);
    MonitoringFiles files =
        MonitoringFiles.write(
            folder, nodes, this::metricsAddress, HOST + ":" + alertmanagerPort, webhook);
    supervise(
        "alertmanager",
        programs.alertmanager(),
        "--config.file=" + files.alertmanagerConfig(),
        "--storage.path=" + folder.resolve("alertmanager-data"),
        "--web.listen-address=" + HOST + ":" + alertmanagerPort,
        // It has no peers.
        "--cluster.listen-address=");
    supervise(
        "prometheus",
        programs.prometheus(),
        "--config.file=" + files.prometheusConfig(),
        "--storage.tsdb.path=" + folder.resolve("prometheus-data"),
        "--web.listen-address=" + HOST + ":" + prometheusPort,
        "--web.external-url=" + prometheusUrl(),
        "--web.user-assets=" + files.runbookFolder());
    awaitReady("Alertmanager", alertmanagerUrl(), supervisors.getFirst());
    awaitReady("Prometheus", prometheusUrl(), supervisors.getLast());
  }

  public URI prometheusUrl() {
    return URI.create("http://" + HOST + ":" + prometheusPort);
  }

  public URI alertmanagerUrl() {
    return URI.create("http://" + HOST + ":" + alertmanagerPort);
  }

  private synchronized void supervise(String name, Path program, String... options)
      throws IOException {
    if (closed) {
      throw new IOException("The cluster was told to end while it started.");
    }
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(options));
    Path log = folder.resolve(name + ".log");
    supervisors.add(
        ProcessSupervisor.start(name, () -> AttachedProcess.start(command, log), Backoff.NODE));
  }

  private static void awaitReady(String name, URI url, ProcessSupervisor supervisor)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(url.resolve("/-/ready")).timeout(Duration.ofSeconds(1)).build();
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(READY_MILLIS);
    try (HttpClient client = NodeReadiness.newHttpClient()) {
      while (!isReady(client, request)) {
        String words = supervisor.status().lastOutput();
        if (!words.isEmpty() || System.nanoTime() - deadlineNanos > 0) {
          throw new IOException(name + " does not answer at " + url + ". " + words);
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  private static boolean isReady(HttpClient client, HttpRequest request)
      throws InterruptedException {
    try {
      return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    List<ProcessSupervisor> ending;
    synchronized (this) {
      closed = true;
      ending = List.copyOf(supervisors).reversed();
    }
    ending.forEach(ProcessSupervisor::close);
  }
}
