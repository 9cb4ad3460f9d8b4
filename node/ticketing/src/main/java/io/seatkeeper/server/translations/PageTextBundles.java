package io.seatkeeper.server.translations;

import java.util.List;
import java.util.Locale;

/** The texts that a document's modules need up front, by part, bundled in one file. */
public enum PageTextBundles {
  SEATS("common map order shop"),
  LINE("common line"),
  ORDER("common map order shop ticket"),
  TICKET("common ticket"),
  WAITING("common waiting"),
  RECEIPT("common order receipt"),
  DOOR("common door"),
  OFFICE(
      "common map about draw plan start words office orders refused sell lists money books setup"
          + " cluster staff audience resale");

  private final String parts;

  PageTextBundles(String parts) {
    this.parts = parts;
  }

  List<String> parts() {
    return List.of(parts.split(" "));
  }

  public String fileName() {
    return "page-" + name().toLowerCase(Locale.ROOT);
  }
}
