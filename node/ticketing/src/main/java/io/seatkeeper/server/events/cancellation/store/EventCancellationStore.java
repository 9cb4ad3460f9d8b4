package io.seatkeeper.server.events.cancellation.store;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Stores which events are cancelled. */
public final class EventCancellationStore {

  /** An event with an unreadable record is still cancelled; its refunds are only listed as due. */
  private static final CalledOff UNREADABLE = new CalledOff("1970-01-01T00:00:00Z", "", false);

  /** Stays in memory, because a cancellation is enforced for as long as its event exists. */
  public static final DocumentKind<CalledOff> KIND =
      new DocumentKind<>(
          "calledoff/",
          CalledOff.class,
          UNREADABLE,
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.SKIP_ENDED_EVENTS,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private final DocumentStore<CalledOff> documents;

  public EventCancellationStore(DocumentStores stores) {
    this.documents = stores.of(KIND);
  }

  /** Returns null if the event is not cancelled. */
  public @Nullable CalledOff find(String workspace, String event) {
    Versioned<CalledOff> document = documents.get(workspace, event);
    return document.revision() == 0 ? null : document.record();
  }

  public boolean isCancelled(EventMetadata event) {
    return find(event.workspace(), event.key()) != null;
  }

  /** Returns {@link Long#MAX_VALUE} if the event is not cancelled. */
  public long cancelledAtMillis(EventMetadata event) {
    CalledOff cancellation = find(event.workspace(), event.key());
    return cancellation == null ? Long.MAX_VALUE : Instant.parse(cancellation.at()).toEpochMilli();
  }

  /** Cancels an event, and returns the stored record. The first cancellation wins. */
  public CalledOff cancel(String workspace, String event, CalledOff cancellation)
      throws InterruptedException {
    try {
      documents.store(workspace, event, 0, cancellation);
      return cancellation;
    } catch (ProblemException e) {
      CalledOff before = find(workspace, event);
      if (e.problem().is(Rejection.PAPER_CHANGED) && before != null) {
        return before;
      }
      throw e;
    }
  }

  /** Returns the number of cancellations stored through this node. */
  public long writeCount() {
    return documents.writeCount();
  }
}
