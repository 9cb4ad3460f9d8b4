package io.seatkeeper.server.requests;

import java.net.InetAddress;
import java.nio.ByteBuffer;

/**
 * A client's connection to this node, or to the first proxy in front of it. Thousands of clients
 * may share an address, but each has its own port.
 *
 * @param address its address
 * @param port its port; 0 where nobody has said it, or several callers may share the connection
 */
public record ClientConnection(InetAddress address, int port) {
  private static final long IPV4 = 0xFFFF_0000_0000L;

  /** Whether only one caller uses the connection, as far as is known. */
  public boolean isExclusive() {
    return port > 0;
  }

  /**
   * The address as rate limits count it. For IPv6 it is the /64 prefix, which one client controls.
   */
  public long network() {
    ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
    return bytes.remaining() == Integer.BYTES
        ? IPV4 | Integer.toUnsignedLong(bytes.getInt())
        : bytes.getLong();
  }
}
