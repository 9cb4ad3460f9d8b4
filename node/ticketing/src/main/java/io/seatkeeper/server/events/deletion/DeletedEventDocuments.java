package io.seatkeeper.server.events.deletion;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RenameDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.payment.tills.TillStore;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sets the documents of deleted events aside, because another event may reuse the key. */
public final class DeletedEventDocuments {

  private static final long EVERY_MILLIS = Duration.ofMinutes(10).toMillis();
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final ShardRouter shards;
  private final Shard catalogue;
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final TillStore tills;
  private final List<DocumentKind<?>> kinds;

  public DeletedEventDocuments(
      ShardRouter shards,
      EventDirectory events,
      CommandDispatcher dispatcher,
      TillStore tills,
      DataKinds kinds) {
    this.shards = shards;
    this.catalogue = shards.catalogue();
    this.events = events;
    this.dispatcher = dispatcher;
    this.tills = tills;
    this.kinds = kinds.ofEventKey(owner -> owner.onDeletion() == OnDeletion.DELETE);
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "deleted-papers", this::cleanUpOrphans);
  }

  /**
   * Rejects the deletion of an event whose documents are still in use.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if a till is open
   */
  public void requireDeletable(EventMetadata event) throws InterruptedException {
    tills.requireClosed(event);
  }

  /**
   * Frees an event's key: sets its documents aside if it can be undeleted, or else removes them.
   */
  public void releaseKey(EventMetadata event) throws InterruptedException {
    boolean recoverable = EventDirectory.isDeleted(event);
    for (DocumentKind<?> kind : kinds) {
      String name = kind.prefix() + event.key();
      for (StoredDocument document :
          catalogue.read(view -> view.documentWithParts(event.workspace(), name))) {
        if (recoverable) {
          String part = document.name().substring(name.length());
          move(document, DocumentStore.nameAfterDeletion(kind, event.number()) + part);
        } else {
          remove(document);
        }
      }
    }
    if (!recoverable) {
      tills.removeCollectedOrders(event);
    }
  }

  /** Ensures that a new event inherits no documents from an earlier event with the same key. */
  public void clearReusedKey(EventMetadata event) throws InterruptedException {
    // A node that died while it deleted that one has left them.
    List<EventMetadata> deletedEvents = events.findDeleted(WorkspaceScope.of(event), event.key());
    releaseKey(deletedEvents.isEmpty() ? event : deletedEvents.getFirst());
  }

  /** Prepares to purge a deleted event, whose documents may have stayed under its key. */
  public void beforePurge(EventMetadata event) throws InterruptedException {
    ShardReads.catchUp(shards.shards(), CATCH_UP);
    boolean latest =
        events.findDeleted(WorkspaceScope.of(event), event.key()).stream()
            .limit(1)
            .allMatch(last -> last.number() == event.number());
    if (latest && shards.shardWithEvent(event.key()) == null) {
      releaseKey(event);
    }
  }

  /** Frees the space of a purged event's documents. */
  public void afterPurge(EventMetadata event) throws InterruptedException {
    for (StoredDocument document : retainedDocuments(event.workspace(), event.number())) {
      remove(document);
    }
  }

  /** Moves the documents of an undeleted event back under its key. */
  public void restore(EventMetadata event) throws InterruptedException {
    for (StoredDocument document : retainedDocuments(event.workspace(), event.number())) {
      String name = document.name().substring(document.name().indexOf('.') + 1);
      int end = name.indexOf('.');
      String kind = end < 0 ? name : name.substring(0, end);
      move(document, kind + "/" + event.key() + (end < 0 ? "" : name.substring(end)));
    }
  }

  private List<StoredDocument> retainedDocuments(String workspace, int event) {
    return catalogue.read(
        view -> view.documents(workspace, DocumentStore.DELETED.prefix() + event + "."));
  }

  private void move(StoredDocument document, String name) throws InterruptedException {
    submit(
        new RenameDocument(
            document.workspace(), document.name(), DocumentCommand.ANY_REVISION, name));
  }

  private void remove(StoredDocument document) throws InterruptedException {
    submit(new RemoveDocument(document.workspace(), document.name(), DocumentCommand.ANY_REVISION));
  }

  private void submit(DocumentCommand command) throws InterruptedException {
    // The periodic task or another node may have been faster.
    CommandDispatcher.tryRun(
        () -> dispatcher.submit(catalogue, Request.unkeyed(command)), Rejection.PAPER_UNKNOWN);
  }

  /** Removes the documents of purged events, and completes undeletions that a crash interrupted. */
  private void cleanUpOrphans() throws InterruptedException {
    if (!catalogue.status().leader()) {
      return;
    }
    List<StoredDocument> documents =
        DocumentMirror.listResident(catalogue, DocumentStore.DELETED.prefix());
    if (documents.isEmpty()) {
      return;
    }
    catchUp();
    for (StoredDocument document : documents) {
      int number =
          Integer.parseInt(
              document.name(),
              DocumentStore.DELETED.prefix().length(),
              document.name().indexOf('.'),
              10);
      String key = keyOf(number);
      if (key == null) {
        remove(document);
      } else if (isRestored(document.workspace(), key, number)) {
        restore(events.find(WorkspaceScope.of(document.workspace()), key));
      }
    }
  }

  private boolean isRestored(String workspace, String key, int number) {
    EventMetadata event = events.findOrNull(WorkspaceScope.of(workspace), key);
    return event != null && event.number() == number;
  }

  /** Returns the key of an event, deleted or not; null if it was purged. */
  private @Nullable String keyOf(int event) {
    for (Shard shard : shards.eventShards()) {
      String key =
          shard.read(view -> {
            EventView eventView = view.event(event);
            return eventView == null ? null : eventView.key();
          });
      if (key != null) {
        return key;
      }
    }
    return null;
  }

  /** A moving event may not be visible on its target shard yet. */
  private void catchUp() {
    ShardReads.catchUp(shards.eventShards(), CATCH_UP);
  }
}
