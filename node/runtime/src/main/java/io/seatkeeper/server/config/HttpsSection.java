package io.seatkeeper.server.config;

import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.text.UrlInput;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The setting {@code https} of a configuration file: a name, {@code off}, or a section. */
final class HttpsSection {
  private static final String KEY = "https";

  private HttpsSection() {}

  /**
   * Reads the ACME settings.
   *
   * @param possible false if the operator supplies a certificate, or there is no log to store one
   */
  static AcmeSettings read(YamlSection root, boolean possible) {
    if (root.isText(KEY) && List.of("off", "false").contains(root.text(KEY, ""))) {
      return AcmeSettings.OFF;
    }
    AcmeSettings defaults = AcmeSettings.DEFAULT;
    YamlSection https = root.isText(KEY) ? YamlSection.empty() : root.section(KEY);
    String input = root.isText(KEY) ? root.text(KEY, "") : https.text("name", "");
    String name = input.isEmpty() ? "" : AcmeSettings.parseHostName(input);
    if (name == null) {
      throw root.invalidSetting(
          KEY, "must be a plain host name, such as tickets.example.org, or off");
    }
    if (!possible && (https.isPresent() || !name.isEmpty())) {
      throw root.invalidSetting(
          KEY,
          "applies only to data nodes without 'http.tls': remove one of the conflicting settings");
    }
    String directory = https.text("directory", defaults.directory().toString());
    if (!UrlInput.isWebUrl(directory) || !directory.startsWith("https://")) {
      throw https.invalidSetting("directory", "must be the https:// URL of an ACME directory");
    }
    Path authorities = https.path("authorities", null);
    if (authorities != null && !Files.isReadable(authorities)) {
      throw https.invalidSetting("authorities", "names a file that cannot be read: " + authorities);
    }
    AcmeSettings settings =
        new AcmeSettings(
            possible,
            name,
            https.text("host", defaults.host()),
            https.number("port", defaults.port(), 1, 65_535),
            https.number("challenge-port", defaults.challengePort(), 1, 65_535),
            URI.create(directory),
            authorities);
    https.rejectUnknownKeys();
    return settings;
  }
}
