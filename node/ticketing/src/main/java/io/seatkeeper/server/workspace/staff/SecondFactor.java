package io.seatkeeper.server.workspace.staff;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import io.avaje.jsonb.Json;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.text.NormalizedText;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;
import org.jspecify.annotations.Nullable;

/**
 * An account's TOTP (RFC 6238) and recovery codes.
 *
 * @param secret in base 32, and then sealed; empty for none
 * @param enabled whether a first code has confirmed the secret
 * @param lastStep the time step of the last code accepted, so that no code works twice
 * @param recoveryCodes the hashes of the unused codes
 * @param failures wrong codes in a row. It is stored, so that more nodes do not mean more guesses
 */
@Json
public record SecondFactor(
    String secret,
    boolean enabled,
    long lastStep,
    List<String> recoveryCodes,
    int failures,
    long lockedUntilMillis) {
  public static final SecondFactor NONE = new SecondFactor("", false, 0, List.of(), 0, 0);

  private static final TimeBasedOneTimePasswordGenerator TOTP =
      new TimeBasedOneTimePasswordGenerator();
  private static final long STEP_MILLIS = TOTP.getTimeStep().toMillis();
  private static final int SECRET_BYTES = 20;
  private static final int FREE_FAILURES = 5;
  private static final int RECOVERY_CODES = 10;
  private static final int RECOVERY_CODE_BYTES = 10;

  /** With a new secret that still has to be confirmed. */
  SecondFactor withNewSecret(Keyring keyring) {
    return new SecondFactor(
        keyring.seal(Base32.toBase32String(SealingKeys.randomBytes(SECRET_BYTES))),
        false,
        0,
        recoveryCodes,
        0,
        0);
  }

  SecondFactor resealed(Keyring keyring) {
    return new SecondFactor(
        keyring.reseal(secret), enabled, lastStep, recoveryCodes, failures, lockedUntilMillis);
  }

  /** Whether a restore without the sealing keys has left only the recovery codes working. */
  boolean isLost(Keyring keyring) {
    return enabled && keyring.open(secret) == null;
  }

  SecondFactor withoutTotp() {
    return new SecondFactor("", false, 0, recoveryCodes, 0, 0);
  }

  /** The state after a code from the app; null if it is wrong. A clock may be one step off. */
  @Nullable SecondFactor afterCode(String input, long nowMillis, SealingKeys sealingKeys) {
    String plainSecret = Objects.requireNonNullElse(sealingKeys.open(secret), "");
    byte[] code = normaliseCode(input).getBytes(UTF_8);
    long now = nowMillis / STEP_MILLIS;
    for (long step = Math.max(now - 1, lastStep + 1);
        step <= now + 1 && !plainSecret.isEmpty();
        step++) {
      if (MessageDigest.isEqual(code, codeAt(plainSecret, step).getBytes(UTF_8))) {
        return new SecondFactor(secret, true, step, recoveryCodes, 0, 0);
      }
    }
    return null;
  }

  private static String codeAt(String secret, long step) {
    try {
      return TOTP.generateOneTimePasswordString(
          new SecretKeySpec(Base32.decode(secret), TOTP.getAlgorithm()),
          Instant.ofEpochMilli(step * STEP_MILLIS),
          Locale.ROOT);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("HMAC accepts any key", e);
    }
  }

  /** The state after a recovery code; null if it is wrong or used. */
  @Nullable SecondFactor afterRecoveryCode(String input) {
    String hash = WorkspaceKeys.hash(normaliseCode(input));
    return recoveryCodes.contains(hash)
        ? new SecondFactor(
            secret,
            enabled,
            lastStep,
            recoveryCodes.stream().filter(other -> !other.equals(hash)).toList(),
            0,
            0)
        : null;
  }

  SecondFactor afterFailure(long nowMillis) {
    return new SecondFactor(
        secret,
        enabled,
        lastStep,
        recoveryCodes,
        failures + 1,
        lockedUntil(failures + 1, nowMillis));
  }

  /** The fifth failure in a row locks for a minute; each further one doubles that, up to 64. */
  static long lockedUntil(int failures, long lastMillis) {
    int excess = failures - FREE_FAILURES;
    return excess < 0 ? 0 : lastMillis + Duration.ofMinutes(1L << Math.min(excess, 6)).toMillis();
  }

  static List<String> newRecoveryCodes() {
    return Stream.generate(() ->
            Base32.toBase32String(SealingKeys.randomBytes(RECOVERY_CODE_BYTES))
                .replaceAll("(.{4})(?!$)", "$1-"))
        .limit(RECOVERY_CODES)
        .toList();
  }

  SecondFactor withRecoveryCodes(List<String> codes) {
    return new SecondFactor(
        secret,
        enabled,
        lastStep,
        codes.stream().map(code -> WorkspaceKeys.hash(normaliseCode(code))).toList(),
        failures,
        lockedUntilMillis);
  }

  private static String normaliseCode(String input) {
    return NormalizedText.fold(input).replace("-", "").replace(" ", "");
  }

  @Override
  public String toString() {
    return enabled ? "TOTP" : "no second factor";
  }
}
