package io.seatkeeper.server.events.details;

import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import java.util.List;

/**
 * The events with a change that an operator must still apply or discard. Normally there are none.
 */
public interface UndecidedEvents {
  /** The documents whose changes can alter the results here. */
  DocumentKind<?> kind();

  boolean isUndecided(String workspace, String event);

  /** Whether it is open when, where or whether an event takes place. */
  boolean isInDoubt(String workspace, String event);

  /**
   * The details whose times an event may have once its date is decided. Whatever cannot be undone
   * must wait for the last of them.
   */
  List<Show> possibleDates(String workspace, String event, Show current);
}
