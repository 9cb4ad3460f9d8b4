package io.seatkeeper.server.tickets.checkin;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.auth.scannercodes.ScannerCode;
import io.seatkeeper.server.auth.scannercodes.ScannerCode.EventAccess;
import io.seatkeeper.server.auth.scannercodes.ScannerCodeSigner;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.tickets.TicketBodies;
import io.seatkeeper.server.tickets.TicketKeys;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.DoorSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Issues each workspace's scanner codes, and revokes them along with their API key or for a whole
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
   * The tokens that an added cell has issued. The primary cell stores its own with the sessions. A
   * second document has the revocations that cells have reported.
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

  private final TimeSource time;
  private final ScannerRevocations revocations;
  private final Shard catalogue;
  private final DocumentStore<StaffGrants> staff;
  private final Keyring keyring;
  private final TicketKeys ticketKeys;

  /** The issue times of the latest tokens, by hash. A restore keeps this document's last state. */
  @Json
  record IssuedTokens(List<Issued> tokens) {}

  @Json
  record Issued(String hash, long wallMillis) {}

  public ScannerKeys(
      Shard catalogue,
      DocumentStores stores,
      Keyring keyring,
      ScannerRevocations revocations,
      TimeSource time) {
    this.keyring = keyring;
    this.ticketKeys = new TicketKeys(keyring);
    this.catalogue = catalogue;
    this.revocations = revocations;
    this.time = time;
    this.staff = stores.of(StaffGrants.KIND);
  }

  /** Counts the recorded tokens that were issued after a time. */
  public static long countIssuedAfter(
      ShardView catalogue, String workspace, long wallMillis, boolean primaryCell) {
    String name = ScannerRevocations.issuedKind(primaryCell).prefix() + ScannerRevocations.ISSUED;
    IssuedTokens tokens = DocumentStore.read(catalogue, workspace, name, IssuedTokens.class);
    return tokens == null
        ? 0
        : tokens.tokens.stream().filter(token -> token.wallMillis > wallMillis).count();
  }

  /** The command that ends all tokens of an event that a catalogue accepts. */
  public static StoreDocument revocationCommand(
      ShardView catalogue, String workspace, String event) {
    String name = SERIES.prefix() + event;
    DoorSeries current =
        Objects.requireNonNullElse(
            DocumentStore.read(catalogue, workspace, name, DoorSeries.class), SERIES.absent());
    return DocumentStore.replaceCommand(
        workspace, name, DoorSeries.class, new DoorSeries(current.series() + 1));
  }

  /** Issues a token that is revoked together with the requesting key. */
  ScannerCode issueToken(Credential credential, List<String> events, String entrance, Instant until)
      throws InterruptedException {
    String workspace = credential.workspace();
    ScannerCodeSigner signer = tokenSigner(workspace);
    long maker =
        revocableKeyHashes(workspace).contains(credential.keyHash())
            ? signer.issuerFingerprint(credential.keyHash())
            : 0;
    List<EventAccess> doors = revocations.currentAccesses(workspace, events);
    ScannerCode scannerCode = signer.issue(maker, doors, entrance, until);
    // The same request gives the same token, which must not revive an abandoned one.
    while (revocations.isAbandoned(scannerCode)) {
      scannerCode = signer.issue(maker, doors, entrance, scannerCode.until().plusSeconds(1));
    }
    revocations.recordIssue(scannerCode);
    return scannerCode;
  }

  /** The hashes of the API keys and staff accounts that can be revoked. */
  private List<String> revocableKeyHashes(String workspace) {
    WorkspaceView workspaceView =
        catalogue.read(ShardView::workspaces).stream()
            .filter(other -> other.workspace().equals(workspace))
            .findFirst()
            .orElseThrow();
    return Stream.concat(
            workspaceView.keys().stream().map(WorkspaceKey::hash),
            staff.get(workspace, StaffGrants.NAME).record().grants().stream()
                .map(grant -> grant.keyHash(workspaceView)))
        .toList();
  }

  /**
   * Parses and verifies a token.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is invalid, expired or revoked
   */
  ScannerCode verifyCode(String text) throws InterruptedException {
    return verifyCode(text, Duration.ZERO);
  }

  /**
   * Verifies a token with a grace period after its expiry, so that a scanner that was offline can
   * still upload its scans.
   */
  ScannerCode verifyCode(String text, Duration afterEnd) throws InterruptedException {
    ScannerCode scannerCode = ScannerCodeSigner.parseUnverified(text);
    String workspace = scannerCode.workspace();
    ScannerCodeSigner signer = tokenSigner(workspace);
    signer.verify(scannerCode, time.instant().minus(afterEnd));
    boolean revoked =
        scannerCode.issuer() != 0
            && revocableKeyHashes(workspace).stream()
                .noneMatch(hash -> signer.issuerFingerprint(hash) == scannerCode.issuer());
    if (revoked || revocations.isRevoked(scannerCode)) {
      throw ScannerCodeSigner.expiredToken();
    }
    return scannerCode;
  }

  List<TicketBodies.VerificationKey> ticketKeys(String workspace) {
    return ticketKeys.accepted(workspace);
  }

  List<String> endedTicketKeys(String workspace) {
    return ticketKeys.ended(workspace);
  }

  private ScannerCodeSigner tokenSigner(String workspace) {
    SigningKeys keys = keyring.find(workspace);
    if (keys == null) {
      throw ScannerCodeSigner.invalidToken();
    }
    return new ScannerCodeSigner(workspace, keys);
  }
}
