package io.seatkeeper.server.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeUtility;
import java.io.UnsupportedEncodingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Headers as a mail program reads them. */
class MailHeaderEncoderTest {
  private static final String ADDRESS = "tickets@example.org";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Example Theatre",
        "Opera, Ballet & Co.",
        "The \"Old\" House \\ Bar (Foyer)",
        "Bühne am Fluß, Kasse",
        "🎭 Théâtre de la Grande Place de l’Hôtel de Ville 🎟️🎟️🎟️🎟️🎟️🎟️🎟️",
        "=?UTF-8?Q?no?=",
      })
  void shouldEncodeExactlyOneSenderAndPreserveItsName(String name) throws AddressException {
    String header = MailHeaderEncoder.encodeSender(name, ADDRESS);

    InternetAddress[] senders = InternetAddress.parseHeader(header, true);

    assertThat(senders).hasSize(1);
    assertThat(senders[0].getAddress()).isEqualTo(ADDRESS);
    assertThat(senders[0].getPersonal()).isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Your tickets: Hamlet",
        "Your tickets: the long and merry evening of the united choirs of the whole town",
        "Ihre Karten: 👩‍👩‍👧‍👦 Familientag — Бал, 舞踏会, جشن می‌گیریم",
      })
  void shouldRoundTripASubjectInShortAsciiWords(String subject)
      throws UnsupportedEncodingException {
    String header = MailHeaderEncoder.encodeSubject(subject);

    assertThat(MimeUtility.decodeText(header)).isEqualTo(subject);
    assertThat(header).matches("[ -~]*");
    assertThat(header.split(" ")).allMatch(word -> word.length() <= 75);
  }

  @Test
  void shouldFitIntoALineThatServersTake() {
    assertThat(MailHeaderEncoder.encodeSubject("舞踏会🎭".repeat(200))).hasSizeLessThan(980);
  }

  @Test
  void shouldLetNobodyAddAHeader() {
    assertThat(MailHeaderEncoder.encodeSubject("Hello\r\nBcc: all@example.org"))
        .isEqualTo("Hello Bcc: all@example.org");
  }
}
