package io.seatkeeper.bundles;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Minifies Lit's {@code css} templates, which the JavaScript compiler takes for strings. */
final class CssTemplates {
  /** Templates with expressions or escapes stay as they are. */
  private static final Pattern TEMPLATE = Pattern.compile("(?<=\\bcss`)[^`$\\\\]*(?=`)");

  private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/");

  /** A string, or else white space that a separator makes redundant, or else other white space. */
  private static final Pattern SPACE =
      Pattern.compile("('[^']*'|\"[^\"]*\")|(;?\\s*(?=[{}])|(?<=[{};:,])\\s+)|\\s+");

  private CssTemplates() {}

  static String minify(String module) {
    return TEMPLATE
        .matcher(module)
        .replaceAll(css -> Matcher.quoteReplacement(minifyRules(css.group())));
  }

  private static String minifyRules(String css) {
    return SPACE
        .matcher(COMMENT.matcher(css).replaceAll(""))
        .replaceAll(match -> match.group(1) != null ? "$1" : match.group(2) != null ? "" : " ")
        .strip();
  }
}
