package io.seatkeeper.server.mail.outbox;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.personaldata.store.NotifiedState;
import org.jspecify.annotations.Nullable;

/**
 * The result of handing a queued email to the mail server.
 *
 * @param reason the server's reply; empty if it accepted the email
 * @param told the state of the order that the email reports; null for nothing new
 */
@Json
public record MailAttempt(
    String to, SmtpClient.Delivery delivery, String reason, @Nullable NotifiedState told) {
  public static MailAttempt of(EmailMessage email, SmtpClient.SendResult result) {
    return new MailAttempt(email.to(), result.delivery(), result.reason(), email.notifiedState());
  }

  public boolean isThrottled() {
    return new SmtpClient.SendResult(delivery, reason).isThrottled();
  }
}
