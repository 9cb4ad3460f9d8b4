package io.seatkeeper.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lets tests rewrite the checked-in files that they generate, when {@code SEATKEEPER_UPDATE=1}. */
public final class GeneratedFiles {

  /** The advice for a failure message. */
  public static final String HOW_TO_UPDATE = "run this test with SEATKEEPER_UPDATE=1";

  private GeneratedFiles() {}

  public static void updateIfRequested(Path file, String content) throws IOException {
    if ("1".equals(System.getenv("SEATKEEPER_UPDATE"))) {
      Files.writeString(file, content);
    }
  }
}
