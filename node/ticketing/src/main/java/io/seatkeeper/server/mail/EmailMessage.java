package io.seatkeeper.server.mail;

import io.seatkeeper.server.ticketing.personaldata.NotifiedState;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An email to one recipient.
 *
 * @param id its Message-ID without brackets: the same whenever it is sent again
 * @param language of its text, by two letters
 * @param paper a PDF that goes with it; null for none
 * @param paperName what its file is called
 * @param told what it says of the order; null for nothing new
 * @param counts what it counts for where only so many may go out in an hour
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
