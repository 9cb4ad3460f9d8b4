package io.seatkeeper.server.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's sealing keys, and the signing keys of all workspaces as last read from the catalogue
 * (ADR 0079). Thread-safe.
 */
public final class Keyring {
  private static final int SECRET_BYTES = 32;
  private static final int ID_BYTES = 4;

  private final Supplier<Stored> catalogue;
  private final SealingKeyFile file;
  private final TimeSource time;
  private final Map<String, SigningKeys> workspaces = new ConcurrentHashMap<>();
  private volatile SealingKeys sealing;
  private volatile Stored stored = new Stored(false, List.of());
  private volatile Set<String> missingBuyerSecrets = Set.of();

  /**
   * The keys that the catalogue stores.
   *
   * @param seals whether its feature version has sealed secrets
   */
  public record Stored(boolean seals, List<OfWorkspace> workspaces) {
    public static Stored read(ShardView view) {
      return new Stored(
          VersionedFeature.SEALED_SECRETS.isEnabledAt(view.featureVersion()),
          view.workspaces().stream()
              .map(workspace ->
                  new OfWorkspace(
                      workspace,
                      StoredSigningKey.listOf(view, workspace.workspace()),
                      BuyerSecrets.of(view, workspace)))
              .toList());
    }
  }

  /** The stored keys of one workspace. */
  public record OfWorkspace(
      WorkspaceView view, List<StoredSigningKey> versions, Map<String, String> buyerSecrets) {}

  /**
   * Reads the sealing keys of a data directory, if it has any.
   *
   * @param catalogue may block
   */
  public Keyring(Supplier<Stored> catalogue, Path dataDirectory, TimeSource time)
      throws IOException {
    this.catalogue = catalogue;
    this.file = new SealingKeyFile(dataDirectory);
    this.time = time;
    this.sealing = file.merge(SealingKeys.NONE);
    refresh();
  }

  /** Reads the catalogue again; may block. */
  public synchronized void refresh() {
    Stored latest = catalogue.get();
    if (!latest.equals(stored)) {
      apply(latest);
    }
  }

  private void apply(Stored latest) {
    Set<String> missingHashes = new HashSet<>();
    for (OfWorkspace workspaceKeys : latest.workspaces) {
      List<String> buyers = new ArrayList<>();
      workspaceKeys.buyerSecrets.forEach((hash, secret) -> {
        String plainSecret = secret.isEmpty() ? null : sealing.open(secret);
        var _ = plainSecret == null ? missingHashes.add(hash) : buyers.add(plainSecret);
      });
      workspaces
          .computeIfAbsent(
              workspaceKeys.view.workspace(),
              _ -> new SigningKeys(workspaceKeys.view.tokenSecret(), time::millis))
          .update(workspaceKeys.versions, sealing, List.copyOf(buyers));
    }
    missingBuyerSecrets = Set.copyOf(missingHashes);
    stored = latest;
  }

  /** Adds sealing keys durably, with any that an operator has put into the file meanwhile. */
  public synchronized void add(SealingKeys newKeys) {
    SealingKeys mergedKeys;
    try {
      mergedKeys = file.merge(sealing.with(newKeys));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (mergedKeys.ids().size() > sealing.ids().size()) {
      sealing = mergedKeys;
      apply(catalogue.get());
    }
  }

  public SealingKeys sealingKeys() {
    return sealing;
  }

  public Stored stored() {
    return stored;
  }

  /** Returns null for an unknown workspace. Blocks only for one that it has not seen yet. */
  public @Nullable SigningKeys find(String workspace) {
    if (!workspaces.containsKey(workspace)) {
      refresh();
    }
    return workspaces.get(workspace);
  }

  /** The keys of a workspace that exists. */
  public SigningKeys of(String workspace) {
    SigningKeys keys = find(workspace);
    if (keys == null) {
      throw Problem.of(ProblemCode.NOT_CAUGHT_UP, "This node does not know the workspace yet.")
          .toException();
    }
    return keys;
  }

  /** Whether a valid signing key is sealed with a key that this node does not have. */
  public boolean lacksSealingKey() {
    return workspaces.values().stream()
        .flatMap(keys -> keys.versions().stream())
        .anyMatch(version -> version.secret() == null && !version.ended());
  }

  /** Whether this node cannot check the buyers that an owner key has signed. */
  public boolean lacksBuyerSecret(String storedHash) {
    return missingBuyerSecrets.contains(storedHash);
  }

  /** The key that seals secrets: preferably the live workspace's; null for none. */
  private @Nullable String currentSealingKey() {
    return firstSealingKey(
        stored.workspaces.stream()
            .sorted(Comparator.comparing(candidate -> candidate.view.mode() != Mode.LIVE)));
  }

  /**
   * Only a workspace's first version uses another's sealing key, which it may have given up later.
   */
  private @Nullable String sealingKeyForVersionOf(String workspace) {
    List<OfWorkspace> matches =
        stored.workspaces.stream()
            .filter(candidate ->
                candidate.view.workspace().equals(workspace) && !candidate.versions.isEmpty())
            .toList();
    return matches.isEmpty() ? currentSealingKey() : firstSealingKey(matches.stream());
  }

  /** The key that sealed the newest valid signing key which this node can open; null for none. */
  private @Nullable String firstSealingKey(Stream<OfWorkspace> candidates) {
    return candidates
        .flatMap(candidate -> {
          Set<String> endedIds = StoredSigningKey.endedIds(candidate.versions);
          return candidate.versions.reversed().stream()
              .filter(version -> version.active() && !endedIds.contains(version.id()));
        })
        .map(StoredSigningKey::sealingKeyId)
        .filter(sealing.ids()::contains)
        .findFirst()
        .orElse(null);
  }

  /** Whether secrets can be sealed now. */
  public boolean canSeal() {
    return stored.seals && currentSealingKey() != null;
  }

  private String seal(byte[] secret, boolean wasPlain) {
    String key = currentSealingKey();
    if (key == null) {
      throw SigningKeys.unavailable();
    }
    return sealing.seal(key, secret, wasPlain).format();
  }

  /** Returns a secret as it must be stored. That is unsealed while older nodes have to read it. */
  public String seal(String secret) {
    return stored.seals && !secret.isEmpty() ? seal(secret.getBytes(UTF_8), false) : secret;
  }

  /**
   * The same for a secret that replaces a stored one. Entering an exposed one again leaves it so.
   */
  public String sealInPlaceOf(String previous, String secret) {
    return !secret.isEmpty()
            && secret.equals(open(previous))
            && sealing.conditionOf(previous) == SealingKeys.Condition.EXPOSED
        ? reseal(secret)
        : seal(secret);
  }

  public byte[] seal(byte[] secret) {
    return stored.seals ? seal(secret, false).getBytes(UTF_8) : secret;
  }

  /** Seals a secret that is stored unsealed, if that is possible yet. Returns others unchanged. */
  public String reseal(String secret) {
    return canSeal() && !secret.isEmpty() && SealedText.parse(secret) == null
        ? seal(secret.getBytes(UTF_8), true)
        : secret;
  }

  /** Returns a stored secret, sealed or not; null if its sealing key is missing. */
  public @Nullable String open(String secret) {
    return sealing.open(secret);
  }

  public byte @Nullable [] open(byte[] secret) {
    SealedText sealedText = SealedText.parse(new String(secret, ISO_8859_1));
    return sealedText == null ? secret : sealing.open(sealedText);
  }

  /**
   * Creates the next version of a workspace's signing key, for the caller to store.
   *
   * @param renewsSealingKey whether to seal it with a new key even if this node has the current one
   * @param ticketKey computes {@link StoredSigningKey#ticketKey} from the secret
   */
  public synchronized StoredSigningKey newVersion(
      String workspace,
      long fromMillis,
      boolean renewsSealingKey,
      Function<byte[], String> ticketKey) {
    String key = renewsSealingKey ? null : sealingKeyForVersionOf(workspace);
    if (key == null) {
      SealingKeys newKeys = SealingKeys.random();
      add(newKeys);
      key = newKeys.ids().getFirst();
    }
    long after =
        of(workspace).versions().stream()
            .mapToLong(SigningKeys.Version::fromMillis)
            .max()
            .orElse(0);
    byte[] secret = SealingKeys.randomBytes(SECRET_BYTES);
    return new StoredSigningKey(
        HexFormat.of().formatHex(SealingKeys.randomBytes(ID_BYTES)),
        sealing.seal(key, secret, false).format(),
        ticketKey.apply(secret),
        Math.max(fromMillis, after + 1),
        false,
        List.of());
  }
}
