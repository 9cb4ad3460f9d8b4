package io.seatkeeper.server.mail.bulkmessages;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of messages to an event's buyers. */
public final class MessageBodies {
  static final int SUBJECT = 200;
  static final int TEXT = 4000;

  private MessageBodies() {}

  @Json
  @ApiDoc
  public record NewMessage(
      @ApiDoc("The email's subject.") @FieldLimits(min = 1, max = SUBJECT) String subject,
      @ApiDoc("Text, with Markdown for headings, lists, bold, italics and links.")
          @FieldLimits(min = 1, max = TEXT)
          String text,
      @ApiDoc(
              "The most emails an hour, so that your mail provider's limit leaves room for tickets;"
                  + " unlimited if omitted.")
          @FieldLimits(min = 1, max = 1_000_000)
          @Nullable Integer perHour) {}

  /** A message to preview. */
  @Json
  @ApiDoc
  public record MessageDraft(
      @ApiDoc("The email's subject.") @FieldLimits(min = 1, max = SUBJECT) String subject,
      @ApiDoc("Text, with Markdown for headings, lists, bold, italics and links.")
          @FieldLimits(min = 1, max = TEXT)
          String text,
      @ApiDoc("The language of the greeting and the footer; defaults to English.")
          @FieldLimits(allowed = {"de", "en", "es", "fr", "it"})
          @Nullable String language,
      @ApiDoc("An address that gets the draft now, as a test email.")
          @FieldLimits(min = 3, max = 254)
          @Nullable String testTo) {}

  @Json
  @ResponseSchema
  public record MessagePreview(
      @ApiDoc("The number of addresses that would get it now.") int recipients,
      @ApiDoc("The email's subject.") String subject,
      @ApiDoc("The email's text part.") String text,
      @ApiDoc("The email's HTML part, with its images as data URLs.") String html) {}

  /** Whether any of a message's emails is still waiting. */
  @ApiEnum
  public enum MessageState {
    SENDING,
    SENT
  }

  @Json
  @ResponseSchema
  public record SentMessage(
      @ApiDoc("Identifies the message.") String id,
      @ApiDoc("The email's subject.") String subject,
      @ApiDoc("The message's text.") String text,
      @ApiDoc(value = "When it was created.", format = "date-time") String createdAt,
      @ApiDoc("`sent` once no email is waiting.") MessageState state,
      @ApiDoc("The number of addresses that it goes to.") int recipients,
      @ApiDoc("The emails that the mail server has accepted.") int sent,
      @ApiDoc("The emails that were rejected or dropped. GET /v1/mails/failures lists them.")
          int failed) {}

  @Json
  @ResponseSchema
  public record SentMessages(@ApiDoc("The messages, newest first.") List<SentMessage> items) {}
}
