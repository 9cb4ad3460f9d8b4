package io.seatkeeper.server.api.shows;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.server.api.context.DocumentStore;
import io.seatkeeper.server.api.context.DocumentStore.Kept;
import io.seatkeeper.server.api.context.EventAttachedData;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.shows.EventDetailsBodies.Show;

/**
 * Stores the public details of events in the catalogue. They stay there when an event moves to
 * another shard.
 */
public final class EventDetailsStore implements EventAttachedData {
  /** What the names of its papers begin with. */
  public static final String FOLDER = "show/";

  private final DocumentStore<Show> documents;

  EventDetailsStore(DocumentStore<Show> documents) {
    this.documents = documents;
  }

  public DocumentStore<Show> papers() {
    return documents;
  }

  /** What is told of an event. */
  public Kept<Show> of(String workspace, String event) {
    return documents.of(workspace, event);
  }

  /** What was told of an event that is deleted, by its number. */
  public Show ofDeleted(String workspace, int event) {
    return documents.ofDeleted(workspace, event);
  }

  @Override
  public String folder() {
    return documents.folder();
  }

  /** The same show at another time. */
  @Override
  public void copy(EventMetadata event, NewDate date) throws InterruptedException {
    Show show = of(event.workspace(), event.key()).record();
    documents.store(
        event.workspace(),
        date.key(),
        PaperCommand.ANY_REVISION,
        ShowTimeParser.of(show).moved(show, date.starts()));
  }

  @Override
  public void forget(EventMetadata event) throws InterruptedException {
    documents.forget(event);
  }
}
