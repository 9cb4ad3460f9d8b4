package io.seatkeeper.server.mail;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Markdown of event descriptions ({@code marked-text.js}), for emails. Everything else stays
 * text.
 */
final class EmailMarkdown {
  private static final Pattern MARK =
      Pattern.compile(
          "\\[(?<name>[^\\]\\n]+)\\]\\((?<url>(?:https?://|mailto:)[^\\s)]+)\\)"
              // One asterisk inside a word is text, as in "Besucher*innen" or "2*3".
              + "|(?<stars>\\*\\*|(?<![\\p{L}\\p{N}])\\*)"
              + "(?<stressed>[^\\s*](?:[^*\\n]*[^\\s*])?)\\k<stars>"
              + "|\\b(?:https?://|www\\.)[^\\s<>]*[^\\s<>.,;:!?)\"'’”]");
  private static final Pattern HEADING = Pattern.compile("^#{1,3} +", Pattern.MULTILINE);
  private static final Pattern ITEM = Pattern.compile("^[-*] +");

  private EmailMarkdown() {}

  private enum Block {
    GAP("", "", ""),
    TITLE("<h2 style=\"font-size:18px\">", "<br>\n", "</h2>\n"),
    LIST("<ul><li>", "</li>\n<li>", "</li></ul>\n"),
    TEXT("<p>", "<br>\n", "</p>\n");

    private final String start;
    private final String separator;
    private final String end;

    Block(String start, String separator, String end) {
      this.start = start;
      this.separator = separator;
      this.end = end;
    }

    static Block of(String line) {
      if (line.isBlank()) {
        return GAP;
      }
      return HEADING.matcher(line).lookingAt()
          ? TITLE
          : ITEM.matcher(line).lookingAt() ? LIST : TEXT;
    }
  }

  static String toHtml(String text, String linkStyle) {
    StringBuilder html = new StringBuilder();
    Block open = Block.GAP;
    for (String line : text.lines().toList()) {
      Block block = Block.of(line);
      String content = (block == Block.TITLE ? HEADING : ITEM).matcher(line).replaceFirst("");
      html.append(block == open ? block.separator : open.end + block.start)
          .append(inlineHtml(content, linkStyle));
      open = block;
    }
    return html.append(open.end).toString();
  }

  private static String inlineHtml(String text, String linkStyle) {
    StringBuilder html = new StringBuilder();
    int end = 0;
    for (MatchResult mark : MARK.matcher(text).results().toList()) {
      html.append(EmailBody.escapeHtml(text.substring(end, mark.start())));
      end = mark.end();
      if (mark.group("stars") != null) {
        String tag = mark.group("stars").length() == 2 ? "strong" : "em";
        html.append(
            "<%1$s>%2$s</%1$s>".formatted(tag, inlineHtml(mark.group("stressed"), linkStyle)));
      } else if (mark.group("url") != null) {
        html.append(EmailBody.anchor(mark.group("name"), mark.group("url"), linkStyle));
      } else {
        String url = (mark.group().startsWith("www.") ? "https://" : "") + mark.group();
        html.append(EmailBody.anchor(mark.group(), url, linkStyle));
      }
    }
    return html.append(EmailBody.escapeHtml(text.substring(end))).toString();
  }

  static String toPlainText(String text) {
    return inlineText(HEADING.matcher(text.replace("\r\n", "\n")).replaceAll(""));
  }

  private static String inlineText(String text) {
    return MARK.matcher(text).replaceAll(mark -> Matcher.quoteReplacement(textOf(mark)));
  }

  private static String textOf(MatchResult mark) {
    if (mark.group("stars") != null) {
      return inlineText(mark.group("stressed"));
    }
    return mark.group("url") == null
        ? mark.group()
        : mark.group("name") + " (" + mark.group("url") + ")";
  }
}
