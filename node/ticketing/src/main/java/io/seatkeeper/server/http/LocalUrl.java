package io.seatkeeper.server.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;

/** The URL at which programs on the same machine reach a node or gateway. */
public final class LocalUrl {
  private LocalUrl() {}

  /**
   * The URL of one that listens on a host; one that listens on all addresses is at the loopback.
   *
   * @throws IOException when the host is unknown
   */
  public static URI of(String host, int port) throws IOException {
    InetAddress address = InetAddress.getByName(host);
    String reachableHost =
        address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress().getHostAddress() : host;
    try {
      return new URI("http", null, reachableHost, port, "/", null, null);
    } catch (URISyntaxException e) {
      throw new IOException(host + " is not a valid host: " + e.getReason(), e);
    }
  }
}
