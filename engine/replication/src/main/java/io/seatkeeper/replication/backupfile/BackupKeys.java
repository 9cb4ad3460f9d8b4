package io.seatkeeper.replication.backupfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys that sign backups: one for each sealing key, so none is in a backup. Immutable.
 *
 * <p>A signature has an HMAC under every key, as words of the form {@code id:mac}. So a copy of the
 * sealing keys that lacks the newest one still verifies it, and so does one without the ended ones.
 */
public final class BackupKeys {
  public static final BackupKeys NONE = new BackupKeys(new TreeMap<>());

  /** Marks the name of a node's signed backup folder. */
  public static final String FOLDER_MARK = ".signed-";

  private static final String HMAC = "HmacSHA256";

  private final TreeMap<String, byte[]> byId;

  private BackupKeys(Map<String, byte[]> byId) {
    this.byId = new TreeMap<>(byId);
  }

  public static BackupKeys derivedFrom(Map<String, byte[]> sealingKeys) {
    TreeMap<String, byte[]> keys = new TreeMap<>();
    sealingKeys.forEach((id, key) -> keys.put(id, hmac(key, "seatkeeper backup signature 1")));
    return new BackupKeys(keys);
  }

  public boolean isEmpty() {
    return byId.isEmpty();
  }

  public Set<String> ids() {
    return new TreeSet<>(byId.keySet());
  }

  /** Ends the name of a node's folder, so that a new key begins a backup that it signs entirely. */
  public String folderSuffix() {
    String ids = UUID.nameUUIDFromBytes(String.join(" ", byId.keySet()).getBytes(UTF_8)).toString();
    return isEmpty() ? "" : FOLDER_MARK + ids.substring(0, 8);
  }

  /** Signs a full backup by its manifest's SHA-256. The signature is empty without keys. */
  public String signManifest(String hash) {
    return sign(manifestStatement(hash));
  }

  /** The ids of those of these keys that have signed a manifest. */
  public Set<String> manifestSigners(String hash, String signature) {
    return signers(manifestStatement(hash), signature);
  }

  private static String manifestStatement(String hash) {
    return "manifest " + hash;
  }

  String sign(String statement) {
    return byId.entrySet().stream()
        .map(key -> word(key, statement))
        .collect(Collectors.joining(" "));
  }

  Set<String> signers(String statement, String signature) {
    Set<String> signers = new TreeSet<>();
    for (Map.Entry<String, byte[]> key : byId.entrySet()) {
      byte[] expected = word(key, statement).getBytes(UTF_8);
      for (String word : signature.split(" ", -1)) {
        if (MessageDigest.isEqual(expected, word.getBytes(UTF_8))) {
          signers.add(key.getKey());
        }
      }
    }
    return signers;
  }

  /** Why a signature that has no signer is rejected, as the end of a sentence. */
  public String rejectionOf(String signature) {
    if (signature.isEmpty()) {
      return "is not signed";
    }
    return byId.keySet().stream().anyMatch(id -> signature.contains(id + ":"))
        ? "does not match its signature"
        : "is signed by an unknown sealing key";
  }

  private static String word(Map.Entry<String, byte[]> key, String statement) {
    return key.getKey() + ":" + Base64.getEncoder().encodeToString(hmac(key.getValue(), statement));
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + HMAC, e);
    }
  }

  /** The digest by which signatures name content. */
  public static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
