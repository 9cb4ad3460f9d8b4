package io.seatkeeper.server.mail.notifications;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for emails to buyers. */
public final class MailRequests {
  private MailRequests() {}

  @Json
  @ApiDoc
  public record NewMail(
      @ApiDoc(
              "`tickets`: resends the tickets. `changed`: announces the event's time and venue"
                  + " after you changed them.")
          @FieldLimits(allowed = {"tickets", "changed"})
          String kind) {}

  @Json
  @ApiDoc
  public record Confirmation(
      @ApiDoc("The value after `#mail=` in the email's link.") @FieldLimits(min = 1, max = 64)
          String code) {}

  @Json
  @ResponseSchema
  public record WrittenTo(
      @ApiDoc("The number of buyers who have received this email or will shortly.") int buyers) {}

  /** An email that did not reach its buyer. */
  @Json
  @ResponseSchema
  public record FailedMail(
      @ApiDoc("The key of the event; empty for an email to staff.") String event,
      @ApiDoc("The order's reference; empty if the recipient is not a buyer.") String order,
      @ApiDoc("The recipient's current email address.") String address,
      @ApiDoc("The email, with the reason for its failure.") BuyerMail mail) {}

  /** The emails of a workspace that failed. */
  @Json
  @ResponseSchema
  public record FailedMailList(
      @ApiDoc("The latest 1,000 failed emails, newest first.") List<FailedMail> items,
      @ApiDoc("The number of failed emails, including those not listed.") int total) {}

  /** A request to resend failed emails. */
  @Json
  @ApiDoc
  public record MailRetry(
      @ApiDoc("The reference of one order, as listed. Defaults to all orders.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String order) {}

  @Json
  @ApiDoc
  public record Reminder(
      @ApiDoc("Hours before the event starts; 0 for no reminder.") @FieldLimits(max = 336)
          int hours) {}

  @Json
  @ResponseSchema
  public record MailRule(
      @ApiDoc("Hours before the event starts; 0 for no reminder.") int hours,
      @ApiDoc("Whether the node sends email, that is, a mail server is connected.")
          boolean sends) {}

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
