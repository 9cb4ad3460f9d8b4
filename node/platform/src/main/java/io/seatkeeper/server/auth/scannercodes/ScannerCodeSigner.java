package io.seatkeeper.server.auth.scannercodes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.auth.scannercodes.ScannerCode.EventAccess;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * Issues and verifies one workspace's {@link ScannerCode scanner codes}. They are signed with the
 * workspace's signing key, so no node has to store them.
 *
 * <p>Format, in base64url: the signed bytes, then a 16-byte signature. The signed bytes are version
 * 2, expiry in Unix seconds (4 bytes), the fingerprint of the issuing key (8), then workspace,
 * entrance and each event's key, each prefixed with a one-byte length, and after each event's key
 * its series (4). {@link LegacyScannerCode} reads version 1.
 */
public final class ScannerCodeSigner {
  public static final int MAX_CHARACTERS = 2200;

  private static final int SIGNATURE_BYTES = 16;
  private static final byte VERSION = 2;

  /** Hold tokens, signed with the same secret, begin with another byte. */
  private static final byte[] PURPOSE = "door-pass ".getBytes(US_ASCII);

  private static final byte[] ISSUER_PURPOSE = "door-pass-maker ".getBytes(US_ASCII);

  private final String workspace;
  private final SigningKeys keys;

  public ScannerCodeSigner(String workspace, SigningKeys keys) {
    this.workspace = workspace;
    this.keys = keys;
  }

  /** Identifies the issuing key without revealing its hash, so that a token ends with its key. */
  public long issuerFingerprint(String keyHash) {
    return ByteBuffer.wrap(
            Hmac.sign(Hmac.key(keys.salt()), ISSUER_PURPOSE, keyHash.getBytes(US_ASCII)))
        .getLong();
  }

  public ScannerCode issue(
      long issuer, List<EventAccess> accesses, String entrance, Instant until) {
    ByteBuffer content = ByteBuffer.allocate(MAX_CHARACTERS);
    content.put(VERSION).putInt((int) until.getEpochSecond()).putLong(issuer);
    writeString(content, workspace);
    writeString(content, entrance);
    for (EventAccess access : accesses) {
      writeString(content, access.event());
      content.putInt(access.series());
    }
    byte[] payload = Arrays.copyOf(content.array(), content.position());
    byte[] bytes = Arrays.copyOf(payload, payload.length + SIGNATURE_BYTES);
    System.arraycopy(sign(keys.current(), payload), 0, bytes, payload.length, SIGNATURE_BYTES);
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    return new ScannerCode(text, workspace, issuer, accesses, entrance, until);
  }

  private static void writeString(ByteBuffer content, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    content.put((byte) bytes.length).put(bytes);
  }

  /**
   * Decodes a token without verifying it, to find the workspace whose secret does.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is malformed
   */
  public static ScannerCode parseUnverified(String text) {
    byte[] signedBytes = decode(text);
    int length = signedBytes.length - SIGNATURE_BYTES;
    if (length < 1 || (signedBytes[0] != VERSION && signedBytes[0] != LegacyScannerCode.VERSION)) {
      throw invalidToken();
    }
    try {
      ByteBuffer content = ByteBuffer.wrap(signedBytes, 1, length - 1);
      Instant until = Instant.ofEpochSecond(Integer.toUnsignedLong(content.getInt()));
      if (signedBytes[0] == LegacyScannerCode.VERSION) {
        return LegacyScannerCode.read(text, until, content);
      }
      long issuer = content.getLong();
      String workspace = readString(content);
      String entrance = readString(content);
      List<EventAccess> accesses = new ArrayList<>();
      while (content.hasRemaining()) {
        accesses.add(new EventAccess(readString(content), content.getInt()));
      }
      return new ScannerCode(text, workspace, issuer, accesses, entrance, until);
    } catch (BufferUnderflowException e) {
      throw invalidToken();
    }
  }

  /** Rejects a token that was not issued here or has expired. */
  public void verify(ScannerCode scannerCode, Instant now) {
    byte[] signedBytes = decode(scannerCode.text());
    int length = signedBytes.length - SIGNATURE_BYTES;
    byte[] signature = Arrays.copyOfRange(signedBytes, length, signedBytes.length);
    byte[] content = Arrays.copyOf(signedBytes, length);
    if (!scannerCode.workspace().equals(workspace)
        || keys.accepted().noneMatch(key -> MessageDigest.isEqual(signature, sign(key, content)))) {
      // A scanner closes its door when its token is invalid, so a node without keys must not judge.
      throw keys.canSign() ? invalidToken() : SigningKeys.unavailable();
    }
    if (!scannerCode.until().isAfter(now)) {
      throw expiredToken();
    }
  }

  public static RuntimeException expiredToken() {
    return Problem.of(
            ProblemCode.DOOR_PASS_OVER,
            "The scanner token (door pass) is no longer valid. Create a new one in the box office,"
                + " under Check-in.")
        .withField("pass")
        .toException();
  }

  public static RuntimeException invalidToken() {
    return Problem.of(
            ProblemCode.DOOR_PASS_INVALID,
            "The scanner token (door pass) was not issued here, or is incomplete. Scan the code"
                + " that the box office shows under Check-in.")
        .withField("pass")
        .toException();
  }

  private static byte[] sign(SigningKeys.Version key, byte[] content) {
    return Arrays.copyOf(Hmac.sign(key, PURPOSE, content), SIGNATURE_BYTES);
  }

  private static byte[] decode(String text) {
    if (text.length() > MAX_CHARACTERS) {
      throw invalidToken();
    }
    try {
      return Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw invalidToken();
    }
  }

  static String readString(ByteBuffer fields) {
    byte[] bytes = new byte[fields.get() & 0xFF];
    fields.get(bytes);
    return new String(bytes, UTF_8);
  }
}
