package io.seatkeeper.server.translations;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.text.Languages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pages' texts in each language. A browser loads only the parts that its page needs; a text's
 * part is the prefix before the dot in its name. Missing translations fall back to English.
 *
 * <p>Safe for concurrent use.
 */
public final class PageTexts {

  /** The parts that buyers read. */
  static final Set<String> FOR_BUYERS =
      Set.of("common", "line", "mail", "map", "order", "receipt", "shop", "shows", "ticket");

  private volatile Translations translations;
  private Function<String, NavigableMap<String, Map<String, String>>> source;
  private Map<String, Map<String, Map<String, String>>> overrides = Map.of();

  public PageTexts() {
    this.source = TranslationFiles::read;
    this.translations = Translations.BUILT_IN;
  }

  PageTexts(Function<String, NavigableMap<String, Map<String, String>>> source) {
    this.source = source;
    this.translations = Translations.build(overrides, source);
  }

  /** All texts by language and name, and the files that browsers load, by path. */
  private record Translations(
      Map<String, NavigableMap<String, Map<String, String>>> texts, Map<String, PageFile> files) {
    /** The built-in texts, read once per process. */
    private static final Translations BUILT_IN = build(Map.of(), TranslationFiles::read);

    static Translations build(
        Map<String, Map<String, Map<String, String>>> overrides,
        Function<String, NavigableMap<String, Map<String, String>>> source) {
      Map<String, NavigableMap<String, Map<String, String>>> byLanguage = new HashMap<>();
      Map<String, PageFile> files = new HashMap<>();
      for (String language : Languages.SUPPORTED) {
        NavigableMap<String, Map<String, String>> texts = readWithFallback(source, language);
        overrides
            .getOrDefault(language, Map.of())
            .forEach((name, forms) ->
                texts.computeIfPresent(name, (_, base) -> overrideIfCompatible(base, forms)));
        byLanguage.put(language, texts);
        Map<String, String> parts = jsonByPart(texts);
        parts
            .keySet()
            .forEach(part ->
                files.put(path(language, part), buildModule(language, parts, List.of(part))));
        for (PageTextBundles page : PageTextBundles.values()) {
          files.put(path(language, page.fileName()), buildModule(language, parts, page.parts()));
        }
      }
      return new Translations(byLanguage, files);
    }

    /** Ignores an override from an earlier release whose plural forms no longer match. */
    private static Map<String, String> overrideIfCompatible(
        Map<String, String> defaults, Map<String, String> overrides) {
      return overrides.keySet().equals(defaults.keySet()) ? overrides : defaults;
    }

    /** The JSON of each part, by part name. */
    private static Map<String, String> jsonByPart(NavigableMap<String, Map<String, String>> texts) {
      Map<String, NavigableMap<String, Map<String, String>>> parts = new HashMap<>();
      texts.forEach((name, forms) -> {
        int dot = name.indexOf('.');
        parts
            .computeIfAbsent(name.substring(0, dot), _ -> new TreeMap<>())
            .put(name.substring(dot + 1), forms);
      });
      return parts.entrySet().stream()
          .collect(
              Collectors.toMap(
                  Map.Entry::getKey, part -> TranslationFiles.toJson(part.getValue())));
    }

    /**
     * Builds a module that adds parts to the global that text/language.js reads. Whichever of the
     * two runs first creates the global.
     */
    private static PageFile buildModule(
        String language, Map<String, String> texts, List<String> parts) {
      String entries =
          parts.stream()
              .map(part -> "%s: %s".formatted(part, texts.get(part)))
              .collect(Collectors.joining(",\n"));
      String module =
          """
          const page = (globalThis[Symbol.for('seatkeeper.texts')] ??= { parts: {} });
          page.language = '%s';
          Object.assign(page.parts, {
          %s });
          """
              .formatted(language, entries);
      return PageFile.of(PageFile.typeOf(".js"), module.getBytes(UTF_8), false);
    }
  }

  /** All texts of a language, with English for the missing ones. */
  private static NavigableMap<String, Map<String, String>> readWithFallback(
      Function<String, NavigableMap<String, Map<String, String>>> files, String language) {
    NavigableMap<String, Map<String, String>> texts = files.apply(Languages.DEFAULT);
    texts.putAll(files.apply(language));
    return texts;
  }

  /** The buyer-facing texts of a language, by name, each with its plural forms. */
  public static NavigableMap<String, Map<String, String>> forBuyers(String language) {
    NavigableMap<String, Map<String, String>> texts =
        readWithFallback(TranslationFiles::read, language);
    texts.keySet().removeIf(name -> !FOR_BUYERS.contains(name.substring(0, name.indexOf('.'))));
    return texts;
  }

  /** The URL path of a part or bundle in a language. */
  public static String path(String language, String file) {
    return "/page/texts/" + language + "/" + file + ".js";
  }

  /**
   * Replaces the organiser's custom texts, which override the built-in ones.
   *
   * @param overrides by language and name, each with its plural forms as in {@link
   *     TranslationFiles}; unknown names are ignored
   */
  public synchronized void setOverrides(Map<String, Map<String, Map<String, String>>> overrides) {
    this.overrides = overrides;
    translations = Translations.build(overrides, source);
  }

  public synchronized void readFrom(Function<String, byte @Nullable []> edited) {
    source =
        language -> {
          byte[] file = edited.apply(TranslationFiles.pathOf(language));
          return file == null
              ? TranslationFiles.read(language)
              : TranslationFiles.read(language, file);
        };
    translations = Translations.build(overrides, source);
  }

  /** The file at a path; null for none. */
  public @Nullable PageFile file(String path) {
    return translations.files().get(path);
  }

  /** The current content hash of a text file; empty if there is no such file. */
  public String version(String language, String file) {
    PageFile now = file(path(language, file));
    return now == null ? "" : now.version();
  }

  /** A text that has one form only. */
  public String text(String language, String name) {
    Map<String, String> forms =
        translations.texts().getOrDefault(language, new TreeMap<>()).get(name);
    if (forms == null || !forms.containsKey(TranslationFiles.ONLY)) {
      throw new IllegalArgumentException("there is no plain text " + name + " in " + language);
    }
    return forms.get(TranslationFiles.ONLY);
  }
}
