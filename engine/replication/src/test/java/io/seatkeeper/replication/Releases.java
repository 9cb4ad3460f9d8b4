package io.seatkeeper.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * What earlier builds wrote, kept in {@code src/test/resources/releases}: a folder for each of
 * them, never edited, only added to.
 */
public final class Releases {
  private static final Path FOLDER = Path.of("src", "test", "resources", "releases");
  private static final String DATA = "data.zip";

  private Releases() {}

  /** The names of those whose data directory is kept. */
  static List<String> withData() throws IOException {
    try (Stream<Path> inside = Files.list(FOLDER)) {
      return inside
          .filter(release -> Files.exists(release.resolve(DATA)))
          .map(release -> String.valueOf(release.getFileName()))
          .sorted()
          .toList();
    }
  }

  /** The lines of a release's file. */
  public static List<String> lines(String release, String file) throws IOException {
    return Files.readAllLines(FOLDER.resolve(release).resolve(file), UTF_8);
  }

  /** Unpacks a release's data directory. */
  static Path unpack(String release, Path target) throws IOException {
    Files.createDirectories(target);
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(FOLDER.resolve(release).resolve(DATA)))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = target.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else {
          Files.copy(zip, file);
        }
      }
    }
    return target;
  }

  /** The checksums of all files of all releases, as {@code sha256sum} prints them, by name. */
  static List<String> checksums() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> inside = Files.walk(FOLDER)) {
      for (Path file :
          inside.filter(Files::isRegularFile).filter(Releases::isOfARelease).sorted().toList()) {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
        lines.add(
            HexFormat.of().formatHex(digest)
                + "  "
                + FOLDER.relativize(file).toString().replace('\\', '/'));
      }
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
    return lines;
  }

  private static boolean isOfARelease(Path file) {
    return FOLDER.relativize(file).getNameCount() > 1;
  }
}
