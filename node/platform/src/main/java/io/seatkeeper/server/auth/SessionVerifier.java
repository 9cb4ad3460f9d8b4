package io.seatkeeper.server.auth;

import io.seatkeeper.server.keys.SigningKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tells whose session a cookie is. Filled once, and safe for concurrent use afterwards. */
final class SessionVerifier {
  private final Map<String, Workspace> workspaces = new HashMap<>();
  private final Map<String, Credential> byFingerprint = new HashMap<>();
  private final Map<String, Credential> byKeptSession = new HashMap<>();

  private record Workspace(SessionSigner signer, Predicate<Session> ended) {}

  void addWorkspace(String name, SigningKeys keys, RevokedSessions revocations) {
    workspaces.put(name, new Workspace(new SessionSigner(name, keys), revocations.asPredicate()));
  }

  /** Accepts the sessions of a secret key. */
  void addCredential(Credential credential) {
    byFingerprint.put(
        workspaceOf(credential).signer.keyFingerprint(credential.keyHash()), credential);
  }

  /** Accepts one session that began with an account's earlier credential. */
  void keepSession(String sessionId, Credential credential) {
    byKeptSession.put(sessionId, credential);
  }

  Session startSession(Credential credential, byte[] nonce, long untilMillis) {
    return workspaceOf(credential).signer.issue(credential, nonce, untilMillis);
  }

  @Nullable Session verify(String text, long wallMillis) {
    String fingerprint = SessionSigner.claimedFingerprint(text);
    Credential credential =
        fingerprint == null
            ? null
            : byFingerprint.getOrDefault(
                fingerprint, byKeptSession.get(SessionSigner.claimedId(text)));
    if (credential == null) {
      return null;
    }
    Workspace workspace = workspaceOf(credential);
    Session session = workspace.signer.verify(text, credential, wallMillis);
    return session == null || workspace.ended.test(session) ? null : session;
  }

  private Workspace workspaceOf(Credential credential) {
    return Objects.requireNonNull(workspaces.get(credential.workspace()));
  }
}
