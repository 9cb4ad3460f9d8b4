package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.metrics.CommandLabels;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.testsupport.GeneratedFiles;
import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Holds the names that other people's programs and data depend on to the lists in {@code
 * src/test/resources/public-names}. A name leaves a list only as {@code
 * docs/developers/compatibility.md} allows.
 */
class PublicNamesTest {
  private static final Path ROOT = Repository.root();
  private static final Pattern SETTING = Pattern.compile("(?:# )?( *)([a-z][a-z0-9-]*):(?: .*)?");

  @Test
  void shouldKeepJavaSignatures() throws Exception {
    assertKept("java", JavaSignatures.all());
  }

  /** The client libraries' classes and methods are named after tags, operations and schemas. */
  @Test
  void shouldKeepRoutesAndSchemas(@TempDir Path directory) throws IOException {
    List<String> names = new ArrayList<>();
    try (TestServer server = TestServer.start(directory)) {
      server.allRoutes().forEach(route -> names.add(route.name()));
      JsonObject document = new JsonObject(server.get("/openapi.json").body());
      document
          .getJsonObject("paths")
          .forEach(path -> addOperations((JsonObject) path.getValue(), names));
      for (var schema : document.getJsonObject("components").getJsonObject("schemas")) {
        names.add("schema " + schema.getKey());
        ((JsonObject) schema.getValue())
            .getJsonObject("properties", new JsonObject())
            .fieldNames()
            .forEach(field -> names.add("schema " + schema.getKey() + "." + field));
      }
    }
    Stream.of(ProblemCode.values()).forEach(code -> names.add("code " + code.name()));
    Stream.of(Rejection.values())
        .forEach(code -> names.add("code " + code.name() + " " + code.number()));

    assertKept("api", names);
  }

  private static void addOperations(JsonObject path, List<String> names) {
    for (var method : path) {
      if (method.getValue() instanceof JsonObject operation) {
        String name =
            "operation "
                + operation.getJsonArray("tags").getString(0)
                + "/"
                + operation.getString("operationId");
        List<String> parameters =
            operation.getJsonArray("parameters", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .map(parameter ->
                    parameter.getString(
                        "name", parameter.getString("$ref", "").replaceFirst(".*/", "")))
                .toList();
        names.add(name + "(" + String.join(", ", parameters) + ")");
      }
    }
  }

  /** MonitoringDocumentTest holds the manual to what nodes export. */
  @Test
  void shouldKeepMetricsAndTheirLabelValues() throws IOException {
    List<String> names =
        new ArrayList<>(
            found(ROOT.resolve("docs/operators/monitoring.md"), "(?m)^\\| `(seatkeeper_\\w+)`"));
    concreteTypes(Command.class).forEach(type -> names.add("command=" + CommandLabels.of(type)));
    concreteTypes(ShardException.class)
        .forEach(type -> names.add("outcome=" + type.getSimpleName()));

    assertKept("metrics", names);
  }

  private static Stream<Class<?>> concreteTypes(Class<?> type) {
    Stream<Class<?>> own = Modifier.isAbstract(type.getModifiers()) ? Stream.of() : Stream.of(type);
    return type.isSealed()
        ? Stream.concat(
            own, Stream.of(type.getPermittedSubclasses()).flatMap(PublicNamesTest::concreteTypes))
        : own;
  }

  @Test
  void shouldKeepCommandsAndFlags() throws IOException {
    List<String> names = new ArrayList<>();
    addCommand(CommandLineFactory.seatkeeper(), names);

    assertKept("commands", names);
  }

  private static void addCommand(CommandLine command, List<String> names) {
    CommandSpec spec = command.getCommandSpec();
    names.add(spec.qualifiedName());
    spec.options().stream()
        .filter(option -> !option.usageHelp() && !option.versionHelp())
        .flatMap(option -> Stream.of(option.names()))
        .forEach(flag -> names.add(spec.qualifiedName() + " " + flag));
    command.getSubcommands().values().forEach(subcommand -> addCommand(subcommand, names));
  }

  /** ConfigurationTest holds the manual's example to what nodes read. */
  @Test
  void shouldKeepSettings() throws IOException {
    String example =
        found(ROOT.resolve("docs/operators/configuration.md"), "(?s)```yaml\n(.*?)```").getFirst();
    List<String> names = new ArrayList<>();
    List<String> sections = new ArrayList<>();
    for (Matcher line : example.lines().map(SETTING::matcher).filter(Matcher::matches).toList()) {
      sections.subList(line.group(1).length() / 2, sections.size()).clear();
      sections.add(line.group(2));
      names.add(String.join(".", sections));
    }

    assertKept("settings", names);
  }

  @Test
  void shouldKeepTheKeysOfTextsThatOrganisersOverride() throws IOException {
    assertKept("texts", PageTexts.forBuyers("en").keySet());
  }

  /** A document's name begins with its folder. The pattern skips other texts that look like one. */
  @Test
  void shouldKeepTheFoldersOfStoredDocuments() throws IOException {
    List<String> names = new ArrayList<>();
    for (Path source : Repository.mainSources("node")) {
      names.addAll(
          found(
              source,
              "(?<!HtmlTemplate\\.load\\()"
                  + "\"(?!(?:alone|application|image|n|openapi|schemas|text(?=/[a-z])|server|xl)/)([a-z]+/)[a-z]*\""));
    }

    assertKept("documents", names);
  }

  @Test
  void shouldKeepArtifactsAndShippedFiles() throws IOException {
    List<String> names = new ArrayList<>();
    for (String module :
        List.of(
            "engine/core",
            "engine/replication",
            "node/runtime",
            "server",
            "clients",
            "distribution",
            "benchmarks")) {
      Path pom = ROOT.resolve(module).resolve("pom.xml");
      names.add("io.seatkeeper:" + found(pom, "(?m)^  <artifactId>(.+?)<").getFirst());
      found(pom, "<finalName>(.+?)<").forEach(name -> names.add(module + "/target/" + name));
    }
    for (Path file : files(ROOT.resolve("deploy"))) {
      names.add(ROOT.relativize(file).toString());
    }
    names.removeIf(name -> name.contains("/templates/") || name.contains("/tests/"));

    assertKept("artifacts", names);
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static List<String> found(Path file, String regex) throws IOException {
    return Pattern.compile(regex)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private static void assertKept(String kind, Collection<String> names) throws IOException {
    Path list = Path.of("src/test/resources/public-names", kind + ".txt");
    Set<String> now = new TreeSet<>(names);
    Set<String> pinned = new TreeSet<>(Files.readAllLines(list));

    assertThat(pinned.stream().filter(name -> !now.contains(name)))
        .as("public names that are gone: restore them, and do not edit %s", list)
        .isEmpty();
    GeneratedFiles.updateIfRequested(list, String.join("\n", now) + "\n");
    Files.readAllLines(list).forEach(now::remove);
    assertThat(now).as("new public names: %s", GeneratedFiles.HOW_TO_UPDATE).isEmpty();
  }
}
