package io.seatkeeper.server.cli;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.http.OperatorKey;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends requests to the node on this machine, using its operator key. */
record LocalNodeClient(OperatorKey key) {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long PAUSE_MILLIS = 250;
  private static final int UNAVAILABLE = 503;

  /** Throws a {@link CommandException} if no node is running on the directory. */
  static LocalNodeClient forDataDirectory(Path dataDirectory) {
    try {
      return new LocalNodeClient(OperatorKey.read(dataDirectory));
    } catch (NoSuchFileException _) {
      throw new CommandException(
          ExitCode.NOT_VERIFIED,
          "No node is running on "
              + dataDirectory
              + ". Start it, or specify the directory of a running node.");
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.NOT_VERIFIED, "The operator's key cannot be read: " + e.getMessage(), e);
    }
  }

  /**
   * Sends a request and returns the response body. Retries a 503 with the same idempotency key.
   *
   * @throws CommandException if the request is rejected or gets no response
   */
  String send(String method, String path, @Nullable String body) throws InterruptedException {
    return send(method, path, body, RESPONSE_TIMEOUT);
  }

  String send(String method, String path, @Nullable String body, Duration timeout)
      throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(key.url().resolve(path))
            .timeout(timeout)
            .header("authorization", "Bearer " + key.secretKey())
            .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    if (body != null) {
      request.header("content-type", "application/json");
      request.header("idempotency-key", UUID.randomUUID().toString());
    }
    long beganNanos = TimeSource.SYSTEM.nanos();
    try (HttpClient client = HttpClient.newHttpClient()) {
      while (true) {
        HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() < 300) {
          return response.body();
        }
        if (response.statusCode() != UNAVAILABLE
            || TimeSource.SYSTEM.nanos() - beganNanos > RETRY_NANOS) {
          Problem problem = Json.type(Problem.class).fromJson(response.body());
          throw new CommandException(ExitCode.NOT_VERIFIED, problem.detail());
        }
        TimeSource.SYSTEM.sleep(Duration.ofMillis(PAUSE_MILLIS));
      }
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.NOT_VERIFIED,
          "The node does not respond at " + key.url() + ": start it, then try again.",
          e);
    }
  }
}
