package io.seatkeeper.server.api.mails;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.replication.people.PeopleChange;
import io.seatkeeper.replication.people.PeopleRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.shows.CallOffBook;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.people.Buyer;
import io.seatkeeper.server.people.BuyerMail;
import io.seatkeeper.server.people.MailRequests.Reminder;
import io.seatkeeper.server.people.PeopleBook;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;

/** Reminds buyers some hours before their show, where the organiser wants that. */
public final class Reminders {
  private static final String KIND = "rules";
  private static final String KEY = "reminder";
  private static final JsonType<Reminder> RULE = Json.lenient(Reminder.class);

  private final TimeSource time;
  private final EventDirectory events;
  private final ShowBook shows;
  private final CallOffBook calledOff;
  private final PeopleBook people;
  private final MailDesk desk;
  private final PaperFolder<Reminder> own;

  /**
   * @param own the hours of shows that have some of their own, by the keys of their events
   */
  public Reminders(
      EventDirectory events,
      ShowBook shows,
      CallOffBook calledOff,
      PeopleBook people,
      MailDesk desk,
      PaperFolder<Reminder> own,
      TimeSource time) {
    this.time = time;
    this.events = events;
    this.shows = shows;
    this.calledOff = calledOff;
    this.people = people;
    this.desk = desk;
    this.own = own;
  }

  /** How many hours before shows their buyers are reminded; 0 for not at all. */
  int hours(String workspace) {
    PeopleRecord record = people.record(workspace, KIND, KEY);
    return record == null ? 0 : RULE.fromJson(record.bytes().toArray()).hours();
  }

  void setHours(String workspace, Reminder reminder) throws InterruptedException {
    people.store(
        workspace,
        KIND,
        KEY,
        PeopleChange.ANY_REVISION,
        Long.MAX_VALUE,
        RULE.toJsonBytes(reminder));
  }

  /** The hours that count for one show. */
  int hours(KnownEvent event) {
    PaperFolder.Kept<Reminder> its = own.of(event.workspace(), event.key());
    return its.revision() == 0 ? hours(event.workspace()) : its.record().hours();
  }

  /** Whether a show has hours of its own. */
  boolean hasOwn(KnownEvent event) {
    return own.of(event.workspace(), event.key()).revision() != 0;
  }

  void setHours(KnownEvent event, Reminder reminder) throws InterruptedException {
    own.store(event.workspace(), event.key(), PaperCommand.ANY_REVISION, reminder);
  }

  /** From now on the hours of all shows count for this one, too. */
  void forgetHours(KnownEvent event) throws InterruptedException {
    own.forget(event);
  }

  /** Writes to the buyers of the shows that begin soon, once for each beginning. */
  void look() throws InterruptedException {
    Instant now = time.instant();
    for (Map.Entry<String, PaperFolder.Kept<Show>> show : shows.all().entrySet()) {
      String text = show.getValue().record().startsAt();
      Instant starts = text == null ? null : OffsetDateTime.parse(text).toInstant();
      if (starts != null && starts.isAfter(now)) {
        look(
            Scope.of(show.getValue().workspace()),
            show.getKey(),
            starts,
            Duration.between(now, starts));
      }
    }
  }

  private void look(Scope scope, String key, Instant starts, Duration left)
      throws InterruptedException {
    KnownEvent event;
    try {
      event = events.find(scope, key);
    } catch (ProblemException e) {
      // The event is gone.
      return;
    }
    Duration before = Duration.ofHours(hours(event));
    if (left.compareTo(before) <= 0 && calledOff.of(event.workspace(), key) == null) {
      desk.writeToAll(
          event,
          MailDesk.REMINDER,
          starts.getEpochSecond(),
          buyer -> hadTicketsBefore(starts.minus(before), buyer));
    }
  }

  /** Whoever has just got the tickets needs no reminder. */
  private static boolean hadTicketsBefore(Instant moment, Buyer buyer) {
    BuyerMail tickets = buyer.mail(MailDesk.TICKETS);
    return tickets == null || Instant.parse(tickets.at()).isBefore(moment);
  }
}
