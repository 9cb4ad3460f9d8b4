package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.auth.ScannerToken.Door;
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
import javax.crypto.spec.SecretKeySpec;

/**
 * Issues and verifies one workspace's {@link ScannerToken scanner tokens}. They are signed with the
 * workspace's secret, so no node has to store them.
 *
 * <p>Format, in base64url: the signed bytes, then a 16-byte signature. The signed bytes are version
 * 2, expiry in Unix seconds (4 bytes), the fingerprint of the issuing key (8), then workspace,
 * entrance and each event's key, each prefixed with a one-byte length, and after each event's key
 * its series (4). Version 1, from earlier builds, has neither fingerprint nor series.
 */
public final class ScannerTokenSigner {
  public static final int MAX_CHARACTERS = 2200;

  private static final int SIGNATURE_BYTES = 16;
  private static final byte VERSION = 2;
  private static final byte UNMARKED = 1;

  /** The issuer of version 1 tokens, and of those issued with an unlisted key. */
  private static final long NOBODY = 0;

  /** Hold tokens, signed with the same secret, begin with another byte. */
  private static final byte[] PURPOSE = "door-pass ".getBytes(US_ASCII);

  private static final byte[] MAKER = "door-pass-maker ".getBytes(US_ASCII);

  private final String workspace;
  private final SecretKeySpec key;

  public ScannerTokenSigner(String workspace, byte[] tokenSecret) {
    this.workspace = workspace;
    this.key = Hmac.key(tokenSecret);
  }

  /** Identifies the issuing key without revealing its hash, so that a token ends with its key. */
  public long maker(String keyHash) {
    return ByteBuffer.wrap(Hmac.sign(key, MAKER, keyHash.getBytes(US_ASCII))).getLong();
  }

  public ScannerToken make(long maker, List<Door> doors, String entrance, Instant until) {
    ByteBuffer content = ByteBuffer.allocate(MAX_CHARACTERS);
    content.put(VERSION).putInt((int) until.getEpochSecond()).putLong(maker);
    put(content, workspace);
    put(content, entrance);
    for (Door door : doors) {
      put(content, door.event());
      content.putInt(door.series());
    }
    byte[] said = Arrays.copyOf(content.array(), content.position());
    byte[] signed = Arrays.copyOf(said, said.length + SIGNATURE_BYTES);
    System.arraycopy(sign(said), 0, signed, said.length, SIGNATURE_BYTES);
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(signed);
    return new ScannerToken(text, workspace, maker, doors, entrance, until);
  }

  private static void put(ByteBuffer content, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    content.put((byte) bytes.length).put(bytes);
  }

  /**
   * Decodes a token without verifying it, to find the workspace whose secret does.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is malformed
   */
  public static ScannerToken claimed(String text) {
    byte[] signed = decoded(text);
    int length = signed.length - SIGNATURE_BYTES;
    if (length < 1 || (signed[0] != VERSION && signed[0] != UNMARKED)) {
      throw invalid();
    }
    boolean marked = signed[0] == VERSION;
    try {
      ByteBuffer content = ByteBuffer.wrap(signed, 1, length - 1);
      Instant until = Instant.ofEpochSecond(Integer.toUnsignedLong(content.getInt()));
      long maker = marked ? content.getLong() : NOBODY;
      String workspace = text(content);
      String entrance = text(content);
      List<Door> doors = new ArrayList<>();
      while (content.hasRemaining()) {
        doors.add(new Door(text(content), marked ? content.getInt() : 0));
      }
      return new ScannerToken(text, workspace, maker, doors, entrance, until);
    } catch (BufferUnderflowException e) {
      throw invalid();
    }
  }

  /** Rejects a token that was not issued here or has expired. */
  public void verify(ScannerToken claimed, Instant now) {
    byte[] signed = decoded(claimed.text());
    int length = signed.length - SIGNATURE_BYTES;
    byte[] signature = Arrays.copyOfRange(signed, length, signed.length);
    byte[] right = Arrays.copyOf(sign(Arrays.copyOf(signed, length)), SIGNATURE_BYTES);
    if (!claimed.workspace().equals(workspace) || !MessageDigest.isEqual(signature, right)) {
      throw invalid();
    }
    if (!claimed.until().isAfter(now)) {
      throw over();
    }
  }

  public static RuntimeException over() {
    return Problem.of(
            ProblemCode.DOOR_PASS_OVER,
            "The scanner token (door pass) is no longer valid. Create a new one in the box office,"
                + " under Check-in.")
        .about("pass")
        .thrown();
  }

  public static RuntimeException invalid() {
    return Problem.of(
            ProblemCode.DOOR_PASS_INVALID,
            "The scanner token (door pass) was not issued here, or is incomplete. Scan the code"
                + " that the box office shows under Check-in.")
        .about("pass")
        .thrown();
  }

  private byte[] sign(byte[] content) {
    return Hmac.sign(key, PURPOSE, content);
  }

  private static byte[] decoded(String text) {
    if (text.length() > MAX_CHARACTERS) {
      throw invalid();
    }
    try {
      return Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw invalid();
    }
  }

  private static String text(ByteBuffer fields) {
    byte[] bytes = new byte[fields.get() & 0xFF];
    fields.get(bytes);
    return new String(bytes, UTF_8);
  }
}
