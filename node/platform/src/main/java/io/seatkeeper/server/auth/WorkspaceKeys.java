package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.keys.BuyerSecrets;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A workspace's two keys in plain text, shown only once, when they are created.
 *
 * @param secretKey {@code sk_test_…} or {@code sk_live_…}
 * @param publicKey {@code pk_test_…} or {@code pk_live_…}
 */
public record WorkspaceKeys(String workspace, Mode mode, String secretKey, String publicKey) {
  private static final Pattern FORM = Pattern.compile("[sp]k_(test|live)_[A-Za-z0-9]{20,64}");
  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final int RANDOM_CHARACTERS = 32;

  /** New keys, 190 random bits each. */
  public static WorkspaceKeys random(String workspace, Mode mode, SecureRandom random) {
    String middle = mode == Mode.LIVE ? "k_live_" : "k_test_";
    return new WorkspaceKeys(
        workspace,
        mode,
        "s" + middle + randomCharacters(random),
        "p" + middle + randomCharacters(random));
  }

  /** The key that 32 random bytes stand for. */
  public static String formatKey(Mode mode, boolean secret, byte[] random) {
    BigInteger number = new BigInteger(1, random);
    BigInteger base = BigInteger.valueOf(ALPHABET.length());
    StringBuilder text = new StringBuilder(secret ? "s" : "p");
    text.append(mode == Mode.LIVE ? "k_live_" : "k_test_");
    for (int index = 0; index < RANDOM_CHARACTERS; index++) {
      text.append(ALPHABET.charAt(number.mod(base).intValue()));
      number = number.divide(base);
    }
    return text.toString();
  }

  /** Whether a text looks like a key at all. */
  public static boolean isKey(String text) {
    return text.length() <= 80 && FORM.matcher(text).matches();
  }

  /** Whether a text that looks like a key is one for live workspaces. */
  public static boolean isLive(String key) {
    return key.startsWith("live", 3);
  }

  /**
   * The stored form of a new key.
   *
   * @param seals whether the feature version has {@linkplain BuyerSecrets verifiers}
   */
  public static String storedHash(String key, boolean seals) {
    return seals && key.startsWith("sk_") ? verifierOf(hash(key)) : hash(key);
  }

  static String verifierOf(String hash) {
    return BuyerSecrets.VERIFIER_PREFIX
        + hash(hash).substring(BuyerSecrets.VERIFIER_PREFIX.length());
  }

  /** SHA-256 of a text, hexadecimal. */
  public static String hash(String key) {
    return HexFormat.of().formatHex(sha256().digest(key.getBytes(US_ASCII)));
  }

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM must support SHA-256", e);
    }
  }

  /** Keeps the keys out of logs. */
  @Override
  public String toString() {
    return "keys of " + workspace;
  }

  private static String randomCharacters(SecureRandom random) {
    StringBuilder text = new StringBuilder(RANDOM_CHARACTERS);
    for (int index = 0; index < RANDOM_CHARACTERS; index++) {
      text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return text.toString();
  }
}
