package io.seatkeeper.server.api.shows;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RemovePaper;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.state.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes the pictures that no document names, such as replaced posters and those of purged events.
 * Runs on the catalogue's leader.
 */
final class UnusedPictureTask {
  /** An upload comes before the request that uses it. */
  private static final Duration GRACE = Duration.ofDays(1);

  private static final long EVERY_MILLIS = Duration.ofHours(1).toMillis();

  /** They are binary, and name no picture. Every other kind of document is searched. */
  private static final List<String> BINARY =
      List.of(PictureStore.PICTURES, "scan/", "drawing/", "response/");

  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final TimeSource time;

  UnusedPictureTask(ApiContext context) {
    this.catalogue = context.catalogue();
    this.dispatcher = context.dispatcher();
    this.time = context.time();
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "unused-pictures", this::run);
  }

  private void run() throws InterruptedException {
    if (catalogue.isLedHere()) {
      for (WorkspaceView workspace : catalogue.read(ShardView::workspaces)) {
        clean(workspace.workspace());
      }
    }
  }

  private void clean(String workspace) throws InterruptedException {
    long uploadedBefore = time.millis() - GRACE.toMillis();
    List<StoredDocument> old =
        catalogue.read(view -> view.papers(workspace, PictureStore.PICTURES)).stream()
            .filter(picture -> picture.storedWallMillis() < uploadedBefore)
            .toList();
    Set<String> used = old.isEmpty() ? Set.of() : used(workspace);
    List<StoredDocument> unused = old.stream().filter(each -> !used.contains(each.name())).toList();
    for (StoredDocument picture : unused) {
      // Refused if it was uploaded again meanwhile.
      send(new RemovePaper(workspace, picture.name(), picture.revision()));
    }
    // An event may have been saved with one of them since the search.
    Set<String> usedNow = unused.isEmpty() ? Set.of() : used(workspace);
    for (StoredDocument picture : unused) {
      if (usedNow.contains(picture.name())) {
        send(new StorePaper(workspace, picture.name(), 0, picture.bytes()));
      }
    }
  }

  /** The document names of the pictures that a workspace's documents mention. */
  private Set<String> used(String workspace) {
    return catalogue.read(view -> view.papers(workspace, "")).stream()
        .filter(document -> BINARY.stream().noneMatch(document.name()::startsWith))
        .map(document -> new String(document.bytes().toArray(), ISO_8859_1))
        .flatMap(text -> PictureStore.NAME.matcher(text).results())
        .map(name -> PictureStore.PICTURES + name.group())
        .collect(Collectors.toSet());
  }

  private void send(Command command) throws InterruptedException {
    var _ = dispatcher.ask(catalogue, Request.unkeyed(command));
  }
}
