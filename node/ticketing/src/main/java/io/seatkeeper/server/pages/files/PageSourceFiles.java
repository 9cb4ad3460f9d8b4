package io.seatkeeper.server.pages.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The pages' own files: organised in folders by purpose, and all served under {@code /page}. */
public final class PageSourceFiles {
  public static final List<String> FOLDERS =
      List.of(
          "base",
          "text",
          "map",
          "purchase",
          "shop",
          "line",
          "office",
          "draw",
          "shows",
          "samples",
          "door");

  /** The modules that {@code web/ticket-reader} compiles from Java. */
  private static final List<String> COMPILED =
      List.of("picture-reader.js", "signature-verifier.js");

  /** Locates the pages' jar or folder on the class path. */
  private static final String ANCHOR = "page/text/languages/en.json";

  private PageSourceFiles() {}

  /** Reads all files except the HTML documents, by URL path. */
  public static Map<String, PageFile> readAll() {
    try {
      URL anchor =
          Objects.requireNonNull(
              PageSourceFiles.class.getResource("/" + ANCHOR),
              "the pages are not on the class path");
      if (anchor.openConnection() instanceof JarURLConnection inJar) {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(inJar.getJarFileURL().toURI()))) {
          return read(jar.getPath("/"));
        }
      }
      return read(Path.of(anchor.toURI().resolve("../../..")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException("invalid URL on the class path", e);
    }
  }

  private static Map<String, PageFile> read(Path classes) throws IOException {
    Map<String, PageFile> files = new HashMap<>();
    for (String name : COMPILED) {
      byte[] content = WebLibrary.read("/page/reader/" + name);
      files.put("/page/" + name, PageFile.of(PageFile.typeOf(name), content, false));
    }
    for (String folder : FOLDERS) {
      try (Stream<Path> paths = Files.list(classes.resolve("page").resolve(folder))) {
        for (Path file : paths.filter(PageSourceFiles::isServed).toList()) {
          String name = String.valueOf(file.getFileName());
          String path = "/page/" + name;
          if (files.put(path, PageFile.of(PageFile.typeOf(name), Files.readAllBytes(file), false))
              != null) {
            throw new IllegalStateException("two files would be served at " + path);
          }
        }
      }
    }
    return files;
  }

  /** Documents have paths of their own, and folders within are not for browsers. */
  public static boolean isServed(Path path) {
    return Files.isRegularFile(path) && !path.toString().endsWith(".html");
  }
}
