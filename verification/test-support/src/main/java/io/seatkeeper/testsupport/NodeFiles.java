package io.seatkeeper.testsupport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches the files of a node, which may rename or delete some meanwhile. */
public final class NodeFiles {
  private NodeFiles() {}

  /** The files under a directory whose names match a regular expression, in order. */
  public static List<Path> named(Path directory, String name) {
    List<Path> matches = new ArrayList<>();
    SimpleFileVisitor<Path> visitor =
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (String.valueOf(file.getFileName()).matches(name)) {
              matches.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException && !file.equals(directory)) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        };
    try {
      Files.walkFileTree(directory, visitor);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return matches.stream().sorted().toList();
  }

  /** The files under a directory that have the bytes of a text. */
  public static List<Path> containing(Path directory, String text) {
    // The search is for bytes, so each byte is read as one character.
    String wanted = new String(text.getBytes(UTF_8), ISO_8859_1);
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.sorted().filter(path -> !Files.isDirectory(path) && has(path, wanted)).toList();
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof NoSuchFileException) {
        // The file may only have been renamed.
        return containing(directory, text);
      }
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean has(Path file, String text) {
    try {
      return Files.readString(file, ISO_8859_1).contains(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
