package io.seatkeeper.server.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Markdown of organisers' texts: headings, lists, bold, italics and links. Everything else
 * stays text. Pages have the same rules in {@code marked-text.js}, and both pass the test vectors
 * in {@code markdown.json}.
 */
public final class Markdown {
  /** JavaScript's {@code \s}, which includes the no-break and the ideographic space. */
  private static final String SPACE = "\\s\\p{Z}\\uFEFF";

  private static final Pattern MARK =
      Pattern.compile(
          ("\\[(?<name>[^\\]\\n]+)\\]\\((?<url>(?:https?://|mailto:)[^\\s)]+)\\)"
                  + "|(?<stars>\\*\\*?)(?<stressed>[^\\s*](?:[^*\\n]*[^\\s*])?)\\k<stars>"
                  + "|(?<!\\w)(?<bare>(?:https?://|www\\.)[^\\s<>]*[^\\s<>.,;:!?)\"'’”])"
                  // One asterisk inside a word is text, as in "Besucher*innen" or "2*3".
                  + "|[\\p{L}\\p{N}]\\*(?!\\*)")
              .replace("\\s", SPACE));
  private static final Pattern LINE_BREAK = Pattern.compile("\r?\n");
  private static final Pattern BLANK = Pattern.compile("[" + SPACE + "]*");
  private static final Pattern HEADING = Pattern.compile("(?md)^#{1,3} +");
  private static final Pattern ITEM = Pattern.compile("^[-*] +");

  private Markdown() {}

  public enum Kind {
    HEADING,
    LIST,
    PARAGRAPH
  }

  /** A heading has one line, and a list has one for each item. */
  public record Block(Kind kind, List<List<Phrase>> lines) {}

  /** A part of a line with one emphasis, or none. */
  public record Phrase(boolean bold, boolean italic, List<Span> spans) {}

  /**
   * A text or a link.
   *
   * @param url empty for a text
   */
  public record Span(String text, String url) {}

  public static List<Block> parse(String text) {
    List<Block> blocks = new ArrayList<>();
    boolean afterBlankLine = true;
    for (String line : LINE_BREAK.split(text, -1)) {
      if (BLANK.matcher(line).matches()) {
        afterBlankLine = true;
        continue;
      }
      Kind kind = kindOf(line);
      if (afterBlankLine || kind == Kind.HEADING || blocks.getLast().kind() != kind) {
        blocks.add(new Block(kind, new ArrayList<>()));
      }
      String content = (kind == Kind.HEADING ? HEADING : ITEM).matcher(line).replaceFirst("");
      blocks.getLast().lines().add(parseLine(content));
      afterBlankLine = false;
    }
    return blocks;
  }

  private static Kind kindOf(String line) {
    if (HEADING.matcher(line).lookingAt()) {
      return Kind.HEADING;
    }
    return ITEM.matcher(line).lookingAt() ? Kind.LIST : Kind.PARAGRAPH;
  }

  private static List<Phrase> parseLine(String line) {
    List<Phrase> phrases = new ArrayList<>();
    int end = 0;
    for (MatchResult mark : MARK.matcher(line).results().toList()) {
      phrases.add(plain(line.substring(end, mark.start()), ""));
      phrases.add(phraseOf(mark));
      end = mark.end();
    }
    phrases.add(plain(line.substring(end), ""));
    return phrases;
  }

  private static Phrase phraseOf(MatchResult mark) {
    if (mark.group("stars") != null) {
      // An emphasised text has no asterisks, so it can contain links but no further emphasis.
      List<Span> spans =
          parseLine(mark.group("stressed")).stream().flatMap(part -> part.spans.stream()).toList();
      boolean bold = mark.group("stars").equals("**");
      return new Phrase(bold, !bold, spans);
    }
    if (mark.group("url") != null) {
      return plain(mark.group("name"), mark.group("url"));
    }
    String text = mark.group();
    return mark.group("bare") == null
        ? plain(text, "")
        : plain(text, text.startsWith("www.") ? "https://" + text : text);
  }

  private static Phrase plain(String text, String url) {
    return new Phrase(false, false, List.of(new Span(text, url)));
  }

  /** Removes the marks, except those of list items. A link's URL follows its label. */
  public static String toPlainText(String text) {
    return removeInlineMarks(HEADING.matcher(text.replace("\r\n", "\n")).replaceAll(""));
  }

  private static String removeInlineMarks(String text) {
    return MARK.matcher(text).replaceAll(mark -> Matcher.quoteReplacement(textOf(mark)));
  }

  private static String textOf(MatchResult mark) {
    if (mark.group("stars") != null) {
      return removeInlineMarks(mark.group("stressed"));
    }
    return mark.group("url") == null
        ? mark.group()
        : mark.group("name") + " (" + mark.group("url") + ")";
  }
}
