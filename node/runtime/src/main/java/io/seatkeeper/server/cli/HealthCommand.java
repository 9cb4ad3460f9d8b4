package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.YamlSection;
import io.seatkeeper.server.http.LocalUrl;
import io.seatkeeper.server.http.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Checks the liveness of the process that a configuration file describes, where no other tool is
 * available: in a container.
 *
 * <p>It runs constantly next to a busy node, so it reads only the settings it needs and uses the
 * JDK's lightest HTTP client.
 */
@Command(
    name = "health",
    mixinStandardHelpOptions = true,
    description = "Checks whether the node or gateway of a configuration file is live.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:it is live", "1:it is not live, or does not respond"})
public final class HealthCommand implements Callable<Integer> {
  private static final int TIMEOUT_MILLIS = 4_000;
  private static final int MAX_BYTES = 2_000;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Its configuration file, for 'host' and 'port'.")
  private @Nullable Path config;

  @Override
  public Integer call() {
    URI route = livenessUrl();
    try {
      HttpURLConnection connection =
          (HttpURLConnection) route.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      int status = connection.getResponseCode();
      if (status == HttpURLConnection.HTTP_OK) {
        return ExitCode.OK;
      }
      throw new CommandException(
          ExitCode.NOT_VERIFIED,
          route + " responded with " + status + " " + readErrorBody(connection));
    } catch (IOException e) {
      throw notLiveError(route + " does not respond: " + e.getMessage(), e);
    }
  }

  private URI livenessUrl() {
    try {
      YamlSection settings = config == null ? YamlSection.empty() : YamlSection.read(config);
      String host = settings.text("host", ServerConfig.HOST);
      int port = settings.number("port", ServerConfig.PORT, 0, 65_535);
      return LocalUrl.of(host, port).resolve("/health/live");
    } catch (CommandException | IOException e) {
      throw notLiveError(String.valueOf(e.getMessage()), e);
    }
  }

  /** Avoids the usage exit code, which container engines reserve in health checks. */
  private static CommandException notLiveError(String reason, Exception cause) {
    return new CommandException(ExitCode.NOT_VERIFIED, reason, cause);
  }

  /** Best effort: the status alone is a sufficient result. */
  private static String readErrorBody(HttpURLConnection connection) {
    try (InputStream body = connection.getErrorStream()) {
      return body == null ? "" : new String(body.readNBytes(MAX_BYTES), UTF_8);
    } catch (IOException e) {
      return "and no reason: " + e.getMessage();
    }
  }
}
