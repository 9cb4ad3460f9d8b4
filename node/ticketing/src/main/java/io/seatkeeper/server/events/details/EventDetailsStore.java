package io.seatkeeper.server.events.details;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import java.time.Instant;

/**
 * Stores the public details of events in the catalogue. They stay there when an event moves to
 * another shard.
 */
public final class EventDetailsStore {

  public static final DocumentKind<Show> KIND =
      new DocumentKind<>(
          "show/",
          Show.class,
          Show.NONE,
          new DocumentOwner.EventKey(OnNewDate.CUSTOM, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private final DocumentStore<Show> documents;

  EventDetailsStore(DocumentStore<Show> documents) {
    this.documents = documents;
  }

  public DocumentStore<Show> documents() {
    return documents;
  }

  public Versioned<Show> get(String workspace, String event) {
    return documents.get(workspace, event);
  }

  public Show getDeleted(String workspace, int event) {
    return documents.getDeleted(workspace, event);
  }

  /** Copies an event's details to a new key, shifting its times to a new start. */
  public void copyToDate(String workspace, Show show, String newKey, Instant starts)
      throws InterruptedException {
    documents.store(
        workspace,
        newKey,
        DocumentCommand.ANY_REVISION,
        ShowTimeParser.of(show).shiftToStart(show, starts));
  }
}
