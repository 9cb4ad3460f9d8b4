package io.seatkeeper.server.api.tickets;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowTimes;
import io.seatkeeper.server.api.tickets.PlaceList.Names;
import io.seatkeeper.server.people.PeopleBook;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Says what buyers are called, for those who stand at the doors: on the days of the show only. A
 * door works without names, too.
 */
public final class DoorNames {
  private static final Duration BEFORE = Duration.ofDays(1);

  private final TimeSource time;
  private final PeopleBook people;
  private final ShowBook shows;

  public DoorNames(PeopleBook people, ShowBook shows, TimeSource time) {
    this.time = time;
    this.people = people;
    this.shows = shows;
  }

  /**
   * The names for some orders of an event; none while its show is far, or nobody said when it is.
   */
  Names of(KnownEvent event, Set<String> orders) {
    ShowTimes show = ShowTimes.of(shows.of(event.workspace(), event.key()).record());
    Instant until = DoorTimes.over(show);
    Instant begins = show.starts() == null ? show.ends() : show.starts();
    if (until == null || begins == null || !isNear(begins, until) || !people.isOpen()) {
      return Names.NONE;
    }
    try {
      return new Names(people.names(event.workspace(), event.group(), orders), until);
    } catch (ProblemException _) {
      return Names.NONE;
    }
  }

  private boolean isNear(Instant begins, Instant until) {
    Instant now = time.instant();
    return now.isAfter(begins.minus(BEFORE)) && now.isBefore(until);
  }
}
