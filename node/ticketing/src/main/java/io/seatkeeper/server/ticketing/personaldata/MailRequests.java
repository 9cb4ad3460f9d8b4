package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;

/** The bodies about mails to buyers. */
public final class MailRequests {
  private MailRequests() {}

  /** A mail that somebody wants to be sent. */
  @Json
  @ApiDoc
  public record NewMail(
      @ApiDoc(
              "`tickets`: the tickets again. `changed`: when and where the show is, as you changed"
                  + " it.")
          @FieldLimits(words = {"tickets", "changed"})
          String kind) {}

  /** What shows that a mail has reached the buyer. */
  @Json
  @ApiDoc
  public record Confirmation(
      @ApiDoc("What the link in the mail has behind `#mail=`.") @FieldLimits(least = 1, most = 64)
          String code) {}

  /** How many buyers get a mail. */
  @Json
  @ResponseSchema
  public record WrittenTo(
      @ApiDoc("How many buyers have got this mail, or get it in a moment.") int buyers) {}

  /** When buyers are reminded of their show. */
  @Json
  @ApiDoc
  public record Reminder(
      @ApiDoc("Hours before the show begins; 0 for no reminder.") @FieldLimits(most = 336)
          int hours) {}

  /** The same, and whether the node sends mail at all. */
  @Json
  @ResponseSchema
  public record MailRule(
      @ApiDoc("Hours before the show begins; 0 for no reminder.") int hours,
      @ApiDoc("Whether the node sends mail: a mail server is connected.") boolean sends) {}

  /** When the buyers of one show are reminded of it. */
  @Json
  @ResponseSchema
  public record ShowReminder(
      @ApiDoc("Hours before the show begins; 0 for no reminder.") int hours,
      @ApiDoc("Whether they are the show's own. Otherwise they are those of all shows.")
          boolean own,
      @ApiDoc("Whether the node sends mail: a mail server is connected.") boolean sends) {}
}
