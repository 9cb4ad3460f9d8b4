package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.keys.Hmac;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a workspace's staff accounts, as a catalogue document without personal data. Each
 * grant acts as a secret key that has no text, so only a session can present it.
 */
@Json
public record StaffGrants(List<Grant> grants) {
  public static final String NAME = "grants";
  public static final StaffGrants NONE = new StaffGrants(List.of());

  public static final DocumentKind<StaffGrants> KIND =
      new DocumentKind<>(
          "staff/",
          StaffGrants.class,
          NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** Begins a staff credential's name. No API key's name has a colon. */
  private static final String PREFIX = "staff:";

  private static final JsonType<StaffGrants> TYPE =
      io.seatkeeper.server.json.Json.lenientType(StaffGrants.class);

  public StaffGrants {
    grants = List.copyOf(grants);
  }

  /**
   * The role of one account.
   *
   * @param role the name of a {@link KeyRole}
   * @param generation raised to end the account's sessions and scanner codes
   * @param keptSession the id of the one session that outlives its generation; null for none
   */
  public record Grant(String account, String role, int generation, @Nullable String keptSession) {
    /** Stands in for the hash of a key. */
    public String keyHash(WorkspaceView workspace) {
      byte[] grant = ("staff " + account + " " + generation).getBytes(UTF_8);
      return HexFormat.of()
          .formatHex(Hmac.sign(Hmac.key(workspace.tokenSecret().toArray()), grant));
    }

    /** Names it as the issuer of links. Unlike its hash, this stays the same on going live. */
    String issuer() {
      return name() + ":" + generation;
    }

    /** The actor's name in the audit log. */
    String name() {
      return PREFIX + account;
    }
  }

  /** The grants in a document; none if it is absent. */
  public static StaffGrants of(@Nullable StoredDocument document) {
    return document == null ? NONE : TYPE.fromJson(document.bytes().toArray());
  }

  /** The id of the account behind a credential; null for an API key. */
  public static @Nullable String accountOf(Credential credential) {
    return credential.name().startsWith(PREFIX)
        ? credential.name().substring(PREFIX.length())
        : null;
  }
}
