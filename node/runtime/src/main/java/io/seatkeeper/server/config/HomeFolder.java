package io.seatkeeper.server.config;

import java.nio.file.Files;
import java.nio.file.Path;

/** Expands {@code ~} to the user's home folder in paths from files that no shell reads. */
public final class HomeFolder {
  private static final String HOME = "~";

  private HomeFolder() {}

  public static Path expand(String text) {
    String home = System.getenv("HOME");
    return expand(text, home == null || home.isEmpty() ? System.getProperty("user.home") : home);
  }

  public static Path expand(String text, String home) {
    Path path = Path.of(text);
    // Earlier builds made a folder of that name; what they keep in it is still theirs.
    if (!path.startsWith(HOME) || Files.exists(path)) {
      return path;
    }
    return Path.of(home).resolve(Path.of(HOME).relativize(path));
  }
}
