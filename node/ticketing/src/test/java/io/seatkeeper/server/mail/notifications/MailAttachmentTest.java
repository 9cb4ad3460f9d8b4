package io.seatkeeper.server.mail.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.vertx.core.buffer.Buffer;
import jakarta.mail.Multipart;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class MailAttachmentTest {
  /** A line holds 57 bytes, and the largest size exceeds the connection's write queue. */
  @ParameterizedTest
  @ValueSource(ints = {1, 57, 115, 2_000_000})
  void shouldDeliverAnAttachmentUnchanged(int size) throws Exception {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    EmailMessage email =
        new EmailMessage(
            "1@example.org",
            "ada@example.org",
            "Tickets",
            new EmailBody().paragraph("Hello"),
            "en",
            Buffer.buffer(content),
            "tickets.pdf",
            null,
            List.of());

    try (TestMailServer smtp = TestMailServer.open();
        SmtpClient client = new SmtpClient(smtp.settings("https://t.example"))) {
      assertThat(client.sendOn(0, email).delivery()).isEqualTo(SmtpClient.Delivery.SENT);

      Multipart parts = (Multipart) smtp.emails().getFirst().message().getContent();
      assertThat(parts.getBodyPart(parts.getCount() - 1).getInputStream())
          .hasBinaryContent(content);
    }
  }
}
