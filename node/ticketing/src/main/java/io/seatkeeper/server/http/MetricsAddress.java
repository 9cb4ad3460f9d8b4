package io.seatkeeper.server.http;

import io.seatkeeper.server.listener.MetricsPort;
import io.vertx.core.net.HostAndPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The setting {@code metrics.address}: where a process serves its metrics without a key.
 *
 * @param configured null if the operator has named no address
 * @param off whether the operator wants no such port
 */
public record MetricsAddress(@Nullable InetSocketAddress configured, boolean off) {
  /** Sets the default. Unlike the setting, older builds ignore it, so a rollback still starts. */
  public static final String VARIABLE = "SEATKEEPER_METRICS_ADDRESS";

  private static final Logger LOG = LoggerFactory.getLogger(MetricsAddress.class);
  private static final InetSocketAddress DEFAULT =
      InetSocketAddress.createUnresolved(ServerConfig.HOST, 7301);

  /**
   * Parses the setting, which is empty by default.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public static MetricsAddress parse(String text) {
    if (text.isEmpty() || text.equals("off")) {
      return new MetricsAddress(null, !text.isEmpty());
    }
    HostAndPort authority = HostAndPort.parseAuthority(text, 0);
    if (authority == null || authority.host().isEmpty() || authority.port() < 1) {
      throw new IllegalArgumentException(
          "(or " + VARIABLE + ") must be host:port, such as 10.0.0.1:7301, or off");
    }
    return new MetricsAddress(
        InetSocketAddress.createUnresolved(authority.host(), authority.port()), false);
  }

  /**
   * Opens the port. Only the process on the default HTTP port has a default, so that several on one
   * machine do not compete for it.
   */
  public void open(MetricsPort port, int httpPort) {
    InetSocketAddress address =
        configured == null && !off && httpPort == ServerConfig.PORT ? DEFAULT : configured;
    if (address == null) {
      return;
    }
    try {
      port.open(address);
      LOG.info("Metrics are at http://{}:{}/metrics", address.getHostString(), address.getPort());
    } catch (IOException e) {
      // The sale goes on. A configured address was checked before the log was opened.
      LOG.warn("There is no metrics port; set 'metrics.address'. {}", e.getMessage());
    }
  }
}
