package io.seatkeeper.server.pages.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Serves the static files bundled with the program. The pages' own files have two paths: under
 * {@code /page/}, the same in every release, and in a folder named after the content of all of
 * them. Browsers cache that folder forever, and a page that loads from it never mixes two releases.
 *
 * @param folder the path of that folder, with a slash at its end
 * @param files by path
 */
public record StaticFiles(String folder, Map<String, PageFile> files) {
  public static final String PAGE = "/page/";

  /** Served beside the check-in page: only there can they control it, and start offline. */
  public static final List<String> CHECK_IN_WORKERS = List.of("/door-worker.js", "/door-reader.js");

  private static final int NAME_BYTES = 6;

  /** Read once, however many nodes a process has. */
  public static final StaticFiles BUILT_IN = read();

  private static StaticFiles read() {
    Map<String, PageFile> ownFiles = PageSourceFiles.readAll();
    return of(ownFiles, BundledFiles.of(ownFiles));
  }

  /** With these files of the pages, by their paths below {@code /page/}. */
  static StaticFiles of(Map<String, PageFile> ownFiles, BundledFiles bundledFiles) {
    Map<String, PageFile> files = new HashMap<>(ownFiles);
    files.putAll(bundledFiles.standalone());
    Map<String, PageFile> release = new TreeMap<>(files);
    release.putAll(bundledFiles.chunks());
    String folder = PAGE + contentHash(release) + "/";
    release.forEach(
        (path, file) -> files.put(folder + path.substring(PAGE.length()), file.asImmutable()));
    CHECK_IN_WORKERS.forEach(
        path -> files.put(path, Objects.requireNonNull(files.remove("/page" + path))));
    WebLibrary.ALL.forEach(library -> files.putAll(library.files()));
    return new StaticFiles(folder, Map.copyOf(files));
  }

  private static String contentHash(Map<String, PageFile> sortedFiles) {
    StringBuilder text = new StringBuilder();
    sortedFiles.forEach((path, file) -> text.append(path).append(file.etag()));
    return HexFormat.of()
        .formatHex(PageFile.sha256(text.toString().getBytes(UTF_8)), 0, NAME_BYTES);
  }
}
