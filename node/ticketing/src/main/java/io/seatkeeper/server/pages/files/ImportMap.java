package io.seatkeeper.server.pages.files;

import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;

/** The import map that tells browsers where to find libraries imported by name. */
public final class ImportMap {
  /**
   * The module imported as {@code lit}: it keeps texts updating after a browser translates them.
   */
  private static final String LASTING_LIT = "/page/lasting-lit.js";

  public static final String JSON = buildJson();

  private ImportMap() {}

  private static String buildJson() {
    Map<String, String> names = new LinkedHashMap<>();
    for (WebLibrary library : WebLibrary.ALL) {
      boolean lit = library.module().equals("lit");
      names.put(library.module(), lit ? LASTING_LIT : library.basePath() + library.entry());
      names.put(library.module() + "/", library.basePath());
    }
    return JsonObject.of("imports", names).encode();
  }
}
