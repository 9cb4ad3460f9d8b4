package io.seatkeeper.server.mail.smtp;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Sends one email at once, without the outbox, for a caller who waits for the result. */
public final class DirectMail {
  /** Less than a browser waits for the response. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private DirectMail() {}

  public static SmtpClient.SendResult send(
      MailSettings settings, String to, String subject, EmailBody body, String language)
      throws InterruptedException {
    String id = UUID.randomUUID() + settings.from().substring(settings.from().lastIndexOf('@'));
    try (SmtpClient client = new SmtpClient(settings)) {
      return client.send(
          new EmailMessage(id, to, subject, body, language, null, "", null, List.of()), TIMEOUT);
    }
  }
}
