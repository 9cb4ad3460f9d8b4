package io.seatkeeper.server.events.pictures;

import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.readmodel.DocumentProjection;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Removes the pictures that no document names, such as replaced posters and those of purged events.
 * Runs on the catalogue's leader.
 */
final class UnusedPictureTask {
  /** An upload comes before the request that uses it. */
  private static final Duration GRACE = Duration.ofDays(1);

  private static final long EVERY_MILLIS = Duration.ofHours(1).toMillis();

  /** The pictures that are in memory at a time. */
  private static final int BATCH = 16;

  private final Shard catalogue;
  private final CellCall<Workspace, Pictures> usage;
  private final Cells cells;
  private final CommandDispatcher dispatcher;
  private final TimeSource time;
  private final OrderIndex index;
  private final List<DocumentKind<?>> binaryKinds;

  UnusedPictureTask(
      Shard catalogue,
      OrderIndex index,
      CommandDispatcher dispatcher,
      TimeSource time,
      DataKinds kinds,
      Cells cells) {
    this.cells = cells;
    // The documents of deleted events are still JSON.
    this.binaryKinds =
        kinds.filter(kind -> kind.type() == Bytes.class && !kind.equals(DocumentStore.DELETED));
    this.catalogue = catalogue;
    this.index = index;
    this.dispatcher = dispatcher;
    this.time = time;
    // Event details are the only archived documents that name pictures.
    index.register(
        new DocumentProjection(
            EventDetailsStore.KIND.prefix(),
            """
            CREATE TABLE posters (
              document_id INTEGER REFERENCES documents ON DELETE CASCADE,
              workspace TEXT, picture TEXT, PRIMARY KEY (document_id, picture)) WITHOUT ROWID;
            """,
            (sql, id, _, document) -> {
              for (String picture : picturesIn(document).distinct().toList()) {
                sql.update(
                    "INSERT INTO posters VALUES (?, ?, ?)", id, document.workspace(), picture);
              }
            }));
    this.usage =
        cells.define(
            "used-pictures",
            Workspace.class,
            Pictures.class,
            workspace -> usedInCell(workspace.name));
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "unused-pictures", this::run);
  }

  private void run() throws InterruptedException {
    if (catalogue.isLedHere() && cells.keepsSharedData()) {
      for (WorkspaceView workspace : catalogue.read(ShardView::workspaces)) {
        removeUnused(workspace.workspace());
      }
    }
  }

  private void removeUnused(String workspace) throws InterruptedException {
    long uploadedBefore = time.millis() - GRACE.toMillis();
    Set<String> storedNames = catalogue.read(view -> PictureStore.listNames(view, workspace, ""));
    Set<String> usedNames = usedAmong(workspace, storedNames);

    List<String> candidates =
        storedNames.stream().filter(name -> !usedNames.contains(name)).toList();
    for (List<String> batch : candidates.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      remove(
          workspace,
          batch.stream()
              .map(name -> PictureStore.KIND.prefix() + name)
              .flatMap(
                  name -> Stream.ofNullable(catalogue.read(view -> view.document(workspace, name))))
              .filter(picture -> picture.storedWallMillis() < uploadedBefore)
              .toList());
    }
  }

  private void remove(String workspace, List<StoredDocument> unused) throws InterruptedException {
    for (StoredDocument picture : unused) {
      // Rejected if it was uploaded again meanwhile.
      submit(new RemoveDocument(workspace, picture.name(), picture.revision()));
    }
    // An event may have been saved with one of them since the search.
    Set<String> usedNow =
        usedAmong(
            workspace,
            unused.stream()
                .map(picture -> PictureStore.KIND.stripPrefix(picture.name()))
                .collect(Collectors.toSet()));
    for (StoredDocument picture : unused) {
      if (usedNow.contains(PictureStore.KIND.stripPrefix(picture.name()))) {
        submit(new StoreDocument(workspace, picture.name(), 0, picture.bytes()));
      }
    }
  }

  private Pictures usedInCell(String workspace) {
    Set<String> usedNames =
        new HashSet<>(
            index.query(sql ->
                sql.list(
                    "SELECT DISTINCT picture FROM posters WHERE workspace = ?",
                    row -> row.getString(1),
                    workspace)));
    catalogue.read(view -> view.indexes().residentDocuments(workspace, "")).stream()
        .filter(document -> binaryKinds.stream().noneMatch(kind -> kind.matches(document.name())))
        .flatMap(UnusedPictureTask::picturesIn)
        .forEach(usedNames::add);
    // The details in a damaged archive may name any of them.
    return new Pictures(usedNames, catalogue.damagedArchives() == 0);
  }

  @Json
  record Workspace(String name) {}

  @Json
  record Pictures(Set<String> used, boolean complete) {}

  /** All of them count as used unless every cell can tell. */
  private Set<String> usedAmong(String workspace, Set<String> pictures)
      throws InterruptedException {
    if (pictures.isEmpty()) {
      return pictures;
    }
    try {
      List<Pictures> responses = usage.onAll(new Workspace(workspace));
      return pictures.stream()
          .filter(picture ->
              responses.stream().anyMatch(cell -> !cell.complete || cell.used.contains(picture)))
          .collect(Collectors.toSet());
    } catch (ProblemException _) {
      return pictures;
    }
  }

  private static Stream<String> picturesIn(StoredDocument document) {
    String text = new String(document.bytes().toArray(), ISO_8859_1);
    return PictureStore.NAME.matcher(text).results().map(MatchResult::group);
  }

  private void submit(Command command) throws InterruptedException {
    var _ = allowRejection(() -> dispatcher.submit(catalogue, Request.unkeyed(command)));
  }
}
