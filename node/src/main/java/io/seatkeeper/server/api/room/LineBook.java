package io.seatkeeper.server.api.room;

import io.seatkeeper.server.api.ask.EventPapers;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import java.util.function.UnaryOperator;

/** The notes of events' lines. A further date has a line of its own, and begins without any. */
final class LineBook implements EventPapers {

  private final PaperFolder<LineNotes> papers;

  LineBook(Ground ground) {
    this.papers = ground.papers("line/", LineNotes.class, LineNotes.NONE);
  }

  LineNotes of(KnownEvent event) {
    return papers.of(event.workspace(), event.key()).record();
  }

  PaperFolder.Changed<LineNotes> change(KnownEvent event, UnaryOperator<LineNotes> change)
      throws InterruptedException {
    return papers.change(event.workspace(), event.key(), change);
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
