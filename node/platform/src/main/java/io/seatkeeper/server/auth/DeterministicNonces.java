package io.seatkeeper.server.auth;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Deterministic random bytes for signing one message, unpredictable without the secret. They are
 * the same each time, so a ticket shows the same QR code whenever it is opened.
 */
final class DeterministicNonces extends SecureRandom {
  private static final long serialVersionUID = 1;
  private static final String ALGORITHM = "HmacSHA256";

  private final byte[] secret;
  private final byte[] message;
  private int blocks;

  DeterministicNonces(byte[] secret, byte[] message) {
    super(null, null);
    this.secret = secret.clone();
    this.message = message.clone();
  }

  @Override
  public synchronized void nextBytes(byte[] bytes) {
    int filled = 0;
    while (filled < bytes.length) {
      byte[] block = block();
      int taken = Math.min(block.length, bytes.length - filled);
      System.arraycopy(block, 0, bytes, filled, taken);
      Arrays.fill(block, (byte) 0);
      filled += taken;
    }
  }

  private byte[] block() {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret, ALGORITHM));
      mac.update((byte) blocks++);
      return mac.doFinal(message);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must support " + ALGORITHM, e);
    }
  }
}
