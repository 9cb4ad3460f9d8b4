package io.seatkeeper.server.auth.holdtokens;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Issues and verifies one workspace's hold tokens. They are leases signed with HMAC-SHA-256, so no
 * node has to store unused ones.
 *
 * <p>Format, in base64url: the signed bytes, then the signature. The signed bytes are version 1,
 * token (8 bytes), deadline in log time (8), duration in milliseconds (4), then workspace, origin
 * (empty without cells) and buyer (empty: the token itself), each prefixed with a one-byte length.
 */
public final class HoldTokenSigner {
  public static final int MAX_CHARACTERS = 400;

  /** The prefix of the buyer names that are derived from tokens; shops cannot use it. */
  public static final String TOKEN_BUYER = TokenLease.UNNAMED;

  private static final int SIGNATURE_BYTES = 32;
  private static final byte VERSION = 1;
  private static final Duration MAX_LIFETIME = Duration.ofMillis(Limits.MAX_HOLD_MILLIS);

  private final String workspace;
  private final String origin;
  private final SigningKeys keys;
  private final boolean usable;

  public HoldTokenSigner(String workspace, SigningKeys keys) {
    this(workspace, keys, true, "");
  }

  private HoldTokenSigner(String workspace, SigningKeys keys, boolean usable, String origin) {
    this.origin = origin;
    this.workspace = workspace;
    this.keys = keys;
    this.usable = usable;
  }

  /** Returns the signer for the queue page's key, which issues tokens but accepts none. */
  public HoldTokenSigner forQueuePage() {
    return new HoldTokenSigner(workspace, keys, false, origin);
  }

  /** Returns a signer that puts an {@linkplain HoldToken#origin origin} into its tokens. */
  public HoldTokenSigner withOrigin(String stamp) {
    return stamp.equals(origin) ? this : new HoldTokenSigner(workspace, keys, usable, stamp);
  }

  /** Rejects the queue page's key. */
  public void rejectQueuePageKey() {
    if (!usable) {
      throw Problem.of(
              ProblemCode.KEY_OF_LINE,
              "The key of a waiting room page can only be used to join the queue and be admitted."
                  + " Use the workspace's public key.")
          .withField("Authorization")
          .toException();
    }
  }

  /**
   * A new token.
   *
   * @param buyer the shop's pseudonym for the buyer, at most 64 characters; empty for none
   */
  public HoldToken issue(SecureRandom random, long logMillis, long holdMillis, String buyer) {
    long token = random.nextLong();
    while (token == 0) {
      token = random.nextLong();
    }
    return reissue(token, logMillis, holdMillis, buyer);
  }

  /**
   * Reissues a token: with the same number and buyer it stands for the same holds.
   *
   * @param holdMillis its remaining lifetime
   */
  public HoldToken reissue(long token, long logMillis, long holdMillis, String buyer) {
    long deadline = logMillis + holdMillis;
    byte[] name = workspace.getBytes(UTF_8);
    byte[] buyerName = buyer.getBytes(UTF_8);
    ByteBuffer content =
        ByteBuffer.allocate(1 + 8 + 8 + 4 + 3 + name.length + origin.length() + buyerName.length);
    content.put(VERSION).putLong(token).putLong(deadline).putInt((int) holdMillis);
    content.put((byte) name.length).put(name);
    content.put((byte) origin.length()).put(origin.getBytes(UTF_8));
    content.put((byte) buyerName.length).put(buyerName);
    byte[] bytes = Arrays.copyOf(content.array(), content.capacity() + SIGNATURE_BYTES);
    System.arraycopy(
        Hmac.sign(keys.current(), content.array()), 0, bytes, content.capacity(), SIGNATURE_BYTES);
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    return new HoldToken(text, lease(token, deadline, buyer), holdMillis, origin);
  }

  /**
   * Verifies and decodes a token.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it was not issued here or for this
   *     workspace, or if the caller has the queue page's key
   */
  public HoldToken verify(String text) {
    rejectQueuePageKey();
    byte[] signedBytes = decode(text);
    int length = signedBytes.length - SIGNATURE_BYTES;
    if (length < 1 || signedBytes[0] != VERSION) {
      throw invalidToken();
    }
    byte[] content = Arrays.copyOf(signedBytes, length);
    try {
      ByteBuffer fields = ByteBuffer.wrap(content, 1, length - 1);
      long token = fields.getLong();
      long deadline = fields.getLong();
      int holdMillis = fields.getInt();
      String owner = readString(fields);
      String origin = readString(fields);
      String buyer = readString(fields);
      if (!owner.equals(workspace)) {
        throw Problem.of(Rejection.TOKEN_OF_ANOTHER_WORKSPACE, workspace).toException();
      }
      byte[] signature = Arrays.copyOfRange(signedBytes, length, signedBytes.length);
      if (fields.hasRemaining()
          || keys.accepted(MAX_LIFETIME)
              .noneMatch(key -> MessageDigest.isEqual(signature, Hmac.sign(key, content)))) {
        throw invalidToken();
      }
      return new HoldToken(text, lease(token, deadline, buyer), holdMillis, origin);
    } catch (BufferUnderflowException e) {
      throw invalidToken();
    }
  }

  /** Derives a secret for a purpose, which changes only when the owner ends the old keys. */
  public byte[] deriveSecret(String purpose) {
    return Hmac.sign(keys.lasting(), purpose.getBytes(UTF_8));
  }

  private TokenLease lease(long token, long deadline, String buyer) {
    String buyerId = buyer.isEmpty() ? TOKEN_BUYER + HexFormat.of().toHexDigits(token) : buyer;
    return new TokenLease(token, workspace, deadline, buyerId);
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

  private static String readString(ByteBuffer fields) {
    byte[] bytes = new byte[fields.get() & 0xFF];
    fields.get(bytes);
    return new String(bytes, UTF_8);
  }

  private static RuntimeException invalidToken() {
    return Problem.of(
            ProblemCode.HOLD_TOKEN_INVALID,
            "The hold token was not issued here, or was altered. Get one from POST"
                + " /v1/hold-tokens.")
        .withField("holdToken")
        .toException();
  }
}
