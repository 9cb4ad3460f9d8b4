package io.seatkeeper.server.translations.custom;

import static java.util.stream.Collectors.toCollection;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.translations.TranslationFiles;
import io.seatkeeper.server.translations.custom.TextRequests.Wording;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks that a custom text can replace the built-in one wherever that is used. */
final class CustomTextCheck {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\w+}");
  private static final String ONE = "one";
  private static final String OTHER = "other";

  private CustomTextCheck() {}

  /** A wording by its plural forms. */
  static Map<String, String> pluralForms(Wording wording) {
    Map<String, String> forms = new LinkedHashMap<>();
    putIfNotNull(forms, TranslationFiles.ONLY, wording.text());
    putIfNotNull(forms, ONE, wording.one());
    putIfNotNull(forms, OTHER, wording.other());
    return forms;
  }

  private static void putIfNotNull(Map<String, String> forms, String form, @Nullable String text) {
    if (text != null) {
      forms.put(form, text);
    }
  }

  static Wording toWording(Map<String, String> forms) {
    return new Wording(forms.get(TranslationFiles.ONLY), forms.get(ONE), forms.get(OTHER));
  }

  /** Rejects a text with other plural forms than the original, or unknown placeholders. */
  static void check(Wording customText, Map<String, String> original) {
    Map<String, String> forms = pluralForms(customText);
    if (!forms.keySet().equals(original.keySet())) {
      throw invalidText(
          original.containsKey(TranslationFiles.ONLY)
              ? "This text has no plural forms. Send it as \"text\", without \"one\" and \"other\"."
              : "This text has singular and plural forms. Send \"one\" and \"other\", without"
                  + " \"text\".");
    }
    if (forms.values().stream().anyMatch(String::isBlank)) {
      throw invalidText(
          "The text must not be blank. To restore the original, delete your custom text.");
    }
    Set<String> knownPlaceholders = placeholders(original);
    for (String place : placeholders(forms)) {
      if (!knownPlaceholders.contains(place)) {
        throw invalidText(
            "Unknown placeholder "
                + place
                + ". "
                + (knownPlaceholders.isEmpty()
                    ? "Write this text without braces."
                    : "This text supports " + String.join(", ", knownPlaceholders) + "."));
      }
    }
  }

  private static Set<String> placeholders(Map<String, String> forms) {
    return PLACEHOLDER
        .matcher(String.join("\n", forms.values()))
        .results()
        .map(MatchResult::group)
        .collect(toCollection(TreeSet::new));
  }

  private static RuntimeException invalidText(String detail) {
    return Problem.of(ProblemCode.VALUE_INVALID, detail).toException();
  }
}
