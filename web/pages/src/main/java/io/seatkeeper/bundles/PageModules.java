package io.seatkeeper.bundles;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pages' modules and the library modules that they import, by name. All are treated as if they
 * were in one directory: imports name files in it, including those that a page's import map would
 * resolve.
 */
final class PageModules {
  private static final String LIBRARIES = "/META-INF/resources/webjars/";

  /** Matches static imports, but not {@code import(…)}. */
  private static final Pattern IMPORT =
      Pattern.compile(
          "((?:^|[;}])(?:import|export)\\b(?:[\\w$*{},\\s]*\\bfrom|[\\w$*{},]*from)?\\s*)(['\"])([^'\"\\n"
              + "]+)\\2",
          Pattern.MULTILINE);

  /** Entry files by bare library name. Pages import Lit through a module of their own. */
  private static final Map<String, String> ENTRIES =
      Map.of(
          "lit", "lasting-lit.js",
          "lit-html", "lit-html/lit-html.js",
          "@lit/reactive-element", "lit__reactive-element/reactive-element.js",
          "uplot", "uplot/dist/uPlot.esm.js");

  private final Map<String, String> own = new HashMap<>();
  private final Map<String, Module> read = new HashMap<>();

  /**
   * A module whose imports name others here.
   *
   * @param imports the names of what it imports, in its order
   */
  record Module(String code, List<String> imports) {}

  private PageModules() {}

  /** Reads the modules in a folder's subfolders. */
  static PageModules readFrom(Path folder) throws IOException {
    PageModules modules = new PageModules();
    try (Stream<Path> files = Files.walk(folder, 2)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".js")).toList()) {
        modules.own.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return modules;
  }

  /** Returns a module and its transitive imports, dependencies first. */
  SequencedSet<String> withDependencies(String name) throws IOException {
    SequencedSet<String> needed = new LinkedHashSet<>();
    collectDependencies(name, new LinkedHashSet<>(), needed);
    return needed;
  }

  /** Returns one line per page module, with its name and SHA-256. */
  String digests() {
    return own.entrySet().stream()
        .map(module -> module.getKey() + " " + digest(module.getValue()) + "\n")
        .sorted()
        .collect(Collectors.joining());
  }

  private static String digest(String code) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(code.getBytes(UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  private void collectDependencies(
      String name, SequencedSet<String> seen, SequencedSet<String> needed) throws IOException {
    if (seen.add(name)) {
      for (String other : module(name).imports()) {
        collectDependencies(other, seen, needed);
      }
      needed.add(name);
    }
  }

  Module module(String name) throws IOException {
    Module known = read.get(name);
    if (known != null) {
      return known;
    }
    String code =
        own.containsKey(name) ? CssTemplates.minify(own.get(name)) : readLibraryFile(name);
    List<String> imports = new ArrayList<>();
    String named =
        IMPORT
            .matcher(code)
            .replaceAll(match -> {
              String other = resolve(name, match.group(3));
              imports.add(other);
              return Matcher.quoteReplacement(match.group(1) + "'/" + other + "'");
            });
    Module module = new Module(named, imports);
    read.put(name, module);
    return module;
  }

  private static String resolve(String from, String imported) {
    if (imported.startsWith(".")) {
      return Path.of("/" + from).resolveSibling(imported).normalize().toString().substring(1);
    }
    return ENTRIES.getOrDefault(imported, imported.replaceFirst("^@lit/", "lit__"));
  }

  /** A file of a WebJar: its path there names the version, too. */
  private static String readLibraryFile(String name) throws IOException {
    String artifact = name.substring(0, name.indexOf('/'));
    Properties maven = new Properties();
    try (InputStream stream =
        open("/META-INF/maven/org.webjars.npm/" + artifact + "/pom.properties")) {
      maven.load(stream);
    }
    String file = name.substring(artifact.length());
    try (InputStream stream =
        open(LIBRARIES + artifact + "/" + maven.getProperty("version") + file)) {
      return new String(stream.readAllBytes(), UTF_8);
    }
  }

  private static InputStream open(String resource) throws IOException {
    InputStream stream = PageModules.class.getResourceAsStream(resource);
    if (stream == null) {
      throw new IOException("a page imports what is not here: " + resource);
    }
    return stream;
  }
}
