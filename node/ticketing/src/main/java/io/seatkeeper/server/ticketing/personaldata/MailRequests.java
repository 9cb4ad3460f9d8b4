package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;

/** Request and response bodies for emails to buyers. */
public final class MailRequests {
  private MailRequests() {}

  /** A mail that somebody wants to be sent. */
  @Json
  @ApiDoc
  public record NewMail(
      @ApiDoc(
              "`tickets`: resends the tickets. `changed`: announces the event's time and venue"
                  + " after you changed them.")
          @FieldLimits(words = {"tickets", "changed"})
          String kind) {}

  /** What shows that a mail has reached the buyer. */
  @Json
  @ApiDoc
  public record Confirmation(
      @ApiDoc("The value after `#mail=` in the email's link.") @FieldLimits(least = 1, most = 64)
          String code) {}

  /** How many buyers get a mail. */
  @Json
  @ResponseSchema
  public record WrittenTo(
      @ApiDoc("The number of buyers who have received this email or will shortly.") int buyers) {}

  /** When buyers are reminded of their show. */
  @Json
  @ApiDoc
  public record Reminder(
      @ApiDoc("Hours before the event starts; 0 for no reminder.") @FieldLimits(most = 336)
          int hours) {}

  /** The same, and whether the node sends mail at all. */
  @Json
  @ResponseSchema
  public record MailRule(
      @ApiDoc("Hours before the event starts; 0 for no reminder.") int hours,
      @ApiDoc("Whether the node sends email, that is, a mail server is connected.")
          boolean sends) {}

  /** When the buyers of one show are reminded of it. */
  @Json
  @ResponseSchema
  public record ShowReminder(
      @ApiDoc("Hours before the event starts; 0 for no reminder.") int hours,
      @ApiDoc(
              "Whether the hours are set for this event. Otherwise they are the default for all"
                  + " events.")
          boolean own,
      @ApiDoc("Whether the node sends email, that is, a mail server is connected.")
          boolean sends) {}
}
