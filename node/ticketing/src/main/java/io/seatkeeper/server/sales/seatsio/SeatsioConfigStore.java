package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Stores and edits the channels, for-sale configuration and categories of events. */
public final class SeatsioConfigStore {

  public static final DocumentKind<SeatsioEventConfig> KIND =
      new DocumentKind<>(
          "seatsioconfig/",
          SeatsioEventConfig.class,
          SeatsioEventConfig.NONE,
          new DocumentOwner.EventKey(OnNewDate.COPY, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private final CommandDispatcher dispatcher;
  private final DocumentStore<SeatsioEventConfig> documents;

  /** Edits read before they write, so those of one event take turns. */
  private final List<ReentrantLock> locks = Stream.generate(ReentrantLock::new).limit(64).toList();

  /** Changes an inventory, and returns the configuration that goes with it. */
  @FunctionalInterface
  interface Edit {
    SeatsioEventConfig apply(SeatsioEventConfig config, SeatsioInventory inventory);
  }

  public SeatsioConfigStore(CommandDispatcher dispatcher, DocumentStores stores) {
    this.dispatcher = dispatcher;
    this.documents = stores.of(KIND);
  }

  SeatsioEventConfig get(EventMetadata event) {
    return documents.get(event.workspace(), event.key()).record();
  }

  long revisionOf(EventMetadata event) {
    return documents.get(event.workspace(), event.key()).revision();
  }

  /** Rejects an edit that cannot be applied, and changes nothing. */
  static void validateEdit(Edit edit, SeatsioEventConfig config, SeatsioInventory inventory) {
    var _ = edit.apply(config, inventory);
    var _ = inventory.pendingUpdates();
  }

  /** The engine changes 100 objects per command, so a larger edit is not atomic. */
  SeatsioEventConfig edit(EventMetadata event, Edit edit) throws InterruptedException {
    ReentrantLock lock = locks.get(event.number() % locks.size());
    lock.lockInterruptibly();
    boolean hasStartedWriting = false;
    try {
      DocumentStore.Versioned<SeatsioEventConfig> document =
          documents.get(event.workspace(), event.key());
      SeatsioInventory inventory = SeatsioInventory.of(event);
      SeatsioEventConfig next = edit.apply(document.record(), inventory);
      for (List<ObjectUpdate> batch :
          inventory.pendingUpdates().stream()
              .gather(Gatherers.windowFixed(Limits.OBJECTS_PER_COMMAND))
              .toList()) {
        dispatcher.submit(event, Request.unkeyed(new UpdateObjects(event.number(), batch)));
        hasStartedWriting = true;
      }
      if (!next.equals(document.record())) {
        documents.store(event.workspace(), event.key(), document.revision(), next);
      }
      return next;
    } catch (ProblemException e) {
      // Their clients retry after an overload, and would add an area's places twice.
      throw hasStartedWriting ? appliedInPart() : e;
    } finally {
      lock.unlock();
    }
  }

  static ProblemException appliedInPart() {
    return Problem.of(
            ProblemCode.OUTCOME_UNKNOWN,
            "The change was applied only in part. Retrieve the event, and send what is"
                + " missing.")
        .toException();
  }
}
