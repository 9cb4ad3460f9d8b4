package io.seatkeeper.server.mail;

import io.seatkeeper.server.ticketing.personaldata.NotifiedState;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An email to one recipient.
 *
 * @param id its Message-ID without brackets; the same on every retry
 * @param language a two-letter code
 * @param paper the attached PDF; null for none
 * @param told the order state that it reports; null if it reports nothing new
 * @param counts the hourly limits that it counts against
 */
public record EmailMessage(
    String id,
    String to,
    String subject,
    EmailBody text,
    String language,
    @Nullable Buffer paper,
    String paperName,
    @Nullable NotifiedState told,
    List<String> counts) {
  public EmailMessage {
    counts = List.copyOf(counts);
  }
}
