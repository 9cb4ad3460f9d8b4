package io.seatkeeper.server.text;

import java.util.List;

/** The languages of pages, emails and documents. */
public final class Languages {

  public static final String DEFAULT = "en";
  public static final List<String> SUPPORTED = List.of(DEFAULT, "de", "fr", "es", "it");

  private Languages() {}

  public static String orDefault(String language) {
    return SUPPORTED.contains(language) ? language : DEFAULT;
  }
}
