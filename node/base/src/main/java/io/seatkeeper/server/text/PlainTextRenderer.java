package io.seatkeeper.server.text;

import java.util.regex.Pattern;

/** Renders an event's description without markup, for calendars, feeds and shared links. */
public final class PlainTextRenderer {
  private static final Pattern LINK =
      Pattern.compile("\\[([^\\]\\n]+)]\\(((?:https?://|mailto:)[^\\s)]+)\\)");
  private static final Pattern EMPHASIS =
      Pattern.compile("(\\*\\*?)([^\\s*](?:[^*\\n]*[^\\s*])?)\\1");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,3} +");

  private PlainTextRenderer() {}

  /** Removes the markup that {@code marked-text.js} reads; a link's URL follows its text. */
  public static String render(String marked) {
    String linked = LINK.matcher(marked).replaceAll("$1 ($2)");
    return HEADING.matcher(EMPHASIS.matcher(linked).replaceAll("$2")).replaceAll("");
  }
}
