package io.seatkeeper.server.mail.smtp;

import io.seatkeeper.server.personaldata.store.NotifiedState;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An email to one recipient.
 *
 * @param id its Message-ID without brackets; the same on every retry
 * @param language a two-letter code
 * @param pdf the attached PDF; null for none
 * @param notifiedState the order state that it reports; null if it reports nothing new
 * @param limitKeys the hourly limits that it counts against
 */
public record EmailMessage(
    String id,
    String to,
    String subject,
    EmailBody body,
    String language,
    @Nullable Buffer pdf,
    String pdfName,
    @Nullable NotifiedState notifiedState,
    List<String> limitKeys) {
  public EmailMessage {
    limitKeys = List.copyOf(limitKeys);
  }
}
