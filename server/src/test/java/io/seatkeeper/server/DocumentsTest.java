package io.seatkeeper.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.ParameterException;

/** The manual leads where it says, and its commands are ones that the program takes. */
class DocumentsTest {
  private static final Path ROOT = Repository.root();
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```[^\\n]*\\n(.*?)^ *```");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} (.+)$");
  private static final Pattern NAMED_TESTS = Pattern.compile("(?:-Dtest=|\\./try )'?([\\w,]+)");
  private static final Set<String> PROGRAM =
      Set.of("./seatkeeper", "seatkeeper", "bin/seatkeeper", "/usr/bin/seatkeeper");

  static List<Path> documents() {
    try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
                  .map(ROOT::resolve),
              pages.filter(page -> page.toString().endsWith(".md")).sorted())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @MethodSource("documents")
  void shouldHaveNoBrokenLinks(Path document) throws IOException {
    String text = BLOCK.matcher(Files.readString(document, UTF_8)).replaceAll("");
    List<String> broken = new ArrayList<>();
    for (Matcher link = LINK.matcher(text); link.find(); ) {
      if (!link.group(1).contains("://") && !leadsSomewhere(document, link.group(1))) {
        broken.add(link.group(1));
      }
    }

    assertThat(broken).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("documents")
  void shouldNameOnlyExistingCommands(Path document) throws IOException {
    List<String> rejected = new ArrayList<>();
    for (String command : commands(document)) {
      List<String> words = words(command);
      if (PROGRAM.contains(words.getFirst()) && !command.contains("…")) {
        try {
          CommandLineFactory.seatkeeper().parseArgs(words.stream().skip(1).toArray(String[]::new));
        } catch (ParameterException e) {
          rejected.add(command + ": " + e.getMessage());
        }
      }
    }

    assertThat(rejected).isEmpty();
  }

  @Test
  void shouldNameOnlyExistingTests() throws IOException {
    Set<String> named = new TreeSet<>();
    for (Path document : documents()) {
      for (Matcher tests = NAMED_TESTS.matcher(Files.readString(document, UTF_8)); tests.find(); ) {
        named.addAll(List.of(tests.group(1).split(",")));
      }
    }

    assertThat(testClasses()).containsAll(named);
  }

  @Test
  void shouldLinkEveryPictureAndIndexEveryPage() throws IOException {
    Set<Path> linked = new TreeSet<>();
    for (Path document : documents()) {
      linked.addAll(targets(document));
    }
    Path index = ROOT.resolve("docs/README.md");

    try (Stream<Path> pictures = Files.list(ROOT.resolve("docs/images"))) {
      assertThat(pictures).isSubsetOf(linked);
    }
    assertThat(documents())
        .filteredOn(page -> page.startsWith(ROOT.resolve("docs")) && !page.equals(index))
        .filteredOn(page -> !page.startsWith(ROOT.resolve("docs/adr")))
        .isSubsetOf(targets(index));
  }

  @Test
  void shouldShowOrganisersNoHttpRequests() {
    assertThat(documents())
        .filteredOn(page -> page.startsWith(ROOT.resolve("docs/organisers")))
        .isNotEmpty()
        .allSatisfy(page ->
            assertThat(page)
                .content(UTF_8)
                .doesNotContainPattern("\\b(GET|POST|PUT|PATCH|DELETE) [/…]|\\bcurl |/v1/"));
  }

  private static List<Path> targets(Path document) throws IOException {
    return LINK.matcher(Files.readString(document, UTF_8))
        .results()
        .map(link -> document.resolveSibling(link.group(1).replaceFirst("#.*", "")).normalize())
        .toList();
  }

  private static boolean leadsSomewhere(Path document, String link) throws IOException {
    int hash = link.indexOf('#');
    String file = hash < 0 ? link : link.substring(0, hash);
    Path target = file.isEmpty() ? document : document.resolveSibling(file).normalize();
    return Files.exists(target)
        && (hash < 0 || anchors(Files.readString(target, UTF_8)).contains(link.substring(hash)));
  }

  /** The anchors of a page's headings, as forges make them. */
  private static Set<String> anchors(String page) {
    return HEADING
        .matcher(BLOCK.matcher(page).replaceAll(""))
        .results()
        .map(heading ->
            "#"
                + heading
                    .group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .strip()
                    .replace(' ', '-'))
        .collect(Collectors.toSet());
  }

  /** The lines that people type, each whole and without its remark. */
  private static List<String> commands(Path document) throws IOException {
    return BLOCK
        .matcher(Files.readString(document, UTF_8))
        .results()
        .flatMap(block -> block.group(1).replaceAll("\\\\\\n\\s*", " ").lines())
        .map(line -> line.strip().replaceFirst("^\\$ ", "").replaceFirst("\\s#\\s.*$", ""))
        .flatMap(line -> Stream.of(line.split(" (\\||&&|>|2>|&) ?")))
        .map(line -> line.strip().replaceFirst("^(sudo (-u \\w+ )?|\\w+=\\S+ )+", ""))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private static List<String> words(String command) {
    return Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)")
        .matcher(command)
        .results()
        .map(word -> word.group().replaceAll("^['\"]|['\"]$", ""))
        .toList();
  }

  private static Set<String> testClasses() throws IOException {
    return testFiles().stream()
        .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
        .collect(Collectors.toSet());
  }

  private static List<Path> testFiles() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT, 12)) {
      return files
          .filter(file -> file.toString().matches(".*/src/test/java/.*Test\\.java"))
          .toList();
    }
  }
}
