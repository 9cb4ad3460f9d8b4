package io.seatkeeper.systemtests.lab;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The real Alertmanager, which tells nobody but who asks. */
public final class Alertmanager implements AutoCloseable {
  private final HttpClient client = HttpClient.newHttpClient();
  private final URI address;
  private final Process process;

  private Alertmanager(Path folder) throws IOException {
    String listen = "127.0.0.1:" + FreePort.any();
    Path configuration = folder.resolve("alertmanager.yml");
    Files.writeString(configuration, "route: {receiver: none}\nreceivers: [{name: none}]\n");
    this.address = URI.create("http://" + listen);
    this.process =
        new ProcessBuilder(
                RequiredProgram.alertmanager().path().toString(),
                "--config.file=" + configuration,
                "--storage.path=" + folder.resolve("alertmanager"),
                "--web.listen-address=" + listen,
                "--cluster.listen-address=")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("alertmanager.log").toFile())
            .start();
  }

  /** Starts it; skips the test where it is not installed. */
  public static Alertmanager start(Path folder) throws IOException {
    return new Alertmanager(folder);
  }

  /** Where it is. */
  public URI address() {
    return address;
  }

  /** Whether it takes alerts; an error when it has ended. */
  public boolean isReady() {
    if (!process.isAlive()) {
      throw new AssertionError("Alertmanager has ended");
    }
    return status(HttpRequest.newBuilder(address.resolve("/-/ready"))) == 200;
  }

  /** Has alerts fire, worded as its API v2 takes them. */
  public void fire(String json) {
    int status =
        status(
            HttpRequest.newBuilder(address.resolve("/api/v2/alerts"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    if (status != 200) {
      throw new AssertionError("Alertmanager does not take the alert: " + status);
    }
  }

  /** The status of its answer; 0 for none. */
  private int status(HttpRequest.Builder request) {
    return HttpCalls.status(client, request.timeout(Duration.ofSeconds(5)).build());
  }

  /** SIGKILL. */
  public void kill() {
    process.destroyForcibly();
  }

  @Override
  public void close() {
    kill();
    client.shutdownNow();
  }
}
