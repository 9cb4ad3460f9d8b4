package io.seatkeeper.server.pages.documents;

import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.pages.files.PageSourceFiles;
import io.seatkeeper.server.text.Languages;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.TranslationFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the pages' files from a developer's folder, reread for each request so that a reload shows
 * changes. Generated files come from the build. Serves nothing until a folder is set.
 */
public final class LiveReloadFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LiveReloadFiles.class);
  private static final String PATH = "/page/";

  private volatile @Nullable Path folder;
  private String textsRead = "";

  public void serveFrom(Path sources) {
    LOG.warn(
        "Serving pages from {}, reread for each request; this is slow and for development only",
        sources.toAbsolutePath());
    folder = sources;
  }

  boolean isEnabled() {
    return folder != null;
  }

  /** A file by its path below the folder; null when there is none. */
  byte @Nullable [] read(String file) {
    Path sources = folder;
    return sources == null ? null : read(sources.resolve(file));
  }

  private static byte @Nullable [] read(Path file) {
    try {
      return Files.isRegularFile(file) ? Files.readAllBytes(file) : null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The file served at a URL path; null if the folder does not have it. */
  public @Nullable PageFile file(String path) {
    Path sources = folder;
    if (sources == null || !path.startsWith(PATH) || path.indexOf('/', PATH.length()) >= 0) {
      return null;
    }
    String name = path.substring(PATH.length());
    for (String purpose : PageSourceFiles.FOLDERS) {
      Path file = sources.resolve(purpose).resolve(name);
      byte[] content = PageSourceFiles.isServed(file) ? read(file) : null;
      if (content != null) {
        return PageFile.of(PageFile.typeOf(name), content, false);
      }
    }
    return null;
  }

  /** Has the texts read again when one of their files has changed. */
  public void refreshTexts(PageTexts texts) {
    // Each request asks: without a folder none is to wait for another.
    if (isEnabled()) {
      reloadChangedTexts(texts);
    }
  }

  private synchronized void reloadChangedTexts(PageTexts texts) {
    String now =
        Languages.SUPPORTED.stream().map(this::lastModified).collect(Collectors.joining(" "));
    if (!now.equals(textsRead)) {
      textsRead = now;
      try {
        texts.readFrom(this::read);
      } catch (IllegalStateException e) {
        LOG.warn(
            "Could not reload the page texts; keeping the previous ones: {}", e.getMessage(), e);
      }
    }
  }

  private String lastModified(String language) {
    Path sources = folder;
    try {
      return sources == null
          ? ""
          : Files.getLastModifiedTime(sources.resolve(TranslationFiles.pathOf(language)))
              .toString();
    } catch (IOException _) {
      return "gone";
    }
  }
}
