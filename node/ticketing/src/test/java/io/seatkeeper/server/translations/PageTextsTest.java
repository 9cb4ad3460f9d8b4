package io.seatkeeper.server.translations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.text.Languages;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds modules, documents and languages to the same texts. */
@Tag("integration")
class PageTextsTest {
  private static final Path PAGE = Repository.path("web/pages/src/main/resources/page");

  /** {@code const text = textsOf('map')}, or {@code await texts('map')}. */
  private static final Pattern PART =
      Pattern.compile("const (\\w+) = (?:await )?texts(?:Of)?\\('(\\w+)'\\)");

  private static final Pattern IMPORT =
      Pattern.compile("import \\{([^}]*)} from '\\./([\\w-]+\\.js)'");
  private static final Pattern NAME = Pattern.compile("'([\\w.-]+)'");

  /** {@code text(`fault.${code}`)}: one of several texts, whose names begin in the same way. */
  private static final Pattern FAMILY = Pattern.compile("^`([\\w.-]+)\\$\\{[\\w.]+}`");

  /** The texts of the pages that the node writes itself. */
  private static final Pattern IN_JAVA = Pattern.compile("text\\(\"(\\w+\\.\\w+)\"\\)");

  private static final Path TEMPLATES = Path.of("src/main/resources/templates");
  private static final Pattern IN_DOCUMENT = Pattern.compile("\\{\\{text\\.([\\w.]+)}}");
  private static final Pattern PLACE = Pattern.compile("\\{\\w+}");

  private static final Map<String, String> SOURCES = new HashMap<>();
  private static final Set<String> ASKED = new TreeSet<>();

  /** What the names begin with of which one is asked for. */
  private static final Set<String> FAMILIES = new TreeSet<>();

  /** Calls that do not say in full which text they want. */
  private static final List<String> UNCLEAR = new ArrayList<>();

  @BeforeAll
  static void readPages() throws IOException {
    for (Path folder : List.of(PAGE, TEMPLATES)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file :
            files.filter(path -> path.toString().matches(".*\\.(js|html|mustache)")).toList()) {
          SOURCES.put(String.valueOf(file.getFileName()), Files.readString(file, UTF_8));
        }
      }
    }
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        IN_JAVA
            .matcher(Files.readString(file, UTF_8))
            .results()
            .map(found -> found.group(1))
            .forEach(ASKED::add);
      }
    }
    SOURCES.forEach((module, source) -> {
      IN_DOCUMENT.matcher(source).results().map(found -> found.group(1)).forEach(ASKED::add);
      partsIn(module).forEach((variable, part) -> readCalls(module, source, variable, part));
    });
  }

  /** The parts whose texts a module has, its own or another's, by its names for them. */
  private static Map<String, String> partsIn(String module) {
    Map<String, String> parts = ownParts(module);
    Matcher imported = IMPORT.matcher(SOURCES.getOrDefault(module, ""));
    while (imported.find()) {
      Map<String, String> others = ownParts(imported.group(2));
      for (String name : imported.group(1).split(",", -1)) {
        String part = others.get(name.strip());
        if (part != null) {
          parts.put(name.strip(), part);
        }
      }
    }
    return parts;
  }

  private static Map<String, String> ownParts(String module) {
    return PART.matcher(SOURCES.getOrDefault(module, ""))
        .results()
        .collect(
            Collectors.toMap(
                found -> found.group(1), found -> found.group(2), (one, _) -> one, HashMap::new));
  }

  private static void readCalls(String module, String source, String variable, String part) {
    Matcher call =
        Pattern.compile("(?<!\\w)(?<!\\w\\.)" + variable + "\\(([^,()]*)").matcher(source);
    while (call.find()) {
      List<String> names =
          NAME.matcher(call.group(1)).results().map(name -> part + "." + name.group(1)).toList();
      ASKED.addAll(names);
      Matcher family = FAMILY.matcher(call.group(1));
      if (family.find()) {
        FAMILIES.add(part + "." + family.group(1));
      } else if (names.isEmpty()) {
        UNCLEAR.add(module + ": " + call.group());
      }
    }
  }

  private static Set<String> names(String language) {
    return TranslationFiles.read(language).keySet();
  }

  private static List<String> without(Set<String> names, Set<String> others) {
    return names.stream().filter(name -> !others.contains(name)).toList();
  }

  private static Set<String> places(Map<String, String> forms) {
    return PLACE
        .matcher(String.join(" ", forms.values()))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void shouldHaveEveryTextThatAPageUses() {
    assertThat(UNCLEAR).as("calls that do not name their text in quotation marks").isEmpty();
    assertThat(without(ASKED, names("en"))).as("asked for, and not in en.json").isEmpty();
    assertThat(FAMILIES)
        .allSatisfy(family ->
            assertThat(names("en")).anySatisfy(name -> assertThat(name).startsWith(family)));
  }

  @Test
  void shouldHaveTextsOnlyForExistingRejections() {
    Set<String> rejections = new TreeSet<>();
    Stream.of(Rejection.values()).forEach(rejection -> rejections.add("refused.why." + rejection));
    Stream.of(ProblemCode.values()).forEach(code -> rejections.add("refused.why." + code));

    assertThat(names("en"))
        .filteredOn(name -> name.startsWith("refused.why."))
        .isSubsetOf(rejections);
  }

  @Test
  void shouldHaveNoUnusedText() {
    assertThat(without(names("en"), ASKED))
        .as("in en.json, and nobody asks for it")
        .allMatch(name -> FAMILIES.stream().anyMatch(name::startsWith));
  }

  @ParameterizedTest
  @MethodSource("languages")
  void shouldHaveTheSameTextsInEveryLanguage(String language) throws IOException {
    Map<String, Map<String, String>> english = TranslationFiles.read("en");
    Map<String, Map<String, String>> texts = TranslationFiles.read(language);
    listMissing(language, english, texts);

    assertThat(without(texts.keySet(), english.keySet())).as("in no English text").isEmpty();
    texts.forEach((name, forms) -> {
      Map<String, String> wanted = english.getOrDefault(name, Map.of());
      assertThat(forms.keySet()).as(name).isEqualTo(wanted.keySet());
      assertThat(places(forms)).as(name).isEqualTo(places(wanted));
    });
  }

  /** Writes what a language lacks in English, for who translates it: pages do without. */
  private static void listMissing(
      String language,
      Map<String, Map<String, String>> english,
      Map<String, Map<String, String>> texts)
      throws IOException {
    String missing =
        without(english.keySet(), texts.keySet()).stream()
            .map(
                name -> TranslationFiles.toJson(Map.of(name, english.getOrDefault(name, Map.of()))))
            .map(text -> "  " + text.substring(1, text.length() - 1).replaceFirst(":", ": "))
            .collect(Collectors.joining(",\n", "{\n", "\n}\n"));
    Path folder = Files.createDirectories(Path.of("target", "missing-texts"));
    Files.writeString(folder.resolve(language + ".json"), missing);
  }

  private static List<String> languages() {
    return Languages.SUPPORTED;
  }

  @Test
  void shouldFallBackToEnglishForMissingTexts() {
    PageTexts texts =
        new PageTexts(language -> {
          NavigableMap<String, Map<String, String>> all = TranslationFiles.read(language);
          if (language.equals("de")) {
            all.remove("line.room");
          }
          return all;
        });

    assertThat(texts.text("de", "line.room")).isEqualTo("Waiting room");
    assertThat(texts.text("fr", "line.room")).isEqualTo("Salle d’attente");
    PageFile file = requireNonNull(texts.file("/page/texts/de/line.js"));
    assertThat(file.plain().toString()).contains("\"Waiting room\"");
  }

  @Test
  void shouldPreferAnOrganisersOwnText() {
    PageTexts texts = new PageTexts();
    assertThat(texts.text("de", "line.room")).isEqualTo("Warteraum");

    texts.setOverrides(
        Map.of("de", Map.of("line.room", Map.of("", "Foyer"), "line.none", Map.of("", "nichts"))));

    assertThat(texts.text("de", "line.room")).isEqualTo("Foyer");
    assertThat(texts.text("fr", "line.room")).isEqualTo("Salle d’attente");
    PageFile file = requireNonNull(texts.file("/page/texts/de/line.js"));
    assertThat(file.plain().toString()).contains("\"Foyer\"").doesNotContain("\"none\"");
  }

  @Test
  void shouldUseTheOriginalWhenACustomTextHasOtherForms() {
    PageTexts texts = new PageTexts();

    texts.setOverrides(
        Map.of("de", Map.of("line.room", Map.of("one", "Foyer", "other", "Foyers"))));

    assertThat(texts.text("de", "line.room")).isEqualTo("Warteraum");
  }

  @Test
  void shouldOfferExactlyTheSupportedLanguagesOnThePages() throws IOException {
    String script =
        Files.readString(Repository.path("web/pages/src/main/resources/page/text/language.js"));
    String list =
        script.lines().filter(line -> line.contains("const LANGUAGES")).findFirst().orElseThrow();

    assertThat(Pattern.compile("(\\w+): '").matcher(list).results().map(each -> each.group(1)))
        .containsExactlyElementsOf(Languages.SUPPORTED);
  }
}
