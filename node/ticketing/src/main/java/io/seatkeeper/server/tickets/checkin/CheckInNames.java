package io.seatkeeper.server.tickets.checkin;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.checkin.CheckInList.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Provides buyers' names to check-in staff, only on the days of the event. Check-in also works
 * without names.
 */
public final class CheckInNames {
  private static final Duration BEFORE = Duration.ofDays(1);

  private final TimeSource time;
  private final PersonalDataStore personalData;
  private final EventDetailsStore eventDetails;

  public CheckInNames(
      PersonalDataStore personalData, EventDetailsStore eventDetails, TimeSource time) {
    this.personalData = personalData;
    this.eventDetails = eventDetails;
    this.time = time;
  }

  /** Returns no names outside the days of the event, or if it has no date. */
  Names buyerNames(EventMetadata metadata, Set<String> orders) {
    ShowTimeParser show =
        ShowTimeParser.of(eventDetails.get(metadata.workspace(), metadata.key()).record());
    Instant until = ScannerCodeExpiry.checkInEnd(show);
    Instant begins = show.starts() == null ? show.ends() : show.starts();
    if (until == null
        || begins == null
        || !isInCheckInWindow(begins, until)
        || !personalData.isOpen()) {
      return Names.NONE;
    }
    try {
      return new Names(
          personalData.buyerNames(metadata.workspace(), metadata.group(), orders), until);
    } catch (ProblemException _) {
      return Names.NONE;
    }
  }

  private boolean isInCheckInWindow(Instant begins, Instant until) {
    Instant now = time.instant();
    return now.isAfter(begins.minus(BEFORE)) && now.isBefore(until);
  }
}
