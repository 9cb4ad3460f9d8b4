package io.seatkeeper.server.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.backupfile.BackupKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.modes.GCMSIVBlockCipher;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.jspecify.annotations.Nullable;

/**
 * The keys that encrypt the secrets in the log. They are in a file of each node, and never in a
 * log, a snapshot or a backup. Immutable.
 *
 * <p>The cipher is AES-GCM-SIV with a fixed nonce, so equal secrets give equal texts. A restore can
 * thus tell without the key whether a secret was replaced.
 */
public final class SealingKeys {
  public static final String FILE = "sealing.keys";
  public static final SealingKeys NONE = new SealingKeys(Map.of());

  private static final Pattern LINE = Pattern.compile("([0-9a-f]{16}) ([A-Za-z0-9+/]{43}=)");
  private static final String HEADING =
      "# Seatkeeper's sealing keys. Keep a copy, but never beside the backups.\n";
  private static final int ID_BYTES = 8;
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Map<String, byte[]> byId;

  /** Whether a stored secret is protected from the holder of a backup, and can still be opened. */
  public enum Condition {
    /** It is sealed, or there is none. */
    SAFE,
    /** It is, or once was, stored unsealed. */
    EXPOSED,
    /** The key that seals it is missing. */
    LOST
  }

  private SealingKeys(Map<String, byte[]> byId) {
    this.byId = byId;
  }

  /** One new key. */
  public static SealingKeys random() {
    byte[] key = randomBytes(KEY_BYTES);
    return new SealingKeys(Map.of(idOf(key), key));
  }

  /** The id is a hash of the key, so a mistyped key cannot pass for the real one. */
  private static String idOf(byte[] key) {
    SHA256Digest digest = new SHA256Digest();
    digest.update(key, 0, key.length);
    byte[] hash = new byte[digest.getDigestSize()];
    digest.doFinal(hash, 0);
    return HexFormat.of().formatHex(hash, 0, ID_BYTES);
  }

  public static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /**
   * Reads a file of keys.
   *
   * @throws IOException if it is missing, or has anything else than keys and comments
   */
  public static SealingKeys read(Path file) throws IOException {
    try {
      return parse(new String(Files.readAllBytes(file), UTF_8));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is not a file of sealing keys: " + e.getMessage(), e);
    }
  }

  /**
   * The keys that a data directory's node uses: none before feature version 31, and no mistyped
   * one.
   */
  public static SealingKeys readIn(Path dataDirectory) throws IOException {
    Path file = dataDirectory.resolve(FILE);
    return Files.exists(file) ? parse(new String(Files.readAllBytes(file), UTF_8), _ -> {}) : NONE;
  }

  /** Reads the text that {@link #format} returns. */
  public static SealingKeys parse(String text) {
    return parse(
        text,
        line -> {
          throw new IllegalArgumentException("line " + line + " is not a key, or is mistyped.");
        });
  }

  /** Reads the valid keys of a text, and reports the number of each line that it skips. */
  static SealingKeys parse(String text, IntConsumer invalidLine) {
    Map<String, byte[]> keys = new LinkedHashMap<>();
    List<String> lines = text.lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = LINE.matcher(lines.get(i));
      byte[] key = line.matches() ? Base64.getDecoder().decode(line.group(2)) : null;
      if (key != null && idOf(key).equals(line.group(1))) {
        keys.put(line.group(1), key);
      } else if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
        invalidLine.accept(i + 1);
      }
    }
    return new SealingKeys(keys);
  }

  public String format() {
    return HEADING + linesExcept(NONE);
  }

  /** The lines of the keys that another set lacks. */
  String linesExcept(SealingKeys others) {
    return byId.entrySet().stream()
        .filter(key -> !others.byId.containsKey(key.getKey()))
        .map(key -> key.getKey() + " " + Base64.getEncoder().encodeToString(key.getValue()) + "\n")
        .collect(Collectors.joining());
  }

  public List<String> ids() {
    return List.copyOf(byId.keySet());
  }

  public SealingKeys with(SealingKeys others) {
    Map<String, byte[]> keys = new LinkedHashMap<>(byId);
    others.byId.forEach(keys::putIfAbsent);
    return new SealingKeys(keys);
  }

  public BackupKeys backupKeys() {
    return BackupKeys.derivedFrom(byId);
  }

  /** Encrypts a secret with one of these keys. */
  SealedText seal(String id, byte[] secret, boolean wasPlain) {
    try {
      return new SealedText(
          wasPlain, id, Base64.getEncoder().encodeToString(crypt(true, byId.get(id), secret)));
    } catch (InvalidCipherTextException e) {
      throw new IllegalStateException("only decryption can fail", e);
    }
  }

  /** Returns a stored secret, sealed or not; null if none of these keys opens it. */
  public @Nullable String open(String text) {
    SealedText sealedText = SealedText.parse(text);
    byte[] secret = sealedText == null ? text.getBytes(UTF_8) : open(sealedText);
    return secret == null ? null : new String(secret, UTF_8);
  }

  byte @Nullable [] open(SealedText sealedText) {
    byte[] key = byId.get(sealedText.key());
    try {
      return key == null ? null : crypt(false, key, sealedText.bytes());
    } catch (InvalidCipherTextException _) {
      return null;
    }
  }

  public Condition conditionOf(String text) {
    SealedText sealedText = SealedText.parse(text);
    if (sealedText == null) {
      return text.isEmpty() ? Condition.SAFE : Condition.EXPOSED;
    }
    if (open(sealedText) == null) {
      return Condition.LOST;
    }
    return sealedText.wasPlain() ? Condition.EXPOSED : Condition.SAFE;
  }

  private static byte[] crypt(boolean encrypts, byte @Nullable [] key, byte[] input)
      throws InvalidCipherTextException {
    GCMSIVBlockCipher cipher = new GCMSIVBlockCipher();
    cipher.init(
        encrypts, new AEADParameters(new KeyParameter(key), TAG_BITS, new byte[NONCE_BYTES]));
    cipher.processBytes(input, 0, input.length, null, 0);
    byte[] output = new byte[cipher.getOutputSize(0)];
    cipher.doFinal(output, 0);
    return output;
  }

  /** Keeps the keys out of logs. */
  @Override
  public String toString() {
    return "sealing keys " + ids();
  }
}
