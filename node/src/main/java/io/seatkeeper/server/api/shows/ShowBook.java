package io.seatkeeper.server.api.shows;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.server.api.ask.EventPapers;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import java.util.Map;

/** What is told of the shows, kept in the catalogue: it does not move with its event. */
public final class ShowBook implements EventPapers {
  /** What the names of its papers begin with. */
  public static final String FOLDER = "show/";

  private final PaperFolder<Show> papers;

  ShowBook(PaperFolder<Show> papers) {
    this.papers = papers;
  }

  public PaperFolder<Show> papers() {
    return papers;
  }

  /** What is told of an event. */
  public Kept<Show> of(String workspace, String event) {
    return papers.of(workspace, event);
  }

  /** What was told of an event that is deleted, by its number. */
  public Show ofDeleted(String workspace, int event) {
    return papers.ofDeleted(workspace, event);
  }

  /** What is told of all events, by their keys. */
  public Map<String, Kept<Show>> all() {
    return PaperFolder.byName(papers.all());
  }

  @Override
  public String folder() {
    return papers.folder();
  }

  /** The same show at another time. */
  @Override
  public void copy(KnownEvent event, NewDate date) throws InterruptedException {
    Show show = of(event.workspace(), event.key()).record();
    papers.store(
        event.workspace(),
        date.key(),
        PaperCommand.ANY_REVISION,
        ShowTimes.of(show).moved(show, date.starts()));
  }

  @Override
  public void forget(KnownEvent event) throws InterruptedException {
    papers.forget(event);
  }
}
