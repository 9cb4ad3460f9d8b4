package io.seatkeeper.server.keys;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one workspace's signing key. The {@link Keyring} keeps them current, so a signer
 * that holds this object follows every rotation. Thread-safe, and never blocks.
 */
public final class SigningKeys {
  /** The id of the secret with which workspaces were created before feature version 31. */
  public static final String ORIGINAL = "00000000";

  /** A workspace that is created with a value of this length never signs with it. */
  public static final int SALT_BYTES = 16;

  /** Much longer than a new version takes to reach every node. */
  private static final Duration PROPAGATION = Duration.ofMinutes(10);

  private final Bytes salt;
  private final LongSupplier nowMillis;
  private volatile List<Version> versions;
  private volatile List<String> buyerSecrets = List.of();

  /**
   * One version.
   *
   * @param secret null if its sealing key is missing
   * @param ticketKey as in {@link StoredSigningKey}, but empty for the {@link #ORIGINAL}
   * @param untilMillis when its successor began to sign
   */
  public record Version(
      String id,
      @Nullable Bytes secret,
      String ticketKey,
      long fromMillis,
      long untilMillis,
      boolean active,
      boolean ended) {
    public boolean isUsable() {
      return secret != null && !ended;
    }

    public boolean canSign() {
      return active && isUsable();
    }

    public boolean signsTickets() {
      return id.equals(ORIGINAL) || !ticketKey.isEmpty();
    }

    public byte[] secretBytes() {
      return Objects.requireNonNull(secret).toArray();
    }

    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
      return "signing key " + id;
    }
  }

  SigningKeys(Bytes salt, LongSupplier nowMillis) {
    this.salt = salt;
    this.nowMillis = nowMillis;
    this.versions = resolve(salt, List.of(), SealingKeys.NONE);
  }

  /** The keys of a workspace that has only its original secret. */
  public static SigningKeys of(byte[] secret) {
    return new SigningKeys(Bytes.copyOf(secret), () -> 0);
  }

  /** The keys as a catalogue without a node has them, such as a backup's. None of them lapses. */
  public static SigningKeys of(
      WorkspaceView workspace, List<StoredSigningKey> storedKeys, SealingKeys sealingKeys) {
    SigningKeys keys = new SigningKeys(workspace.tokenSecret(), () -> 0);
    keys.update(storedKeys, sealingKeys, List.of());
    return keys;
  }

  void update(List<StoredSigningKey> storedKeys, SealingKeys sealingKeys, List<String> buyers) {
    versions = resolve(salt, storedKeys, sealingKeys);
    buyerSecrets = buyers;
  }

  private static List<Version> resolve(
      Bytes salt, List<StoredSigningKey> storedKeys, SealingKeys sealingKeys) {
    Set<String> endedIds = StoredSigningKey.endedIds(storedKeys);
    List<Version> newestFirst = new ArrayList<>();
    long until = Long.MAX_VALUE;
    for (StoredSigningKey key : storedKeys.reversed()) {
      SealedText sealedText = SealedText.parse(key.secret());
      byte[] secret = sealedText == null ? null : sealingKeys.open(sealedText);
      newestFirst.add(
          new Version(
              key.id(),
              secret == null ? null : Bytes.copyOf(secret),
              key.ticketKey(),
              key.fromMillis(),
              until,
              key.active(),
              endedIds.contains(key.id())));
      until = key.active() && !endedIds.contains(key.id()) ? key.fromMillis() : until;
    }
    if (salt.length() != SALT_BYTES) {
      newestFirst.add(new Version(ORIGINAL, salt, "", 0, until, true, endedIds.contains(ORIGINAL)));
    }
    return List.copyOf(newestFirst.reversed());
  }

  /** All versions, the oldest first. */
  public List<Version> versions() {
    return versions;
  }

  /**
   * The workspace's permanent value, for names that must never change, such as order references.
   * Every backup has it, so nothing that is derived from it may grant access.
   */
  public byte[] salt() {
    return salt.toArray();
  }

  /** The version that signs now. */
  public Version current() {
    return firstThatSigns(versions.reversed().stream());
  }

  /** The oldest version that can sign, for secrets that a rotation must not change. */
  public Version lasting() {
    return firstThatSigns(versions.stream());
  }

  /**
   * The same for the secrets of one event. Every backup has the {@link #ORIGINAL}, so it is left to
   * the events that may have used it already.
   */
  public Version lastingFor(long eventCreatedMillis) {
    return firstThatSigns(
        versions.stream()
            .filter(version ->
                !version.id.equals(ORIGINAL)
                    || version.untilMillis >= eventCreatedMillis - PROPAGATION.toMillis()));
  }

  /** Returns the first of some versions that can sign, or throws a temporary error. */
  public static Version firstThatSigns(Stream<Version> candidates) {
    return candidates.filter(Version::canSign).findFirst().orElseThrow(SigningKeys::unavailable);
  }

  public static RuntimeException unavailable() {
    return Problem.of(
            ProblemCode.UNAVAILABLE, "This node is waiting for the sealing key from another node.")
        .retryAfter(1)
        .toException();
  }

  public boolean canSign() {
    return versions.stream().anyMatch(Version::canSign);
  }

  /** The versions whose signatures are accepted, the newest first. */
  public Stream<Version> accepted() {
    return versions.reversed().stream().filter(Version::isUsable);
  }

  /** The same for credentials that expire: whatever a version has signed lapses in the end. */
  public Stream<Version> accepted(Duration lifetime) {
    return accepted()
        .filter(version ->
            version.untilMillis == Long.MAX_VALUE
                || version.untilMillis > nowMillis.getAsLong() - lifetime.toMillis());
  }

  /** The secrets with which the workspace's shops sign buyers; see {@link BuyerSecrets}. */
  public List<String> buyerSecrets() {
    return buyerSecrets;
  }
}
