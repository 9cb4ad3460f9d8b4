package io.seatkeeper.server.workspace.golive;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.Workspaces;
import io.seatkeeper.server.state.placement.WorkspacePropagation;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The steps of going live that each cell takes for its own data. All are idempotent. */
public final class GoLiveSteps {
  /** Well below the timeout of a call between cells. */
  private static final long COPY_NANOS = Duration.ofSeconds(5).toNanos();

  private final Cells cells;
  private final Shard catalogue;
  private final PersonalDataStore personalData;
  private final CommandDispatcher dispatcher;
  private final DataKinds kinds;
  private final GoLiveEventMover mover;
  private final WorkspacePropagation propagation;
  private final TimeSource time;
  private final CellCall<TestWorkspace, EventNumbers> list;
  private final CellCall<Copy, Copied> copy;
  private final CellCall<Move, Empty> move;

  @Json
  record TestWorkspace(String name) {}

  @Json
  record EventNumbers(List<Integer> numbers) {}

  @Json
  record Copy(String test, String live) {}

  @Json
  record Copied(boolean complete) {}

  /**
   * @param caller the name of the API key, for the audit log
   */
  @Json
  record Move(String test, int event, String live, String caller) {}

  public GoLiveSteps(
      Cells cells,
      Shard catalogue,
      PersonalDataStore personalData,
      CommandDispatcher dispatcher,
      DataKinds kinds,
      GoLiveEventMover mover,
      WorkspacePropagation propagation,
      TimeSource time) {
    this.cells = cells;
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.dispatcher = dispatcher;
    this.kinds = kinds;
    this.mover = mover;
    this.propagation = propagation;
    this.time = time;
    this.list =
        cells.define(
            "go-live-list",
            TestWorkspace.class,
            EventNumbers.class,
            test -> {
              mover.catchUp();
              return new EventNumbers(mover.eventNumbers(test.name));
            });
    this.copy = cells.define("go-live-copy", Copy.class, Copied.class, this::copyLocal);
    this.move =
        cells.define(
            "go-live-move",
            Move.class,
            Empty.class,
            request -> CurrentApiKey.callOnBehalfOf(request.caller, () -> moveLocal(request)));
  }

  void catchUp() {
    mover.catchUp();
  }

  List<Integer> eventNumbers(String test) throws InterruptedException {
    return list.onAll(new TestWorkspace(test)).stream()
        .flatMap(cell -> cell.numbers.stream())
        .toList();
  }

  /** Has the other cells copy the live workspace, its charts and its settings. */
  void propagate() throws InterruptedException {
    propagation.awaitPropagationSince(Map.of());
  }

  /** Copies documents and personal records. */
  void copyData(String test, String liveWorkspace) throws InterruptedException {
    propagate();
    boolean complete = false;
    while (!complete) {
      complete =
          dispatcher.retryWhileMoving(() -> copy.onAll(new Copy(test, liveWorkspace))).stream()
              .allMatch(Copied::complete);
    }
  }

  /** Asks every cell, because the event may have changed its cell since it was listed. */
  void moveEvent(String test, int event, String liveWorkspace) throws InterruptedException {
    var _ =
        dispatcher.retryWhileMoving(
            () -> move.onAll(new Move(test, event, liveWorkspace, CurrentApiKey.name())));
  }

  /** Synchronised, because a call that has timed out may still be running. */
  private synchronized Empty moveLocal(Move request) throws InterruptedException {
    requireWorkspace(request.live);
    mover.move(request.test, request.event, request.live);
    return new Empty();
  }

  private synchronized Copied copyLocal(Copy request) throws InterruptedException {
    requireWorkspace(request.live);
    long beganNanos = time.nanos();
    boolean primary = cells.keepsSharedData();
    for (StoredDocument document : catalogue.read(view -> view.documents(request.test, ""))) {
      if (kinds.isCopiedOnGoLive(document)
          && (primary || !kinds.isGlobal(document.name()))
          && copyIfDifferent(document, request.live)
          && time.nanos() - beganNanos > COPY_NANOS) {
        return new Copied(false);
      }
    }
    for (PersonalDataRecord record : personalData.allRecords(request.test)) {
      if (kinds.isCopiedOnGoLive(record) && (primary || !isGlobal(record))) {
        personalData.apply(
            List.of(
                new PersonalDataChange(
                    request.live,
                    record.kind(),
                    record.key(),
                    PersonalDataChange.ANY_REVISION,
                    record.endsWallMillis(),
                    record.bytes())));
      }
    }
    return new Copied(true);
  }

  private boolean copyIfDifferent(StoredDocument document, String liveWorkspace)
      throws InterruptedException {
    StoredDocument current = catalogue.read(view -> view.document(liveWorkspace, document.name()));
    if (current != null && current.bytes().equals(document.bytes())) {
      return false;
    }
    dispatcher.submit(
        catalogue,
        Request.unkeyed(
            new StoreDocument(
                liveWorkspace, document.name(), DocumentCommand.ANY_REVISION, document.bytes())));
    return true;
  }

  private boolean isGlobal(PersonalDataRecord record) {
    return kinds.personalData().stream()
        .anyMatch(kind -> kind.matches(record) && kind.location() == Location.GLOBAL);
  }

  private void requireWorkspace(String liveWorkspace) {
    mover.catchUp();
    if (catalogue.read(view -> Workspaces.findOrNull(view, liveWorkspace) == null)) {
      throw Problem.of(
              ProblemCode.NOT_CAUGHT_UP,
              "A cell has not copied the live workspace yet. Retry shortly.")
          .toException();
    }
  }
}
