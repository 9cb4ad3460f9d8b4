package io.seatkeeper.server.appearance.theme;

import io.seatkeeper.server.pages.files.PageFile;
import java.util.List;
import java.util.Map;

/**
 * The venue's appearance on buyers' pages. Missing texts are empty.
 *
 * @param logo its URL
 * @param headerImage its URL
 * @param banner the URL of a small copy of the header image
 * @param files the thumbnails by path, so that a crowd loads them from memory
 * @param embedSites the websites that may embed the shop
 */
public record PageTheme(
    String venue,
    String color,
    String logo,
    String headerImage,
    String banner,
    Map<String, PageFile> files,
    List<Website> embedSites) {
  public static final PageTheme NONE = new PageTheme("", "", "", "", "", Map.of(), List.of());

  /** Overrides the variables of {@code page.css}, with the same selectors. */
  public String css() {
    if (color.isEmpty()) {
      return "";
    }
    Palette palette = Palette.of(color);
    return """
    :root { %1$s }
    @media (prefers-color-scheme: light) { :root:not([data-theme='dark']) { %2$s } }
    :root[data-theme='light'] { %2$s }
    """
        .formatted(variables(palette.dark()), variables(palette.light()));
  }

  private static String variables(Palette.Accent accent) {
    return "--accent: " + accent.color() + "; --accent-text: " + accent.text() + ";";
  }
}
