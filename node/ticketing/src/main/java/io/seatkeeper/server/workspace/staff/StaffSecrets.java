package io.seatkeeper.server.workspace.staff;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.keys.SealingKeys;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/** Hashes passwords with Argon2id. */
final class StaffSecrets {
  static final int MIN_PASSWORD = 12;

  /** OWASP's parameters: 19 MiB and two passes. Each hash stores its own. */
  private static final int MEMORY_KIB = 19_456;

  private static final int PASSES = 2;
  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;
  private static final Pattern PHC =
      Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d+),t=(\\d+),p=1\\$([^$]+)\\$[^$]+");

  private StaffSecrets() {}

  /** A password's hash, in the PHC string format. */
  static String hash(String password) {
    return hash(password, MEMORY_KIB, PASSES, SealingKeys.randomBytes(SALT_BYTES));
  }

  /** Takes as long without a stored hash, so that timing does not reveal who has an account. */
  static boolean matches(String password, String storedHash) {
    Matcher parts = PHC.matcher(storedHash);
    String actualHash =
        parts.matches()
            ? hash(
                password,
                Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                Base64.getDecoder().decode(parts.group(3)))
            : hash(password);
    return MessageDigest.isEqual(actualHash.getBytes(UTF_8), storedHash.getBytes(UTF_8));
  }

  private static String hash(String password, int memoryKib, int passes, byte[] salt) {
    Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
    argon2.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withMemoryAsKB(memoryKib)
            .withIterations(passes)
            .withParallelism(1)
            .withSalt(salt)
            .build());
    byte[] hash = new byte[HASH_BYTES];
    // Keyboards differ in how they compose accents.
    argon2.generateBytes(
        Normalizer.normalize(password, Normalizer.Form.NFKC).getBytes(UTF_8), hash);
    Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
    return "$argon2id$v=19$m="
        + memoryKib
        + ",t="
        + passes
        + ",p=1$"
        + base64.encodeToString(salt)
        + "$"
        + base64.encodeToString(hash);
  }
}
