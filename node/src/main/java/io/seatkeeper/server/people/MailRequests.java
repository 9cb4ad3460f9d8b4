package io.seatkeeper.server.people;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;

/** The bodies about mails to buyers. */
public final class MailRequests {
  private MailRequests() {}

  /** A mail that somebody wants to be sent. */
  @Json
  @Says
  public record NewMail(
      @Says(
              "`tickets`: the tickets again. `changed`: when and where the show is, as you changed"
                  + " it.")
          @Bounds(words = {"tickets", "changed"})
          String kind) {}

  /** What shows that a mail has reached the buyer. */
  @Json
  @Says
  public record Confirmation(
      @Says("What the link in the mail has behind `#mail=`.") @Bounds(least = 1, most = 64)
          String code) {}

  /** How many buyers get a mail. */
  @Json
  @Answered
  public record WrittenTo(
      @Says("How many buyers have got this mail, or get it in a moment.") int buyers) {}

  /** When buyers are reminded of their show. */
  @Json
  @Says
  public record Reminder(
      @Says("Hours before the show begins; 0 for no reminder.") @Bounds(most = 336) int hours) {}

  /** The same, and whether the node sends mail at all. */
  @Json
  @Answered
  public record MailRule(
      @Says("Hours before the show begins; 0 for no reminder.") int hours,
      @Says("Whether the node sends mail: a mail server is connected.") boolean sends) {}

  /** When the buyers of one show are reminded of it. */
  @Json
  @Answered
  public record ShowReminder(
      @Says("Hours before the show begins; 0 for no reminder.") int hours,
      @Says("Whether they are the show's own. Otherwise they are those of all shows.") boolean own,
      @Says("Whether the node sends mail: a mail server is connected.") boolean sends) {}
}
