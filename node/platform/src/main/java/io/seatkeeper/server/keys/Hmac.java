package io.seatkeeper.server.keys;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HMAC-SHA-256, with which nodes verify what any of them has issued. */
public final class Hmac {
  private static final String ALGORITHM = "HmacSHA256";

  private Hmac() {}

  public static SecretKeySpec key(byte[] secret) {
    return new SecretKeySpec(secret, ALGORITHM);
  }

  /** Signs with a version of a workspace's signing key. */
  public static byte[] sign(SigningKeys.Version version, byte[]... parts) {
    return sign(key(version.secretBytes()), parts);
  }

  /** Signs all parts as one text. */
  public static byte[] sign(SecretKeySpec key, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      for (byte[] part : parts) {
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must support " + ALGORITHM, e);
    }
  }
}
