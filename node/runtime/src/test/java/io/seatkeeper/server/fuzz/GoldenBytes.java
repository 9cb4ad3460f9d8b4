package io.seatkeeper.server.fuzz;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** What earlier builds wrote, from core's golden files: the bytes that fuzzing begins with. */
public final class GoldenBytes {
  private static final Path FOLDER = Repository.path("engine/core/src/test/resources/golden");

  private GoldenBytes() {}

  /** One field of every line of a file, out of hexadecimal. */
  public static List<byte[]> field(String file, int field) {
    List<byte[]> bytes = new ArrayList<>();
    for (String line : lines(file)) {
      bytes.add(HexFormat.of().parseHex(line.split(" ", -1)[field]));
    }
    return bytes;
  }

  private static List<String> lines(String file) {
    try {
      return Files.readAllLines(FOLDER.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
