package io.seatkeeper.server.sheets.columns;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the query parameter {@code columns}: a column's meaning, and which of its values
 * mean yes or no, as in {@code status:active=yes|lapsed=no}.
 *
 * @param meaning empty for a column that is ignored
 * @param values by {@link #keyOf key}
 */
public record ColumnAnswer(String meaning, Map<String, Boolean> values) {
  public static final ColumnAnswer IGNORED = of("");

  /** As many as a file can have. */
  public static final int MAX_COLUMNS = 1_000;

  /** The key of all values that are neither empty, nor listed, nor known words. */
  static final String OTHERS = "*";

  /** The remembered form of {@link #OTHERS}. It covers dates and references, but no new words. */
  private static final String OTHERS_BUT_WORDS = "**";

  /** Values that take more room in a URL are hashed, so that an answer fits into one. */
  private static final int MAX_ENCODED_LENGTH = 24;

  private static final int MAX_REMEMBERED_VALUES = 60;
  private static final Pattern HASH = Pattern.compile("~[0-9a-f]{8}");
  private static final Pattern RESERVED = Pattern.compile("[,|=*~&#%+;\\p{Cc}]");

  public ColumnAnswer {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  public static ColumnAnswer of(String meaning) {
    return new ColumnAnswer(meaning, Map.of());
  }

  /**
   * Parses one entry.
   *
   * @throws IllegalArgumentException with a message for the caller, if a value has no yes or no
   */
  public static ColumnAnswer parse(String entry) {
    String[] parts = entry.toLowerCase(Locale.ROOT).split(":", 2);
    Map<String, Boolean> values = new LinkedHashMap<>();
    for (String rule : parts.length == 1 ? new String[0] : parts[1].split("\\|", -1)) {
      int at = rule.lastIndexOf('=');
      String answer = rule.substring(at + 1).strip();
      if (at < 0 || !List.of("yes", "no").contains(answer)) {
        throw new IllegalArgumentException(
            "Answer each value with yes or no, as in status:active=yes|lapsed=no.");
      }
      String value = rule.substring(0, at).strip();
      values.put(
          isSpecialKey(value) ? value : keyOf(CellWords.withoutPlaceholder(value)),
          answer.equals("yes"));
    }
    return new ColumnAnswer(parts[0].strip(), values);
  }

  /**
   * Parses the query parameter.
   *
   * @throws IllegalArgumentException with a message for the caller
   */
  public static List<ColumnAnswer> parseAll(
      String parameter, List<String> meanings, Predicate<String> canHaveYesOrNo) {
    List<ColumnAnswer> answers =
        Stream.of(parameter.split(",", MAX_COLUMNS)).map(ColumnAnswer::parse).toList();
    for (ColumnAnswer answer : answers) {
      if (!answer.meaning.isEmpty() && !meanings.contains(answer.meaning)) {
        throw new IllegalArgumentException(
            "List the columns from left to right, and leave unused ones empty. Valid names are "
                + String.join(", ", meanings)
                + ".");
      }
      if (!answer.values.isEmpty() && !canHaveYesOrNo.test(answer.meaning)) {
        throw new IllegalArgumentException(
            "Only these columns take yes or no for their values: "
                + meanings.stream().filter(canHaveYesOrNo).collect(Collectors.joining(", "))
                + ".");
      }
    }
    return answers;
  }

  /** The value of the query parameter. */
  public static String join(List<ColumnAnswer> answers) {
    return answers.stream().map(ColumnAnswer::format).collect(Collectors.joining(","));
  }

  public static List<String> meaningsOf(List<ColumnAnswer> answers) {
    return answers.stream().map(ColumnAnswer::meaning).toList();
  }

  public String format() {
    List<String> rules = new ArrayList<>();
    values.forEach((key, isYes) -> rules.add(key + (isYes ? "=yes" : "=no")));
    return rules.isEmpty() ? meaning : meaning + ":" + String.join("|", rules);
  }

  /** A value in lower case, or its hash if it is long or has a reserved character. */
  public static String keyOf(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    boolean isReadable =
        lowerCase.length() <= MAX_ENCODED_LENGTH
            && URLEncoder.encode(lowerCase, UTF_8).length() <= MAX_ENCODED_LENGTH
            && !RESERVED.matcher(lowerCase).find();
    return isReadable ? lowerCase : hashOf(lowerCase);
  }

  private static boolean isSpecialKey(String key) {
    return key.equals(OTHERS) || key.equals(OTHERS_BUT_WORDS) || HASH.matcher(key).matches();
  }

  private static String hashOf(String lowerCase) {
    CRC32C crc = new CRC32C();
    crc.update(lowerCase.getBytes(UTF_8));
    return "~" + HexFormat.of().toHexDigits((int) crc.getValue());
  }

  /**
   * Reads a cell as yes or no. An answer for its value comes first, then its keyword, and last the
   * answer for all other values.
   *
   * @param known what keywords make of the cell; null for nothing
   * @return null if that is open
   */
  public @Nullable Boolean read(String cell, @Nullable Boolean known) {
    if (values.isEmpty()) {
      return known;
    }
    String text = ColumnProfile.textOf(cell);
    Boolean answer = values.get(keyOf(text));
    if (answer == null) {
      answer = values.get(hashOf(text.toLowerCase(Locale.ROOT)));
    }
    if (answer == null) {
      answer = known;
    }
    if (answer != null || text.isEmpty()) {
      return answer;
    }
    Boolean earlier = values.get(OTHERS_BUT_WORDS);
    boolean isCovered = earlier != null && !ValueShape.of(text).isWords();
    return values.getOrDefault(OTHERS, isCovered ? earlier : null);
  }

  /** Gives the same answer for some values. */
  public static ColumnAnswer ofValues(String meaning, Collection<String> texts, boolean yes) {
    Map<String, Boolean> values = new LinkedHashMap<>();
    texts.forEach(text -> values.put(keyOf(text), yes));
    return new ColumnAnswer(meaning, values);
  }

  /** Removes the answers for some values, which are given by their keys. */
  public ColumnAnswer without(Collection<String> keys) {
    Map<String, Boolean> left = new LinkedHashMap<>(values);
    for (String key : keys) {
      left.remove(key);
      left.remove(hashOf(key));
    }
    return new ColumnAnswer(meaning, left);
  }

  /** Adds answers for values that have none yet. */
  public ColumnAnswer withDefaults(Map<String, Boolean> defaults) {
    Map<String, Boolean> result = new LinkedHashMap<>(values);
    defaults.forEach(result::putIfAbsent);
    return new ColumnAnswer(meaning, result);
  }

  /** The form that is remembered: a bounded number of answers, without the text of any value. */
  public String formatHashed() {
    Map<String, Boolean> result = new LinkedHashMap<>();
    values.forEach((key, isYes) -> {
      if (result.size() < MAX_REMEMBERED_VALUES) {
        result.putIfAbsent(
            key.equals(OTHERS) ? OTHERS_BUT_WORDS : isSpecialKey(key) ? key : hashOf(key), isYes);
      }
    });
    return new ColumnAnswer(meaning, result).format();
  }
}
