package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches every workspace's API keys by hash, as last read from the state.
 *
 * <p>A miss is looked up again once the state has advanced. A hit may have been revoked since, so
 * the cache's owner refreshes it several times a second.
 */
public final class ApiKeyCache {
  public static final Duration SESSION_LIFETIME = Duration.ofHours(12);

  private static final String OPERATOR_KEY_NAME = "operator";

  private static final int NONCE_BYTES = 16;

  private final Predicate<Mode> pageSells;
  private final Supplier<List<WorkspaceView>> workspaces;
  private final Supplier<List<StoredDocument>> documents;
  private final LongSupplier stateIndex;
  private final @Nullable Keyring keyring;
  private final Map<String, PresentedKey> presented = new ConcurrentHashMap<>();
  private final @Nullable String operatorKeyHash;
  private volatile KeyRing ring =
      new KeyRing(-1, KeySnapshot.NOTHING, Map.of(), Map.of(), new SessionVerifier());

  /** An owner key that was used while its {@linkplain BuyerSecrets buyer secret} was missing. */
  public record PresentedKey(String workspace, String verifier, String buyerSecret) {
    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
      return "a key of " + workspace;
    }
  }

  /** A snapshot of the API keys, staff grants and revoked sessions. */
  private record KeySnapshot(List<WorkspaceView> workspaces, List<StoredDocument> documents) {
    static final KeySnapshot NOTHING = new KeySnapshot(List.of(), List.of());

    @Nullable StoredDocument document(WorkspaceView workspace, String name) {
      return documents.stream()
          .filter(document ->
              document.workspace().equals(workspace.workspace()) && document.name().equals(name))
          .findFirst()
          .orElse(null);
    }
  }

  /**
   * The lookup tables derived from the state at a log index.
   *
   * @param issuers the name of each secret credential in the links it issues, by its hash
   */
  private record KeyRing(
      long index,
      KeySnapshot snapshot,
      Map<String, Credential> byHash,
      Map<String, String> issuers,
      SessionVerifier sessions) {
    KeyRing withIndex(long newIndex) {
      return new KeyRing(newIndex, snapshot, byHash, issuers, sessions);
    }
  }

  /**
   * Creates a cache.
   *
   * @param workspaces reads all workspaces; may block
   * @param documents reads {@link #readAuthDocuments(ShardView)}; may block
   * @param stateIndex the log index of the state, cheap
   * @param operatorKey a secret key for the {@linkplain #primaryWorkspace primary} workspace, valid
   *     only on this node; null for none
   * @param pageSells whether the built-in page sells in workspaces of a mode
   */
  public ApiKeyCache(
      Supplier<List<WorkspaceView>> workspaces,
      Supplier<List<StoredDocument>> documents,
      LongSupplier stateIndex,
      @Nullable Keyring keyring,
      @Nullable String operatorKey,
      Predicate<Mode> pageSells) {
    this.workspaces = workspaces;
    this.documents = documents;
    this.stateIndex = stateIndex;
    this.keyring = keyring;
    this.pageSells = pageSells;
    this.operatorKeyHash = operatorKey == null ? null : WorkspaceKeys.hash(operatorKey);
  }

  /** Returns null on a cache miss; does not block. */
  public @Nullable Credential lookUp(String key) {
    String hash = WorkspaceKeys.hash(key);
    Credential match = findByHash(hash);
    if (match == null) {
      match = findByHash(WorkspaceKeys.verifierOf(hash));
      if (match != null && keyring != null && keyring.lacksBuyerSecret(match.keyHash())) {
        presented.put(match.keyHash(), new PresentedKey(match.workspace(), match.keyHash(), hash));
      }
    }
    return match;
  }

  private @Nullable Credential findByHash(String hash) {
    Credential credential = ring.byHash.get(hash);
    return credential != null && sameHash(credential.keyHash(), hash) ? credential : null;
  }

  /** Returns the keys whose buyer secrets can be stored again, each once. */
  public List<PresentedKey> takePresentedKeys() {
    List<PresentedKey> result = List.copyOf(presented.values());
    result.forEach(key -> presented.remove(key.verifier()));
    return result;
  }

  /** The documents with the ended sessions and the staff grants of all workspaces. */
  public static List<StoredDocument> readAuthDocuments(ShardView catalogue) {
    return catalogue.workspaces().stream()
        .flatMap(workspace ->
            Stream.of(RevokedSessions.DOCUMENT, StaffGrants.KIND.prefix() + StaffGrants.NAME)
                .flatMap(
                    name -> Stream.ofNullable(catalogue.document(workspace.workspace(), name))))
        .toList();
  }

  /** The credential of a staff account's grant; null if this node does not know it. */
  public @Nullable Credential staffCredential(WorkspaceView workspace, StaffGrants.Grant grant) {
    return ring.byHash.get(grant.keyHash(workspace));
  }

  /** Starts a session. The credential must be that of a secret key. */
  public Session startSession(Credential credential, SecureRandom random, long wallMillis) {
    if (!credential.secret()) {
      throw new IllegalArgumentException("only a secret key can start a session");
    }
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    return ring.sessions.startSession(credential, nonce, wallMillis + SESSION_LIFETIME.toMillis());
  }

  /** Returns a cookie's session; null if it is invalid or has ended. Does not block. */
  public @Nullable Session verifySession(String text, long wallMillis) {
    return ring.sessions.verify(text, wallMillis);
  }

  /** Names a credential in what it issues, without revealing its hash. */
  public String issuerOf(Credential credential) {
    return ring.issuers.getOrDefault(credential.keyHash(), "revoked");
  }

  /** Whether the credential behind {@link #issuerOf} is still valid. */
  public boolean hasIssuer(String issuer) {
    return ring.issuers.containsValue(issuer);
  }

  /** Whether the state has moved on since it was read, so that {@link #refresh} may find more. */
  public boolean mayBeStale() {
    return stateIndex.getAsLong() > ring.index;
  }

  /** Reloads the keys if the state has advanced; may block. */
  public synchronized void refresh() {
    long index = stateIndex.getAsLong();
    if (index <= ring.index) {
      return;
    }
    KeySnapshot snapshot = new KeySnapshot(workspaces.get(), documents.get());
    if (keyring != null) {
      keyring.refresh();
    }
    ring = snapshot.equals(ring.snapshot) ? ring.withIndex(index) : buildRing(index, snapshot);
  }

  private KeyRing buildRing(long index, KeySnapshot snapshot) {
    Map<String, Credential> byHash = new LinkedHashMap<>();
    Map<String, String> issuers = new HashMap<>();
    SessionVerifier sessions = new SessionVerifier();
    for (WorkspaceView workspace : snapshot.workspaces) {
      byte[] salt = workspace.tokenSecret().toArray();
      SigningKeys signingKeys =
          keyring == null ? SigningKeys.of(salt) : keyring.of(workspace.workspace());
      sessions.addWorkspace(
          workspace.workspace(),
          signingKeys,
          RevokedSessions.of(snapshot.document(workspace, RevokedSessions.DOCUMENT)));
      Credentials credentials = Credentials.of(workspace, signingKeys);
      for (WorkspaceKey key : workspace.keys()) {
        byHash.put(
            key.hash(), credentials.forKey(key.hash(), key.secret(), key.role(), key.name()));
      }
      for (StaffGrants.Grant grant :
          StaffGrants.of(snapshot.document(workspace, StaffGrants.KIND.prefix() + StaffGrants.NAME))
              .grants()) {
        String hash = grant.keyHash(workspace);
        Credential credential =
            credentials.forKey(hash, true, KeyRole.valueOf(grant.role()), grant.name());
        byHash.put(hash, credential);
        issuers.put(hash, grant.issuer());
        if (grant.keptSession() != null) {
          sessions.keepSession(grant.keptSession(), credential);
        }
      }
      if (pageSells.test(workspace.mode())) {
        String hash = WorkspaceKeys.hash(PagePublicApiKey.of(workspace.mode(), salt));
        byHash.put(hash, credentials.forPageKey(hash));
      }
      if (workspace.mode() == Mode.LIVE) {
        String hash = WorkspaceKeys.hash(PagePublicApiKey.forQueuePage(workspace.mode(), salt));
        byHash.put(hash, credentials.forQueuePage().forPageKey(hash));
      }
      if (operatorKeyHash != null && workspace.equals(primaryWorkspace(snapshot.workspaces))) {
        byHash.put(
            operatorKeyHash,
            credentials.forKey(operatorKeyHash, true, KeyRole.OWNER, OPERATOR_KEY_NAME));
      }
    }
    for (Credential credential : byHash.values()) {
      if (credential.secret()) {
        sessions.addCredential(credential);
        issuers.putIfAbsent(
            credential.keyHash(), WorkspaceKeys.hash("issuer " + credential.keyHash()));
      }
    }
    return new KeyRing(index, snapshot, Map.copyOf(byHash), issuers, sessions);
  }

  /** Makes the credentials of one workspace. */
  private record Credentials(
      WorkspaceView workspace, HoldTokenSigner tokens, BuyerSignatures buyers) {
    static Credentials of(WorkspaceView workspace, SigningKeys keys) {
      return new Credentials(
          workspace,
          new HoldTokenSigner(workspace.workspace(), keys),
          new BuyerSignatures(keys::buyerSecrets));
    }

    Credentials forQueuePage() {
      return new Credentials(workspace, tokens.forQueuePage(), buyers);
    }

    /** The credential of a built-in page's public key, which is not in the workspace's list. */
    Credential forPageKey(String keyHash) {
      return forKey(keyHash, false, KeyRole.OWNER, "");
    }

    Credential forKey(String keyHash, boolean secret, KeyRole role, String name) {
      return new Credential(
          workspace.workspace(),
          workspace.mode(),
          secret,
          role,
          name,
          keyHash,
          secret ? workspace.secretKeyHash() : keyHash,
          tokens,
          buyers);
    }
  }

  /** The workspace whose owner controls cluster-wide settings: the live one, or else the first. */
  public static WorkspaceView primaryWorkspace(List<WorkspaceView> workspaces) {
    return workspaces.stream()
        .filter(workspace -> workspace.mode() == Mode.LIVE)
        .findFirst()
        .orElseGet(workspaces::getFirst);
  }

  /** Rejects test keys once a live workspace exists, because they are guarded less carefully. */
  public void requireClusterAccess(Credential credential) {
    if (credential.mode() == Mode.TEST && hasMode(Mode.LIVE)) {
      throw Problem.of(
              ProblemCode.REAL_WORKSPACE_NEEDED,
              "This also affects live sales. Use a key of the live workspace.")
          .toException();
    }
  }

  /** False too while this node has not read any workspace. */
  public boolean hasOnlyTestMode() {
    return hasMode(Mode.TEST) && !hasMode(Mode.LIVE);
  }

  /** Whether a key is this node's operator key. */
  public boolean isOperatorKey(String key) {
    return operatorKeyHash != null && sameHash(operatorKeyHash, WorkspaceKeys.hash(key));
  }

  public boolean hasMode(Mode mode) {
    return ring.byHash.values().stream().anyMatch(credential -> credential.mode() == mode);
  }

  private static boolean sameHash(String first, String other) {
    return MessageDigest.isEqual(first.getBytes(US_ASCII), other.getBytes(US_ASCII));
  }
}
