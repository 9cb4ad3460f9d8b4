package io.seatkeeper.server.api.shows;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.ask.EventPapers;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.shows.CallOffDocuments.CalledOff;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which shows were called off. */
public final class CallOffBook implements EventPapers {
  /** A show is called off even when nobody can read what was said of it: its money is due then. */
  private static final CalledOff UNREADABLE = new CalledOff("1970-01-01T00:00:00Z", "", false);

  private final PaperFolder<CalledOff> papers;

  CallOffBook(Ground ground) {
    this.papers = ground.papers("calledoff/", CalledOff.class, UNREADABLE);
  }

  /** What was said of a show when it was called off; null when it was not. */
  public @Nullable CalledOff of(String workspace, String event) {
    Kept<CalledOff> kept = papers.of(workspace, event);
    return kept.revision() == 0 ? null : kept.record();
  }

  /** The cancellations of all workspaces, each named by its event's key. */
  public List<Kept<CalledOff>> all() {
    return papers.all();
  }

  /**
   * Calls a show off; the first word stands.
   *
   * @return what is kept of it
   */
  public CalledOff callOff(String workspace, String event, CalledOff said)
      throws InterruptedException {
    try {
      papers.store(workspace, event, 0, said);
      return said;
    } catch (ProblemException refused) {
      CalledOff before = of(workspace, event);
      if (refused.problem().is(Rejection.PAPER_CHANGED) && before != null) {
        return before;
      }
      throw refused;
    }
  }

  /** How many shows were called off through this node. */
  long stores() {
    return papers.stores();
  }

  @Override
  public String folder() {
    return papers.folder();
  }

  @Override
  public void forget(KnownEvent event) throws InterruptedException {
    papers.forget(event);
  }
}
