package io.seatkeeper.server.auth;

import io.avaje.json.JsonException;
import io.avaje.jsonb.Json;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored list of a workspace's logged-out sessions, so that a copied cookie stops working.
 *
 * @param allBeforeMillis every session that began earlier has ended, as after a restore
 */
@Json
public record RevokedSessions(List<Ended> sessions, long allBeforeMillis) {

  private static final JsonType<RevokedSessions> TYPE =
      io.seatkeeper.server.json.Json.lenientType(RevokedSessions.class);
  private static final RevokedSessions NONE = new RevokedSessions(List.of(), 0);

  public static final DocumentKind<RevokedSessions> KIND =
      new DocumentKind<>(
          "sessions/",
          RevokedSessions.class,
          NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.SKIP_KEYS,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  public static final String DOCUMENT = KIND.prefix() + "ended";

  public RevokedSessions {
    sessions = List.copyOf(sessions);
  }

  /**
   * A revoked session.
   *
   * @param untilMillis its expiry, after which the entry can be dropped
   */
  public record Ended(String id, long untilMillis) {}

  /** Parses the document; a missing or unreadable one revokes nothing. */
  public static RevokedSessions of(@Nullable StoredDocument document) {
    if (document == null) {
      return NONE;
    }
    try {
      return TYPE.fromJson(document.bytes().toArray());
    } catch (JsonException | IllegalStateException e) {
      return NONE;
    }
  }

  /** Returns the document with all sessions revoked that began before a time. */
  public Bytes withAllBefore(long wallMillis) {
    return Bytes.copyOf(TYPE.toJsonBytes(new RevokedSessions(sessions, wallMillis)));
  }

  Predicate<Session> asPredicate() {
    Set<String> ids = sessions.stream().map(Ended::id).collect(Collectors.toUnmodifiableSet());
    return session ->
        ids.contains(session.id())
            || session.untilMillis() - ApiKeyCache.SESSION_LIFETIME.toMillis() < allBeforeMillis;
  }

  /** Returns the document with one more session, and without the expired ones. */
  public Bytes withSession(Session session, long wallMillis) {
    Stream<Ended> liveSessions = sessions.stream().filter(entry -> entry.untilMillis > wallMillis);
    Ended newEntry = new Ended(session.id(), session.untilMillis());
    RevokedSessions result =
        new RevokedSessions(
            Stream.concat(liveSessions, Stream.of(newEntry)).toList(), allBeforeMillis);
    return Bytes.copyOf(TYPE.toJsonBytes(result));
  }
}
