package io.seatkeeper.server.http;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.FatalHandler;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.server.api.idempotency.RetryMemory;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.telemetry.Telemetry;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's runtime configuration.
 *
 * @param node its log and data directory
 * @param host the address it listens on
 * @param port the port; 0 for any free one
 * @param workspace the workspace that the first start founds
 * @param mode the mode of that workspace
 * @param bounds what bounds its HTTP side
 * @param limits how often callers may ask
 * @param origins which other sites' pages may read its answers
 * @param retries what its shards remember to answer retries
 * @param telemetry what it tells of its requests
 * @param fatal ends the process when the node breaks
 * @param gatewayPort where gateways reach it, on the address and with the certificates that other
 *     nodes reach it with; 0 for nowhere
 * @param https where it speaks HTTPS as well; null for nowhere
 * @param mail how it sends mail to buyers; null for not at all
 */
public record ServerConfig(
    NodeConfig node,
    String host,
    int port,
    String workspace,
    Mode mode,
    HttpBounds bounds,
    RateLimits limits,
    AllowedOrigins origins,
    RetryMemory retries,
    Telemetry telemetry,
    FatalHandler fatal,
    int gatewayPort,
    @Nullable HttpsSettings https,
    @Nullable MailSettings mail) {
  /** The default port. */
  public static final int PORT = 8080;

  /** The default address: this machine only. */
  public static final String HOST = "127.0.0.1";

  /** The default name of the first workspace. */
  public static final String WORKSPACE = "main";

  /** The defaults, in a directory. */
  public static ServerConfig in(Path dataDirectory, FatalHandler fatal) {
    return new ServerConfig(
        NodeConfig.in(dataDirectory),
        HOST,
        PORT,
        WORKSPACE,
        Mode.TEST,
        HttpBounds.DEFAULT,
        RateLimits.DEFAULT,
        AllowedOrigins.ALL,
        RetryMemory.DEFAULT,
        Telemetry.DEFAULT,
        fatal,
        0,
        null,
        null);
  }

  public ServerConfig onPort(int other) {
    return copyWith(copy -> copy.port = other);
  }

  public ServerConfig onHost(String other) {
    return copyWith(copy -> copy.host = other);
  }

  public ServerConfig withNode(NodeConfig other) {
    return copyWith(copy -> copy.node = other);
  }

  public ServerConfig withBounds(HttpBounds other) {
    return copyWith(copy -> copy.bounds = other);
  }

  public ServerConfig withLimits(RateLimits others) {
    return copyWith(copy -> copy.limits = others);
  }

  public ServerConfig withOrigins(AllowedOrigins others) {
    return copyWith(copy -> copy.origins = others);
  }

  public ServerConfig withWorkspace(String name, Mode itsMode) {
    return copyWith(copy -> {
      copy.workspace = name;
      copy.mode = itsMode;
    });
  }

  public ServerConfig withRetries(RetryMemory other) {
    return copyWith(copy -> copy.retries = other);
  }

  public ServerConfig withHttps(HttpsSettings other) {
    return copyWith(copy -> copy.https = other);
  }

  public ServerConfig withMail(MailSettings other) {
    return copyWith(copy -> copy.mail = other);
  }

  public ServerConfig withTelemetry(Telemetry other) {
    return copyWith(copy -> copy.telemetry = other);
  }

  private ServerConfig copyWith(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return new ServerConfig(
        copy.node,
        copy.host,
        copy.port,
        copy.workspace,
        copy.mode,
        copy.bounds,
        copy.limits,
        copy.origins,
        copy.retries,
        copy.telemetry,
        fatal,
        gatewayPort,
        copy.https,
        copy.mail);
  }

  private final class Builder {
    NodeConfig node = node();
    String host = host();
    int port = port();
    String workspace = workspace();
    Mode mode = mode();
    HttpBounds bounds = bounds();
    RateLimits limits = limits();
    AllowedOrigins origins = origins();
    RetryMemory retries = retries();
    Telemetry telemetry = telemetry();
    @Nullable HttpsSettings https = https();
    @Nullable MailSettings mail = mail();
  }
}
