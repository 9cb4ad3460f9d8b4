package io.seatkeeper.replication.audit;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/** A link of a hash chain: the SHA-256 of the previous link and the content. */
final class HashChainLink {
  static final int BYTES = 32;

  static final HashChainLink START = new HashChainLink(new byte[BYTES]);

  private final byte[] hash;

  private HashChainLink(byte[] hash) {
    this.hash = hash;
  }

  static HashChainLink read(ByteBuffer from) {
    byte[] hash = new byte[BYTES];
    from.get(hash);
    return new HashChainLink(hash);
  }

  void write(ByteBuffer to) {
    to.put(hash);
  }

  /** The link that seals a buffer's remaining bytes. */
  HashChainLink nextLink(ByteBuffer block) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(hash);
      digest.update(block.duplicate());
      return new HashChainLink(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HashChainLink that && Arrays.equals(hash, that.hash);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(hash);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(hash);
  }
}
