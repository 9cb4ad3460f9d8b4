package io.seatkeeper.server.ticketing.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.text.Languages;
import io.seatkeeper.server.ticketing.page.files.PageFile;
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

  private volatile Worded worded;
  private Function<String, NavigableMap<String, Map<String, String>>> source;
  private Map<String, Map<String, Map<String, String>>> own = Map.of();

  public PageTexts() {
    this.source = TranslationFiles::read;
    this.worded = Worded.OURS;
  }

  /**
   * Says what files say.
   *
   * @param source the texts of a language, by its name
   */
  PageTexts(Function<String, NavigableMap<String, Map<String, String>>> source) {
    this.source = source;
    this.worded = Worded.with(own, source);
  }

  /** All texts by language and name, and the files that browsers load, by path. */
  private record Worded(
      Map<String, NavigableMap<String, Map<String, String>>> texts, Map<String, PageFile> files) {
    private static final String FIRST = " ??= { parts: {} }";

    /** What comes with the program: read once, however many nodes a process has. */
    private static final Worded OURS = with(Map.of(), TranslationFiles::read);

    static Worded with(
        Map<String, Map<String, Map<String, String>>> own,
        Function<String, NavigableMap<String, Map<String, String>>> source) {
      Map<String, NavigableMap<String, Map<String, String>>> all = new HashMap<>();
      Map<String, PageFile> files = new HashMap<>();
      for (String language : Languages.SUPPORTED) {
        NavigableMap<String, Map<String, String>> texts = whole(source, language);
        own.getOrDefault(language, Map.of())
            .forEach((name, forms) -> texts.computeIfPresent(name, (_, ours) -> own(ours, forms)));
        all.put(language, texts);
        Map<String, String> parts = parts(texts);
        parts
            .keySet()
            .forEach(
                part -> files.put(path(language, part), file(language, parts, List.of(part), "")));
        for (PageTextBundles page : PageTextBundles.values()) {
          files.put(path(language, page.file()), file(language, parts, page.parts(), FIRST));
        }
      }
      return new Worded(all, files);
    }

    /** What was kept for an earlier release may have other plural forms: no page could say it. */
    private static Map<String, String> own(Map<String, String> ours, Map<String, String> kept) {
      return kept.keySet().equals(ours.keySet()) ? kept : ours;
    }

    /** What modules take of each part. */
    private static Map<String, String> parts(NavigableMap<String, Map<String, String>> texts) {
      Map<String, NavigableMap<String, Map<String, String>>> parts = new HashMap<>();
      texts.forEach(
          (name, forms) -> {
            int dot = name.indexOf('.');
            parts
                .computeIfAbsent(name.substring(0, dot), _ -> new TreeMap<>())
                .put(name.substring(dot + 1), forms);
          });
      return parts.entrySet().stream()
          .collect(
              Collectors.toMap(Map.Entry::getKey, part -> TranslationFiles.write(part.getValue())));
    }

    /**
     * A file that brings parts; text/language.js says where.
     *
     * @param first what makes that place, in a file that runs before the modules. Others fail
     *     without it: a page of an older release, which has none, then pauses before it asks again
     */
    private static PageFile file(
        String language, Map<String, String> texts, List<String> parts, String first) {
      String brought =
          parts.stream()
              .map(part -> "%s: %s".formatted(part, texts.get(part)))
              .collect(Collectors.joining(",\n"));
      String module =
          """
          const page = (globalThis[Symbol.for('seatkeeper.texts')]%s);
          page.language = '%s';
          Object.assign(page.parts, {
          %s });
          """
              .formatted(first, language, brought);
      return PageFile.of(PageFile.typeOf(".js"), module.getBytes(UTF_8), false);
    }
  }

  /** All that pages say in a language: in English what it does not have. */
  private static NavigableMap<String, Map<String, String>> whole(
      Function<String, NavigableMap<String, Map<String, String>>> files, String language) {
    NavigableMap<String, Map<String, String>> texts = files.apply(Languages.DEFAULT);
    texts.putAll(files.apply(language));
    return texts;
  }

  /** What buyers read in a language, by name, each text with its plural forms. */
  public static NavigableMap<String, Map<String, String>> forBuyers(String language) {
    NavigableMap<String, Map<String, String>> texts = whole(TranslationFiles::read, language);
    texts.keySet().removeIf(name -> !FOR_BUYERS.contains(name.substring(0, name.indexOf('.'))));
    return texts;
  }

  /** Where a browser finds a part in a language, or the parts that a page needs. */
  static String path(String language, String file) {
    return "/page/texts/" + language + "/" + file + ".js";
  }

  /**
   * Takes an organiser's own texts instead of those that it had: they win over ours.
   *
   * @param own by language and name, each with its plural forms as {@link TranslationFiles} has
   *     them; names that no page knows are left out
   */
  public synchronized void reword(Map<String, Map<String, Map<String, String>>> own) {
    this.own = own;
    worded = Worded.with(own, source);
  }

  /** Takes the texts that a developer edits. */
  synchronized void readFrom(LiveReloadFiles edited) {
    source =
        language -> {
          byte[] file = edited.read(TranslationFiles.of(language));
          return file == null
              ? TranslationFiles.read(language)
              : TranslationFiles.read(language, file);
        };
    worded = Worded.with(own, source);
  }

  /** The file at a path; null for none. */
  @Nullable PageFile file(String path) {
    return worded.files().get(path);
  }

  /** Names what is in a file of texts now; empty where there is no such file. */
  String version(String language, String file) {
    PageFile now = file(path(language, file));
    return now == null ? "" : now.version();
  }

  /** A text that has one form only. */
  String text(String language, String name) {
    Map<String, String> forms = worded.texts().getOrDefault(language, new TreeMap<>()).get(name);
    if (forms == null || !forms.containsKey(TranslationFiles.ONLY)) {
      throw new IllegalArgumentException("there is no plain text " + name + " in " + language);
    }
    return forms.get(TranslationFiles.ONLY);
  }
}
