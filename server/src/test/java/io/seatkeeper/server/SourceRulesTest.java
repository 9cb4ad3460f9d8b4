package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds every module's sources to the rules that no compiler checks. */
class SourceRulesTest {
  private static final List<String> MODULES = Repository.modules();
  private static final Set<String> MEANINGLESS_PACKAGES =
      Set.of("util", "utils", "common", "impl", "manager", "helper", "helpers", "misc");
  private static final int MAX_LINES = 500;
  private static final int MAX_FILES = 25;

  /** Packages that have more files, with their number, which only falls. */
  private static final Map<String, Integer> LARGE_PACKAGES =
      Map.ofEntries(
          Map.entry("core.codec", 38),
          Map.entry("core.engine", 56),
          Map.entry("core.state", 84),
          Map.entry("replication", 29),
          Map.entry("replication.cluster", 39),
          Map.entry("server.cli", 31),
          Map.entry("simulation.model", 32),
          Map.entry("testbed.load", 52));

  private static final Pattern PACKAGE_INFO =
      Pattern.compile("\\A/\\*\\*.*?\\S.*?\\*/\\s*@NullMarked\\s+package ", Pattern.DOTALL);
  private static final Pattern TEST_METHOD =
      Pattern.compile("@(?:Test|ParameterizedTest|RepeatedTest)\\b[^{;]*?\\bvoid\\s+(\\w+)");
  private static final Pattern DISABLED = Pattern.compile("^\\s*@Disabled", Pattern.MULTILINE);

  /** What all test classes of a module have together, several of which run at a time. */
  private static final Pattern WHOLE_PROCESS =
      Pattern.compile(
          "System\\.(?:in\\b|set(?:In|Out|Err)\\b|setPropert|clearProperty)"
              + "|\\b[A-Z]\\w+\\.setDefault\\w*\\("
              + "|setURLStreamHandlerFactory|\\.setFollowRedirects\\("
              + "|\\bSecurity\\.(?:setProperty|addProvider|insertProviderAt|removeProvider)"
              + "|import java\\.util\\.logging|getILoggerFactory|\\(Logger\\) LoggerFactory"
              + "|new CapturedLog\\(");

  /** Numbers whose look depends on the language of the machine, unless the text names one. */
  private static final Pattern LOCAL_NUMBER =
      Pattern.compile(
          "%[-+0-9]*(?:,[0-9]*d|,?[0-9]*\\.[0-9]+f)(?:[^\"]|\"\\s*\\+\\s*\")*\"+\\s*\\.formatted\\("
              + "|printf\\(\\s*\"[^\"]*%[-+0-9]*(?:,[0-9]*d|,?[0-9]*\\.[0-9]+f)");

  /** A socket that is open for no more than the question for its port. */
  private static final Pattern GIVEN_BACK =
      Pattern.compile("new ServerSocket\\(0[^{;]*\\{[^;{}]*getLocalPort\\(\\)[^;{}]*;\\s*\\}");

  /**
   * Random numbers that differ from run to run, or a second reader of the requested seed. UUIDs and
   * {@code SecureRandom} are allowed, because tests use them only for unique names and secret keys.
   */
  private static final Pattern OWN_SEED =
      Pattern.compile(
          String.join(
              "|",
              "new (?:java\\.util\\.)?(?:Splittable)?Random\\(\\s*(?:\\)|System\\.)",
              "\\b(?:Splittable)?Random::new",
              "\\bThreadLocalRandom\\b|Math(?:\\.|::)random\\b",
              "\\bRandomGenerator\\.(?:getDefault|of)\\(",
              "new SecureRandom\\(\\)\\s*\\.(?:next(?!Bytes)|ints|longs|doubles)",
              "\\bshuffle\\((?:[^,()]|\\([^()]*\\))*\\)",
              "(?i:seed) =[^;]*(?:System\\.(?:nanoTime|current)|\\.now\\(|randomUUID)",
              "\"(?:seatkeeper\\.seed|SEATKEEPER_FIRST_SEED)\""));

  /** Tags that {@code .ci/lib/sources.mjs} would misread: grouped, computed, or inherited. */
  private static final Pattern INDIRECT_TAG =
      Pattern.compile(
          "@Tag(?:s\\b|\\((?!\"(?:integration|slow|long)\"\\)\\n"
              + "(?! *@Tag)))|class \\w+ extends \\w+Test\\b");

  private static final Pattern ALONE =
      Pattern.compile("^@(?:Isolated|ResourceLock)\\b", Pattern.MULTILINE);

  /** A program has a process of its own. */
  private static final Pattern PROGRAM = Pattern.compile("static void main\\(");

  /** Whoever uses the one is held to the rule instead; the other only has the words. */
  private static final Set<String> PERMITTED = Set.of("CapturedLog.java", "SourceRulesTest.java");

  @Test
  void shouldDescribeEveryPackage() {
    Set<Path> packages = new TreeSet<>();
    for (Path source : sources("src/main/java")) {
      packages.add(source.resolveSibling("package-info.java"));
    }

    assertThat(packages).hasSizeGreaterThanOrEqualTo(MODULES.size());
    assertThat(packages)
        .allSatisfy(info -> {
          assertThat(info).exists();
          assertThat(read(info)).containsPattern(PACKAGE_INFO);
        });
  }

  @Test
  void shouldGiveNoPackageAMeaninglessName() {
    assertThat(sources("src"))
        .allSatisfy(
            source -> assertThat(names(source)).doesNotContainAnyElementsOf(MEANINGLESS_PACKAGES));
  }

  @Test
  void shouldKeepFilesShort() {
    List<Path> all = new ArrayList<>(sources("src"));
    List<Path> scripts = sources("src", ".js");
    all.addAll(scripts);

    assertThat(scripts).isNotEmpty();
    assertThat(all)
        .allSatisfy(source ->
            assertThat(read(source).lines().count())
                .as("lines of %s", source)
                .isLessThanOrEqualTo(MAX_LINES));
  }

  @Test
  void shouldKeepPackagesSmall() {
    Map<String, Integer> large = new TreeMap<>();
    for (Path source : sources("src/main/java")) {
      if (!source.endsWith("package-info.java")) {
        large.merge(packageOf(source), 1, Integer::sum);
      }
    }
    large.values().removeIf(files -> files <= MAX_FILES);

    assertThat(large).isEqualTo(new TreeMap<>(LARGE_PACKAGES));
  }

  /** The name that a source gives its package, without the project's. */
  private static String packageOf(Path source) {
    return String.valueOf(source.getParent())
        .replaceFirst(".*/src/main/java/io/seatkeeper/", "")
        .replace('/', '.');
  }

  @Test
  void shouldNameTestsByWhatTheyShow() {
    assertThat(sources("src/test/java"))
        .allSatisfy(source ->
            assertThat(testMethods(read(source)))
                .as("tests of %s", source)
                .allMatch(name -> name.startsWith("should")));
  }

  @Test
  void shouldFindTestMethodsWhateverTheirOtherAnnotations() {
    String source =
        "@Test\nvoid first() {}\n@ParameterizedTest\n@ValueSource(ints = 1)\nvoid second(int n) {}";

    assertThat(testMethods(source)).containsExactly("first", "second");
  }

  @Test
  void shouldDisableNoTest() {
    assertThat(sources("src/test/java"))
        .allSatisfy(
            source -> assertThat(read(source)).as("%s", source).doesNotContainPattern(DISABLED));
  }

  @Test
  void shouldTagTestsSoThatCiFindsThem() {
    assertThat(sources("src"))
        .filteredOn(source -> !source.endsWith("SourceRulesTest.java"))
        .allSatisfy(source -> {
          assertThat(read(source)).as("%s", source).doesNotContainPattern(INDIRECT_TAG);
          if (!source.toString().endsWith("Test.java")) {
            assertThat(read(source)).as("%s", source).doesNotContain("@Tag(");
          }
        });
  }

  @Test
  void shouldTakeRandomSeedsFromTestSeed() {
    List<Path> all = new ArrayList<>(sources("src/test/java"));
    sources("src/main/java").stream()
        .filter(source -> names(source).contains("testsupport"))
        .forEach(all::add);
    List<String> draws = new ArrayList<>();
    for (Path source : all) {
      String file = String.valueOf(source.getFileName());
      if (!file.equals("SourceRulesTest.java")) {
        OWN_SEED.matcher(read(source)).results().forEach(it -> draws.add(file + ": " + it.group()));
      }
    }

    assertThat(draws)
        .containsExactly(
            "TestSeed.java: \"SEATKEEPER_FIRST_SEED\"", "TestSeed.java: \"seatkeeper.seed\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new Random().nextInt(9)",
        "new java.util.SplittableRandom()",
        "new Random(System.nanoTime())",
        "Stream.generate(Random::new)",
        "ThreadLocalRandom.current()",
        "Math.random()",
        "RandomGenerator.getDefault()",
        "new SecureRandom().nextLong()",
        "Collections.shuffle(hall.seats());",
        "long seed = Instant.now().toEpochMilli();",
        "Long.getLong(\"seatkeeper.seed\")",
        "System.getenv(\"SEATKEEPER_FIRST_SEED\")"
      })
  void shouldRecogniseADrawThatBypassesTestSeed(String code) {
    assertThat(code).containsPattern(OWN_SEED);
  }

  @Test
  void shouldTouchProcessWideStateOnlyInIsolatedTests() {
    assertThat(sources("src/test/java"))
        .filteredOn(source -> !PERMITTED.contains(String.valueOf(source.getFileName())))
        .allSatisfy(
            source -> assertThat(touched(read(source))).as("touched by %s", source).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "System.setErr(errors);",
        "while (System.in.read() >= 0) {}",
        "System.setProperty(\"user.dir\", folder);",
        "Locale.setDefault(Locale.GERMANY);",
        "TimeZone.setDefault(null);",
        "Thread.setDefaultUncaughtExceptionHandler(null);",
        "URL.setURLStreamHandlerFactory(null);",
        "Logger log = (Logger) LoggerFactory.getLogger(\"ROOT\");",
        "CapturedLog log = new CapturedLog();"
      })
  void shouldRecogniseProcessWideState(String statement) {
    String type = "class SomeTest {\n  void shouldDoIt() {\n    " + statement + "\n  }\n}\n";

    assertThat(touched(type)).hasSize(1);
    assertThat(touched("@Isolated\n" + type)).isEmpty();
    assertThat(touched("@ResourceLock(CapturedLog.LOCK)\n" + type)).isEmpty();
  }

  @Test
  void shouldWriteNumbersAlikeOnEveryMachine() {
    assertThat(sources("src/main/java"))
        .filteredOn(source -> !source.toString().contains("benchmarks"))
        .allSatisfy(source ->
            assertThat(read(source))
                .as("%s: String.format(Locale.ROOT, …)", source)
                .doesNotContainPattern(LOCAL_NUMBER));
  }

  /** Until the test's own server has it, any connection of the machine may get such a port. */
  @Test
  void shouldNotUseAnEphemeralPortAfterReleasingIt() {
    assertThat(sources("src/test/java"))
        .allSatisfy(source ->
            assertThat(read(source))
                .as("%s: FreePort has others", source)
                .doesNotContainPattern(GIVEN_BACK));
  }

  private static List<String> touched(String source) {
    return ALONE.matcher(source).find() || PROGRAM.matcher(source).find()
        ? List.of()
        : WHOLE_PROCESS.matcher(source).results().map(MatchResult::group).toList();
  }

  private static List<String> testMethods(String source) {
    List<String> found = new ArrayList<>();
    Matcher matcher = TEST_METHOD.matcher(source);
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }

  private static List<String> names(Path path) {
    List<String> names = new ArrayList<>();
    path.forEach(name -> names.add(name.toString()));
    return names;
  }

  /** The Java sources of every module under one folder of it, in order. */
  private static List<Path> sources(String folder) {
    return sources(folder, ".java");
  }

  private static List<Path> sources(String folder, String ending) {
    List<Path> found = new ArrayList<>();
    for (String module : MODULES) {
      Path root = Repository.path(module + "/" + folder);
      if (!Files.isDirectory(root)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(root)) {
        files.filter(file -> file.toString().endsWith(ending)).sorted().forEach(found::add);
      } catch (IOException e) {
        throw new AssertionError("cannot read the sources of " + module, e);
      }
    }
    return found;
  }

  private static String read(Path file) {
    return contentOf(file.toFile());
  }
}
