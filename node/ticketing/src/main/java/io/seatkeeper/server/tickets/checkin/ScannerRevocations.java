package io.seatkeeper.server.tickets.checkin;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.RevokedSessions;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.auth.scannercodes.ScannerCode;
import io.seatkeeper.server.auth.scannercodes.ScannerCode.EventAccess;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.placement.EventHomes;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.DoorSeries;
import io.seatkeeper.server.tickets.checkin.ScannerKeys.Issued;
import io.seatkeeper.server.tickets.checkin.ScannerKeys.IssuedTokens;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides whether a scanner code was revoked for one of its events, or by a restore. Each event's
 * cell has the answer. While that cell is unreachable, the last revocation that it reported
 * applies.
 */
public final class ScannerRevocations {
  static final String ISSUED = "scanners";
  private static final String REPORTED = "revocations";
  public static final int MAX_ENTRIES = 1_000;

  private final Cells cells;
  private final EventHomes homes;
  private final Timeline timeline;
  private final TimeSource time;
  private final DocumentStore<DoorSeries> series;
  private final DocumentStore<IssuedTokens> issued;
  private final DocumentStore<Reported> reported;
  private final CellCall<Query, Status> status;
  private final CellCall<Query, Empty> register;
  private final CellCall<Revocation, Empty> report;

  /**
   * @param token a token's hash; empty for none
   */
  @Json
  record Query(String workspace, List<String> events, String token) {}

  /**
   * @param series by event
   * @param abandoned whether the token was issued after the point of a restore
   */
  @Json
  record Status(Map<String, Integer> series, boolean abandoned) {}

  /** Ends an event's tokens of all earlier series. */
  @Json
  record Revocation(String workspace, String event, int series) {}

  /** The revocations in all cells, the latest first. */
  @Json
  record Reported(List<Revocation> revocations) {}

  public ScannerRevocations(
      Cells cells,
      EventHomes homes,
      DocumentStores stores,
      Timeline timeline,
      TimeSource time,
      boolean primaryCell) {
    this.cells = cells;
    this.homes = homes;
    this.timeline = timeline;
    this.time = time;
    this.series = stores.of(ScannerKeys.SERIES);
    this.issued = stores.of(issuedKind(primaryCell));
    this.reported =
        stores.of(ScannerKeys.ISSUED_IN_CELL.withType(Reported.class, new Reported(List.of())));
    this.status = cells.define("scanner-status", Query.class, Status.class, this::readStatus);
    this.register = cells.define("scanner-issued", Query.class, Empty.class, this::storeIssue);
    this.report = cells.define("scanner-revoked", Revocation.class, Empty.class, this::storeReport);
  }

  static DocumentKind<IssuedTokens> issuedKind(boolean primaryCell) {
    DocumentKind<IssuedTokens> inCell = ScannerKeys.ISSUED_IN_CELL;
    return primaryCell
        ? RevokedSessions.KIND.withType(IssuedTokens.class, inCell.absent())
        : inCell;
  }

  /** The accesses for a new token. */
  List<EventAccess> currentAccesses(String workspace, List<String> events)
      throws InterruptedException {
    Map<String, Integer> current = new HashMap<>();
    runAtHomes(status, new Query(workspace, events, ""), false)
        .forEach(part -> current.putAll(part.series));
    return events.stream()
        .distinct()
        .map(event -> new EventAccess(event, Objects.requireNonNull(current.get(event))))
        .toList();
  }

  boolean isAbandoned(ScannerCode token) throws InterruptedException {
    return runAtHomes(status, queryFor(token), false).stream().anyMatch(Status::abandoned);
  }

  /** Records when a token was issued, so that the restore of any of its cells can revoke it. */
  void recordIssue(ScannerCode token) throws InterruptedException {
    runAtHomes(register, queryFor(token), false);
  }

  boolean isRevoked(ScannerCode token) throws InterruptedException {
    List<Status> parts = runAtHomes(status, queryFor(token), true);
    Map<String, Integer> current = new HashMap<>();
    parts.forEach(part -> current.putAll(part.series));
    for (EventAccess access : token.accesses()) {
      Integer latest = current.get(access.event());
      if (latest == null) {
        if (access.series() < reportedSeries(token.workspace(), access.event())) {
          return true;
        }
      } else if (latest != access.series()) {
        if (parts.size() > 1) {
          // This cell may have missed the report.
          storeReport(new Revocation(token.workspace(), access.event(), latest));
        }
        return true;
      }
    }
    return parts.stream().anyMatch(Status::abandoned);
  }

  /** Revokes all tokens that cover an event of this cell. */
  void revokeAll(EventMetadata event) throws InterruptedException {
    String workspace = event.workspace();
    int next = series.get(workspace, event.key()).record().series() + 1;
    series.store(workspace, event.key(), DocumentCommand.ANY_REVISION, new DoorSeries(next));
    if (cells.hasEventsElsewhere()) {
      var _ = report.onAllReachable(new Revocation(workspace, event.key(), next));
    }
  }

  /** Calls each of the events' cells once, with its own events. */
  private <R extends Record> List<R> runAtHomes(
      CellCall<Query, R> call, Query query, boolean skipUnreachable) throws InterruptedException {
    Map<Integer, List<String>> byCell = new TreeMap<>();
    for (String event : query.events) {
      attempt(skipUnreachable, () -> homes.homeOf(event))
          .ifPresent(cell -> byCell.computeIfAbsent(cell, _ -> new ArrayList<>()).add(event));
    }
    List<R> responses = new ArrayList<>();
    for (Map.Entry<Integer, List<String>> home : byCell.entrySet()) {
      Query part = new Query(query.workspace, home.getValue(), query.token);
      attempt(skipUnreachable, () -> call.on(home.getKey(), part)).ifPresent(responses::add);
    }
    return responses;
  }

  private Status readStatus(Query query) {
    Map<String, Integer> current = new HashMap<>();
    for (String event : query.events) {
      current.put(event, series.get(query.workspace, event).record().series());
      // After the read, because a document that has moved away reads as series 0.
      homes.requireNotMoved(event);
    }
    return new Status(
        current,
        findIssue(query).filter(issue -> timeline.isAbandoned(issue.wallMillis())).isPresent());
  }

  private Optional<Issued> findIssue(Query query) {
    return issued.get(query.workspace, ISSUED).record().tokens().stream()
        .filter(issue -> issue.hash().equals(query.token))
        .findFirst();
  }

  private Empty storeIssue(Query query) throws InterruptedException {
    if (findIssue(query).isEmpty()) {
      Issued now = new Issued(query.token, time.millis());
      tryUpdate(
          issued,
          query.workspace,
          ISSUED,
          current -> new IssuedTokens(prepend(now, current.tokens())));
    }
    return new Empty();
  }

  private int reportedSeries(String workspace, String event) {
    return reported.get(workspace, REPORTED).record().revocations.stream()
        .filter(revocation -> revocation.event.equals(event))
        .mapToInt(Revocation::series)
        .max()
        .orElse(0);
  }

  private Empty storeReport(Revocation revocation) throws InterruptedException {
    if (reportedSeries(revocation.workspace, revocation.event) < revocation.series) {
      tryUpdate(
          reported,
          revocation.workspace,
          REPORTED,
          current -> new Reported(prepend(revocation, current.revocations)));
    }
    return new Empty();
  }

  private static <T> void tryUpdate(
      DocumentStore<T> store, String workspace, String name, UnaryOperator<T> change)
      throws InterruptedException {
    try {
      store.update(workspace, name, change::apply);
    } catch (ProblemException _) {
      // The doors must open while the catalogue is full or has no leader.
    }
  }

  private static <T> List<T> prepend(T latest, List<T> rest) {
    return Stream.concat(Stream.of(latest), rest.stream()).limit(MAX_ENTRIES).toList();
  }

  private static Query queryFor(ScannerCode token) {
    return new Query(token.workspace(), token.events(), hashOf(token));
  }

  /** Hashes the decoded bytes, because Base64 has several spellings for them. */
  private static String hashOf(ScannerCode token) {
    return WorkspaceKeys.hash(HexFormat.of().formatHex(Base64.getUrlDecoder().decode(token.text())))
        .substring(0, 16);
  }

  /** Runs a call. With {@code skipUnreachable}, the result is empty if a cell cannot be reached. */
  private static <T> Optional<T> attempt(boolean skipUnreachable, CommandDispatcher.Attempt<T> call)
      throws InterruptedException {
    try {
      return Optional.of(call.run());
    } catch (ProblemException failure) {
      if (skipUnreachable && failure.problem().code().equals(ProblemCode.CELL_UNAVAILABLE.name())) {
        return Optional.empty();
      }
      throw failure;
    }
  }
}
