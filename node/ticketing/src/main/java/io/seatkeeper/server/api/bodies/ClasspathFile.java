package io.seatkeeper.server.api.bodies;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** A resource file of the API. */
public final class ClasspathFile {
  private static final String FOLDER = "/io/seatkeeper/server/api/";

  private ClasspathFile() {}

  public static byte[] read(String name) {
    try (InputStream file = ClasspathFile.class.getResourceAsStream(FOLDER + name)) {
      if (file == null) {
        throw new IllegalStateException("classpath resource " + name + " is missing");
      }
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
