package io.seatkeeper.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.MailSettings.Security;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a configuration file says that buyers get mail. */
class MailSectionTest {
  private static final Path DOCUMENT = Repository.path("docs/operators/configuration.md");

  @TempDir private Path folder;

  private MailSettings read(String section) throws IOException {
    Path file = Files.writeString(folder.resolve("n1.yaml"), section);
    return Objects.requireNonNull(Configuration.read(file).mail());
  }

  @Test
  void shouldAcceptTheDocumentedSection() throws IOException {
    Path password = Files.writeString(folder.resolve("mail.password"), "s3cret word\n");
    String section =
        Files.readString(DOCUMENT)
            .lines()
            .dropWhile(line -> !line.equals("# mail:"))
            .takeWhile(line -> line.startsWith("#"))
            .map(line -> line.substring(2))
            .collect(Collectors.joining("\n"))
            .replace("/etc/seatkeeper/mail.password", password.toString());

    MailSettings settings = read(section);

    assertThat(settings)
        .isEqualTo(
            new MailSettings(
                "smtp.example.org",
                587,
                Security.STARTTLS,
                "tickets@example.org",
                "s3cret word",
                "tickets@example.org",
                "Example Theatre",
                "office@example.org",
                "https://tickets.example",
                null));
    assertThat(settings.toString()).doesNotContain("s3cret");
  }

  @Test
  void shouldNameTheFileOfATokenInPlaceOfAPassword() throws IOException {
    Path token = Files.writeString(folder.resolve("mail.token"), "eyJ0\n");

    MailSettings settings =
        read(
            "mail: {host: m, user: a, token-file: '%s', from: a@example.org, pages: 'https://t.example'}"
                .formatted(token));

    assertThat(settings.tokenFile()).isEqualTo(token);
    assertThat(settings.password()).isEmpty();
  }

  @Test
  void shouldSendNothingWithoutTheSection() {
    assertThat(Configuration.read(null).mail()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "from: a@example.org, pages: 'https://t.example' | 'mail.host' is missing",
        "host: m, pages: 'https://t.example' | 'mail.from' is missing",
        "host: m, from: a@example.org | 'mail.pages' is missing",
        "host: m, from: a, pages: 'https://t.example' | 'mail.from' must be a single email"
            + " address",
        "host: m, from: a@example.org, pages: t.example | 'mail.pages' is not a valid URL",
        "host: m, from: a@example.org, pages: 'https://t.example/x?y' | is not a valid URL",
        "host: m, from: a@example.org, user: a, pages: 'https://t.example' | set both or neither",
        "host: m, from: a@example.org, from-name: 'A <b@c>', pages: 'https://t.example' | one line",
        "host: m, from: a@example.org, user: a, password-file: /none/there, pages:"
            + " 'https://t.example' | cannot be read",
        "host: m, from: a@example.org, user: a, password-file: /a, token-file: /b, pages:"
            + " 'https://t.example' | set only one",
      })
  void shouldReportInvalidSettings(String settings, String words) throws IOException {
    Path file = Files.writeString(folder.resolve("n1.yaml"), "mail: {" + settings + "}\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining(words);
  }
}
