package io.seatkeeper.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.MailSettings.Security;
import io.seatkeeper.server.text.UrlInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The section {@code mail} of a configuration file: the delivery of emails to buyers. */
final class MailSection {
  private static final String PASSWORD = "password-file";
  private static final String TOKEN = "token-file";

  private MailSection() {}

  /**
   * Returns null if the section is absent.
   *
   * @param pages the default URL of the buyers' pages; may be empty
   */
  static @Nullable MailSettings read(YamlSection root, String pages) {
    YamlSection mail = root.section("mail");
    if (!mail.isPresent()) {
      return null;
    }
    String host = requireText(mail, "host", "specify the mail server, such as smtp.example.org");
    int port = mail.number("port", MailSettings.PORT, 1, 65_535);
    String security = mail.oneOf("security", "starttls", "starttls", "tls", "none");
    String user = mail.text("user", "");
    Path passwordFile = mail.path(PASSWORD, null);
    Path tokenFile = mail.path(TOKEN, null);
    if (passwordFile != null && tokenFile != null) {
      throw mail.invalidSetting(
          TOKEN, "and 'mail.password-file' are mutually exclusive: set only one");
    }
    if (user.isEmpty() != (passwordFile == null && tokenFile == null)) {
      throw mail.invalidSetting(PASSWORD, "and 'mail.user' go together: set both or neither");
    }
    String password =
        passwordFile == null ? "" : readSecret(mail, PASSWORD, "password", passwordFile);
    if (tokenFile != null) {
      var _ = readSecret(mail, TOKEN, "token", tokenFile);
    }
    String from = readAddress(mail, "from");
    if (from.isEmpty()) {
      throw mail.invalidSetting("from", "is missing: specify the sender's email address");
    }
    String name = mail.text("from-name", "");
    if (!name.matches(MailSettings.NAME)) {
      throw mail.invalidSetting(
          "from-name", "must be at most 100 characters on one line, without < > ( ) @ or quotes");
    }
    MailSettings settings =
        new MailSettings(
            host,
            port,
            Security.valueOf(security.toUpperCase(Locale.ROOT)),
            user,
            password,
            from,
            name,
            readAddress(mail, "reply-to"),
            readPagesUrl(mail, pages),
            tokenFile);
    mail.rejectUnknownKeys();
    return settings;
  }

  private static String requireText(YamlSection mail, String key, String advice) {
    String text = mail.text(key, "");
    if (text.isBlank()) {
      throw mail.invalidSetting(key, "is missing: " + advice);
    }
    return text;
  }

  private static String readAddress(YamlSection mail, String key) {
    String address = mail.text(key, "");
    if (!address.isEmpty() && !address.matches(MailSettings.ADDRESS)) {
      throw mail.invalidSetting(key, "must be a single email address, such as tickets@example.org");
    }
    return address;
  }

  private static String readSecret(YamlSection mail, String key, String subject, Path file) {
    try {
      String secret = Files.readString(file, UTF_8).strip();
      if (secret.isEmpty() || secret.lines().count() > 1) {
        throw mail.invalidSetting(
            key, "must name a file that contains only the " + subject + ", on one line");
      }
      return secret;
    } catch (IOException e) {
      throw mail.invalidSetting(key, "names a file that cannot be read: " + e);
    }
  }

  private static String readPagesUrl(YamlSection mail, String defaultUrl) {
    String advice =
        "specify the URL at which buyers open the pages, such as https://tickets.example";
    String text =
        defaultUrl.isEmpty() ? requireText(mail, "pages", advice) : mail.text("pages", defaultUrl);
    String origin = UrlInput.parseOrigin(text);
    if (origin == null) {
      throw mail.invalidSetting("pages", "is not a valid URL: " + advice);
    }
    return origin;
  }
}
