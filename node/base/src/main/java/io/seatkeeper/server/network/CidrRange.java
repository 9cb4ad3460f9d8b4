package io.seatkeeper.server.network;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** A CIDR range of IP addresses. */
public record CidrRange(InetAddress address, int bits) {
  /**
   * Parses an address or a network: {@code 10.0.0.5}, {@code 10.0.0.0/8}, {@code ::1}.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public static CidrRange of(String text) {
    int slash = text.indexOf('/');
    InetAddress address = parseAddress(slash < 0 ? text : text.substring(0, slash));
    int maxBits = address == null ? 0 : 8 * address.getAddress().length;
    int bits = slash < 0 ? maxBits : parsePrefixLength(text.substring(slash + 1));
    if (address == null || bits < 0 || bits > maxBits) {
      throw new IllegalArgumentException(
          "has '"
              + text
              + "', which is not an IP address. Use addresses or networks, such as 10.0.0.5,"
              + " 10.0.0.0/8 or ::1");
    }
    return new CidrRange(address, bits);
  }

  /** Returns null if invalid. Rejects short forms such as 10.1, which Java reads as 10.0.0.1. */
  public static @Nullable InetAddress parseAddress(String text) {
    int zone = text.indexOf('%');
    if (text.indexOf(':') < 0 && text.chars().filter(c -> c == '.').count() != 3) {
      return null;
    }
    try {
      return InetAddress.ofLiteral(zone < 0 ? text : text.substring(0, zone));
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  private static int parsePrefixLength(String digits) {
    return digits.matches("[0-9]{1,3}") ? Integer.parseInt(digits) : -1;
  }

  public boolean contains(InetAddress other) {
    byte[] ownBytes = address.getAddress();
    byte[] otherBytes = other.getAddress();
    if (otherBytes.length != ownBytes.length) {
      return false;
    }
    for (int bit = 0; bit < bits; bit++) {
      int mask = 0x80 >> (bit & 7);
      if (((ownBytes[bit >> 3] ^ otherBytes[bit >> 3]) & mask) != 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return address.getHostAddress() + '/' + bits;
  }
}
