package io.seatkeeper.server.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.mail.smtp.SmtpClient.Delivery;
import io.vertx.ext.mail.SMTPException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SmtpRejectionTest {
  private static Delivery atRecipient(String reply) {
    return SmtpRejection.classify(
        new SMTPException(
            "recipient address not accepted",
            Integer.parseInt(reply.substring(0, 3)),
            List.of(reply),
            true));
  }

  @ParameterizedTest
  @CsvSource({
    "454 Throttling failure: Daily message quota exceeded, true",
    "454 Throttling failure: Maximum sending rate exceeded, true",
    "550 5.4.5 Daily user sending limit exceeded, true",
    "554 5.2.0 SubmissionQuotaExceededException, true",
    "421 4.7.0 Try again later, true",
    "550 Too many messages, true",
    "450 4.7.1 Too many messages for this recipient, false",
    "451 Hourly sending limit exceeded for this domain, true",
    "452 4.2.2 The recipient is over quota, false",
    "450 4.2.1 This mailbox has reached its hourly limit, false",
    "550 5.1.1 <throttle@example.org> is unknown, false"
  })
  void shouldDistinguishSenderLimitsFromRecipientLimits(String reply, boolean ofSender) {
    assertThat(SmtpRejection.isSendingLimit(reply)).isEqualTo(ofSender);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "550 5.1.0 <tickets@example.org>: Sender address rejected: User unknown",
        "550 5.1.1 Sender unknown",
        "550 5.1.8 <tickets@example.org>: Domain not found",
        "550 Sender verify failed",
        "504 5.5.2 <node1>: Helo command rejected: need fully-qualified hostname",
        "554 Client host rejected: cannot find your reverse hostname",
        "550 5.1.90 You have reached your daily number of recipients",
        "550 Hourly limit exceeded",
        "554 Your IP is on a block list"
      })
  void shouldRetryWhenTheRecipientIsNotAtFault(String reply) {
    assertThat(atRecipient(reply)).isEqualTo(Delivery.LATER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "550 5.1.1 <sender@example.org>: Recipient address rejected: User unknown",
        "550 5.1.0 Address rejected",
        "550 5.1.10 Recipient address has null MX",
        "550 No such user"
      })
  void shouldNotRetryAnUnknownRecipient(String reply) {
    assertThat(atRecipient(reply)).isEqualTo(Delivery.REFUSED);
  }
}
