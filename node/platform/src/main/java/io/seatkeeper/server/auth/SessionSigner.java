package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.SigningKeys;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Signs one workspace's sessions with HMAC-SHA-256, so that every node of the cluster can verify
 * them and none has to store them.
 *
 * <p>Format, in base64url: the signed bytes, then the signature. The signed bytes are version 2, a
 * fingerprint of the secret key (32 bytes), wall-clock expiry in milliseconds (8), nonce (16). The
 * HMAC key is derived from the workspace's signing key and has no other use. The fingerprint stands
 * in for the key's own hash, which also signs buyers and so must not reach a browser.
 */
final class SessionSigner {
  static final int MAX_CHARACTERS = 160;

  private static final byte VERSION = 2;
  private static final int FINGERPRINT_BYTES = 32;
  private static final int NONCE_BYTES = 16;
  private static final int CONTENT_BYTES = 1 + FINGERPRINT_BYTES + 8 + NONCE_BYTES;
  private static final int SIGNATURE_BYTES = 32;

  private final SigningKeys keys;
  private final byte[] sessionPurpose;
  private final byte[] csrfPurpose;
  private final SecretKeySpec fingerprintKey;

  SessionSigner(String workspace, SigningKeys keys) {
    this.keys = keys;
    this.sessionPurpose = ("session of " + workspace).getBytes(UTF_8);
    this.csrfPurpose = ("csrf of " + workspace).getBytes(UTF_8);
    this.fingerprintKey =
        Hmac.key(Hmac.sign(Hmac.key(keys.salt()), ("key of " + workspace).getBytes(UTF_8)));
  }

  private static byte[] sign(SigningKeys.Version key, byte[] purpose, byte[] content) {
    return Hmac.sign(Hmac.key(Hmac.sign(key, purpose)), content);
  }

  /** Identifies a secret key in sessions; hexadecimal. */
  String keyFingerprint(String keyHash) {
    return HexFormat.of().formatHex(Hmac.sign(fingerprintKey, keyHash.getBytes(US_ASCII)));
  }

  /** Returns the unverified key fingerprint in hexadecimal; null if malformed. */
  static @Nullable String claimedFingerprint(String text) {
    byte[] bytes = decode(text);
    return bytes.length == CONTENT_BYTES + SIGNATURE_BYTES && bytes[0] == VERSION
        ? HexFormat.of().formatHex(bytes, 1, 1 + FINGERPRINT_BYTES)
        : null;
  }

  /** The id that the text of a session claims; empty when it is none. */
  static String claimedId(String text) {
    byte[] bytes = decode(text);
    return bytes.length < CONTENT_BYTES
        ? ""
        : HexFormat.of().formatHex(bytes, CONTENT_BYTES - NONCE_BYTES, CONTENT_BYTES);
  }

  Session issue(Credential credential, byte[] nonce, long untilMillis) {
    byte[] content =
        ByteBuffer.allocate(CONTENT_BYTES)
            .put(VERSION)
            .put(HexFormat.of().parseHex(keyFingerprint(credential.keyHash())))
            .putLong(untilMillis)
            .put(nonce, 0, NONCE_BYTES)
            .array();
    byte[] bytes = Arrays.copyOf(content, CONTENT_BYTES + SIGNATURE_BYTES);
    SigningKeys.Version key = keys.current();
    System.arraycopy(sign(key, sessionPurpose, content), 0, bytes, CONTENT_BYTES, SIGNATURE_BYTES);
    return toSession(key, credential, encode(bytes), content);
  }

  /**
   * Returns the session; null if it was not signed here or has expired.
   *
   * @param credential of the key that the text claims
   */
  @Nullable Session verify(String text, Credential credential, long wallMillis) {
    byte[] bytes = decode(text);
    if (bytes.length != CONTENT_BYTES + SIGNATURE_BYTES) {
      return null;
    }
    byte[] content = Arrays.copyOf(bytes, CONTENT_BYTES);
    byte[] seal = Arrays.copyOfRange(bytes, CONTENT_BYTES, bytes.length);
    return keys.accepted(ApiKeyCache.SESSION_LIFETIME)
        .filter(key -> MessageDigest.isEqual(seal, sign(key, sessionPurpose, content)))
        .map(key -> toSession(key, credential, text, content))
        .filter(session -> session.untilMillis() > wallMillis)
        .findFirst()
        .orElse(null);
  }

  private Session toSession(
      SigningKeys.Version key, Credential credential, String text, byte[] content) {
    long untilMillis = ByteBuffer.wrap(content).getLong(1 + FINGERPRINT_BYTES);
    return new Session(
        credential, claimedId(text), text, encode(sign(key, csrfPurpose, content)), untilMillis);
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static byte[] decode(String text) {
    if (text.length() > MAX_CHARACTERS || !US_ASCII.newEncoder().canEncode(text)) {
      return new byte[0];
    }
    try {
      return Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }
}
