package io.seatkeeper.server.gateway;

import com.sun.management.UnixOperatingSystemMXBean;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.listener.HttpsSource;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.TrustedProxies;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a gateway.
 *
 * @param host the address it listens on
 * @param port the port; 0 for any free one
 * @param nodes {@code host:port} of each data node's gateway port
 * @param tls the files it speaks TLS with to them; null for plain text
 * @param timeoutMillis how long a data node may take to begin an answer
 * @param watchers live feeds at once; more are rejected
 * @param bounds what bounds its HTTP side
 * @param admission how many purchases may begin here
 * @param proxies whose word is taken for the address behind them
 * @param origins which other sites' pages may read its own answers
 * @param https where it speaks HTTPS to browsers as well; null for nowhere
 */
public record GatewayConfig(
    String host,
    int port,
    List<String> nodes,
    @Nullable TlsFiles tls,
    long timeoutMillis,
    int watchers,
    HttpBounds bounds,
    Rate admission,
    TrustedProxies proxies,
    AllowedOrigins origins,
    @Nullable HttpsSource https) {
  /** The default response timeout; longer than the timeout of the data node's log. */
  public static final long DEFAULT_TIMEOUT_MILLIS = 20_000;

  /** Heap per watcher, with a margin over what {@code bench watchers} measures. */
  private static final long WATCHER_BYTES = 16 * 1024;

  public static final int MAX_WATCHERS = 1_000_000;

  public static final int MAX_NODES = 64;

  public GatewayConfig {
    nodes = List.copyOf(nodes);
    if (nodes.isEmpty() || nodes.size() > MAX_NODES || timeoutMillis < 1 || watchers < 1) {
      throw new IllegalArgumentException("invalid gateway configuration");
    }
  }

  /** A gateway that speaks plain HTTP to browsers. */
  public GatewayConfig(
      String host,
      int port,
      List<String> nodes,
      @Nullable TlsFiles tls,
      long timeoutMillis,
      int watchers,
      HttpBounds bounds,
      Rate admission,
      TrustedProxies proxies,
      AllowedOrigins origins) {
    this(
        host, port, nodes, tls, timeoutMillis, watchers, bounds, admission, proxies, origins, null);
  }

  /**
   * Returns as many watchers as fit in half the heap and three quarters of the file descriptor
   * limit.
   */
  public static int defaultMaxWatchers() {
    long files =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            ? system.getMaxFileDescriptorCount()
            : Long.MAX_VALUE;
    return defaultMaxWatchers(Runtime.getRuntime().maxMemory(), files);
  }

  static int defaultMaxWatchers(long heapBytes, long files) {
    long watchers = Math.min(heapBytes / 2 / WATCHER_BYTES, files / 4 * 3);
    return Math.clamp(watchers, 1, MAX_WATCHERS);
  }
}
