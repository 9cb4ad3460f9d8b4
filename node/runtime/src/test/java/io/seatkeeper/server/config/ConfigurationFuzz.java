package io.seatkeeper.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Configuration files: settings, or one line that says what is wrong. */
public final class ConfigurationFuzz {
  private static final Path DOCUMENT = Repository.path("docs/operators/configuration.md");
  private static final Path FILE = temporary();

  private ConfigurationFuzz() {}

  public static void fuzzerTestOneInput(byte[] yaml) throws IOException {
    Files.write(FILE, yaml);
    try {
      Configuration.read(FILE);
    } catch (CommandException expected) {
      String words = String.valueOf(expected.getMessage());
      if (words.isBlank() || words.lines().count() != 1) {
        throw new AssertionError("not one line: " + words);
      }
    }
  }

  /** The documented file, as it is and with its commented settings. */
  public static List<byte[]> seeds() {
    try {
      String document = Files.readString(DOCUMENT);
      int start = document.indexOf("```yaml") + "```yaml".length();
      String example = document.substring(start, document.indexOf("```", start));
      return List.of(
          example.getBytes(UTF_8),
          example.replaceAll("(?m)^ *#.*\n", "").getBytes(UTF_8),
          "node: {name: n1}\ncluster:\n  seeds: [\"a:1\"]\n  plain-text: true\n".getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path temporary() {
    try {
      Path file = Files.createTempFile("seatkeeper", ".yaml");
      file.toFile().deleteOnExit();
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
