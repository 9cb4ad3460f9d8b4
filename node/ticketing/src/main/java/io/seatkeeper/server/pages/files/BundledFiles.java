package io.seatkeeper.server.pages.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bundles that the build makes from the pages' modules, by path. Each is served in place of its
 * entry module.
 *
 * @param standalone files that import nothing
 * @param chunks files that import each other by names that the build has made up: they work only
 *     with those of the same release
 */
record BundledFiles(Map<String, PageFile> standalone, Map<String, PageFile> chunks) {
  private static final Logger LOG = LoggerFactory.getLogger(BundledFiles.class);
  private static final String FOLDER = "/page/bundled/";
  private static final String CONTENTS = "contents.txt";
  private static final String ALONE = "alone/";

  static BundledFiles of(Map<String, PageFile> ownFiles) {
    BundledFiles files = new BundledFiles(new HashMap<>(), new HashMap<>());
    if (BundledFiles.class.getResource(FOLDER + CONTENTS) == null) {
      return files;
    }
    for (String name :
        currentNames(new String(WebLibrary.read(FOLDER + CONTENTS), UTF_8), ownFiles)) {
      (name.startsWith(ALONE) ? files.standalone : files.chunks)
          .put(
              StaticFiles.PAGE + name.substring(name.indexOf('/') + 1),
              PageFile.of(PageFile.typeOf(name), WebLibrary.read(FOLDER + name), false));
    }
    return files;
  }

  /**
   * Returns the bundles' names; none if they were built from other versions of the modules, as
   * during development.
   *
   * @param contents a line for each bundle, then one for each module with its SHA-256
   */
  static List<String> currentNames(String contents, Map<String, PageFile> ownFiles) {
    List<String> names = new ArrayList<>();
    for (String line : contents.lines().toList()) {
      int end = line.indexOf(' ');
      if (end < 0) {
        names.add(line);
        continue;
      }
      PageFile module = ownFiles.get(StaticFiles.PAGE + line.substring(0, end));
      if (module == null || !module.hasDigest(line.substring(end + 1))) {
        LOG.info(
            "The bundles were built from a different version of {}; browsers will load the modules"
                + " one by one",
            line);
        return List.of();
      }
    }
    return names;
  }
}
