package io.seatkeeper.server.api.shop.tickets;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.Workspaces;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.api.inventory.quarantine.Restores;
import io.seatkeeper.server.api.shop.tickets.CheckInBodies.DoorSeries;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.HoldTokenSigner;
import io.seatkeeper.server.auth.RevokedSessions;
import io.seatkeeper.server.auth.ScannerToken;
import io.seatkeeper.server.auth.ScannerToken.EventAccess;
import io.seatkeeper.server.auth.ScannerTokenSigner;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnDeletion;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnNewDate;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues each workspace's scanner tokens, and revokes them along with their API key or for a whole
 * event.
 */
public final class ScannerKeys {

  /** Survives a deletion: a revoked token must not open the next event with the key. */
  public static final DocumentKind<DoorSeries> SERIES =
      new DocumentKind<>(
          "doors/",
          DoorSeries.class,
          new DoorSeries(0),
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.KEEP),
          Location.CELL,
          OnGoLive.SKIP_CHECK_IN,
          OnRestore.KEEP_LATEST,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /**
   * The tokens that an added cell has issued. The primary cell stores its own with the sessions.
   */
  public static final DocumentKind<IssuedTokens> ISSUED_IN_CELL =
      new DocumentKind<>(
          "issued/",
          IssuedTokens.class,
          new IssuedTokens(List.of()),
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP_KEYS,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  private static final String ISSUED = "scanners";
  private static final int MAX_ISSUED = 1_000;

  private final Restores restores;
  private final DocumentStore<IssuedTokens> issued;
  private final TimeSource time;
  private final Shard catalogue;
  private final DocumentStore<DoorSeries> series;
  private final DocumentStore<StaffGrants> staff;
  private final Map<String, Keys> workspaces = new ConcurrentHashMap<>();

  /** The issue times of the latest tokens, by hash. A restore keeps this document's last state. */
  @Json
  record IssuedTokens(List<Issued> tokens) {}

  @Json
  record Issued(String hash, long wallMillis) {}

  private record Keys(ScannerTokenSigner tokenSigner, SigningKey tickets) {
    static @Nullable Keys of(ShardView view, String workspace) {
      WorkspaceView found = Workspaces.findOrNull(view, workspace);
      if (found == null) {
        return null;
      }
      byte[] secret = found.tokenSecret().toArray();
      return new Keys(
          new ScannerTokenSigner(workspace, secret),
          SigningKey.ofTickets(new HoldTokenSigner(workspace, secret)));
    }
  }

  public ScannerKeys(
      Shard catalogue,
      DocumentStores stores,
      Restores restores,
      TimeSource time,
      boolean primaryCell) {
    this.catalogue = catalogue;
    this.restores = restores;
    this.time = time;
    this.issued =
        stores.of(
            primaryCell
                ? RevokedSessions.KIND.withType(IssuedTokens.class, ISSUED_IN_CELL.absent())
                : ISSUED_IN_CELL);
    this.staff = stores.of(StaffGrants.KIND);
    this.series = stores.of(SERIES);
  }

  /** Issues a token that is revoked together with the requesting key. */
  ScannerToken issueToken(
      Credential credential, List<String> events, String entrance, Instant until)
      throws InterruptedException {
    String workspace = credential.workspace();
    ScannerTokenSigner signer = workspaceKeys(workspace).tokenSigner;
    long maker =
        revocableKeyHashes(workspace).contains(credential.keyHash())
            ? signer.issuerFingerprint(credential.keyHash())
            : 0;
    List<EventAccess> doors =
        events.stream()
            .distinct()
            .map(event -> new EventAccess(event, currentSeries(workspace, event)))
            .toList();
    ScannerToken token = signer.issue(maker, doors, entrance, until);
    // The same request gives the same token, which must not revive an abandoned one.
    while (isAbandoned(token)) {
      token = signer.issue(maker, doors, entrance, token.until().plusSeconds(1));
    }
    if (findIssueRecord(token).isEmpty()) {
      Issued now = new Issued(hashOf(token), time.millis());
      try {
        issued.update(
            workspace,
            ISSUED,
            known ->
                new IssuedTokens(
                    Stream.concat(Stream.of(now), known.tokens.stream())
                        .limit(MAX_ISSUED)
                        .toList()));
      } catch (ProblemException _) {
        // The doors must open while the catalogue is full or has no leader.
      }
    }
    return token;
  }

  /** Whether a token was issued after the point of a restore. */
  private boolean isAbandoned(ScannerToken token) {
    return findIssueRecord(token)
        .filter(issue -> restores.isAbandoned(issue.wallMillis))
        .isPresent();
  }

  private Optional<Issued> findIssueRecord(ScannerToken token) {
    String hash = hashOf(token);
    return issued.get(token.workspace(), ISSUED).record().tokens.stream()
        .filter(each -> each.hash.equals(hash))
        .findFirst();
  }

  /** Hashes the decoded bytes, because Base64 has several spellings for them. */
  private static String hashOf(ScannerToken token) {
    return WorkspaceKeys.hash(HexFormat.of().formatHex(Base64.getUrlDecoder().decode(token.text())))
        .substring(0, 16);
  }

  /** Revokes all tokens that cover an event. */
  void revokeAll(EventMetadata event) throws InterruptedException {
    String workspace = event.workspace();
    DoorSeries next = new DoorSeries(currentSeries(workspace, event.key()) + 1);
    series.store(workspace, event.key(), PaperCommand.ANY_REVISION, next);
  }

  private int currentSeries(String workspace, String event) {
    return series.get(workspace, event).record().series();
  }

  /** The hashes of the API keys and staff accounts that can be revoked. */
  private List<String> revocableKeyHashes(String workspace) {
    WorkspaceView found =
        catalogue.read(ShardView::workspaces).stream()
            .filter(each -> each.workspace().equals(workspace))
            .findFirst()
            .orElseThrow();
    return Stream.concat(
            found.keys().stream().map(WorkspaceKey::hash),
            staff.get(workspace, StaffGrants.NAME).record().grants().stream()
                .map(grant -> grant.keyHash(found)))
        .toList();
  }

  /**
   * Parses and verifies a token.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is invalid, expired or revoked
   */
  ScannerToken verifyToken(String text) {
    return verifyToken(text, Duration.ZERO);
  }

  /**
   * Verifies a token with a grace period after its expiry, so that a scanner that was offline can
   * still upload its scans.
   */
  ScannerToken verifyToken(String text, Duration afterEnd) {
    ScannerToken token = ScannerTokenSigner.parseUnverified(text);
    String workspace = token.workspace();
    ScannerTokenSigner signer = workspaceKeys(workspace).tokenSigner;
    signer.verify(token, time.instant().minus(afterEnd));
    boolean closed =
        token.accesses().stream()
            .anyMatch(door -> door.series() != currentSeries(workspace, door.event()));
    boolean revoked =
        token.issuer() != 0
            && revocableKeyHashes(workspace).stream()
                .noneMatch(hash -> signer.issuerFingerprint(hash) == token.issuer());
    if (closed || revoked || isAbandoned(token)) {
      throw ScannerTokenSigner.expiredToken();
    }
    return token;
  }

  SigningKey ticketKey(String workspace) {
    return workspaceKeys(workspace).tickets;
  }

  private Keys workspaceKeys(String workspace) {
    Keys known = workspaces.get(workspace);
    if (known == null) {
      known = catalogue.read(view -> Keys.of(view, workspace));
      if (known == null) {
        throw ScannerTokenSigner.invalidToken();
      }
      workspaces.put(workspace, known);
    }
    return known;
  }
}
