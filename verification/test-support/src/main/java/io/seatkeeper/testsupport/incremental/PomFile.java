package io.seatkeeper.testsupport.incremental;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The resource and test JVM settings of a {@code pom.xml}. */
final class PomFile {
  private static final Pattern PROPERTY = Pattern.compile("[$@]\\{([^}]+)}");

  private final Path folder;
  private final Element project;

  PomFile(Path folder) throws IOException {
    this.folder = folder;
    try {
      project =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(folder.resolve("pom.xml").toFile())
              .getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("cannot read " + folder.resolve("pom.xml") + ": " + e.getMessage(), e);
    }
  }

  /** The modules, each after those it uses. */
  List<String> modules() {
    return elementsIn(project, "modules").map(Element::getTextContent).toList();
  }

  /** The options of the tests' JVM, as the build has them. */
  List<String> jvmOptions(PomFile parent) {
    Map<String, String> properties = new TreeMap<>(parent.properties());
    properties.putAll(properties());
    String line = argLine().or(parent::argLine).orElseThrow();
    for (Matcher match = PROPERTY.matcher(line); match.find(); match = PROPERTY.matcher(line)) {
      line =
          match.replaceFirst(Matcher.quoteReplacement(properties.getOrDefault(match.group(1), "")));
    }
    return Stream.of(line.strip().split("\\s+", -1)).filter(option -> !option.isEmpty()).toList();
  }

  private Map<String, String> properties() {
    Map<String, String> properties = new TreeMap<>();
    elementsIn(project, "properties")
        .forEach(element -> properties.put(element.getTagName(), element.getTextContent().strip()));
    return properties;
  }

  private Optional<String> argLine() {
    NodeList nodes = project.getElementsByTagName("argLine");
    return nodes.getLength() == 0 ? Optional.empty() : Optional.of(nodes.item(0).getTextContent());
  }

  /** The module's resources, by where they belong. Maven itself copies those that it fills in. */
  Map<Path, Path> resources() throws IOException {
    Map<Path, Path> files = new TreeMap<>();
    List<Element> entries =
        elementsIn(project, "build").filter(node -> node.getTagName().equals("resources")).toList();
    if (entries.isEmpty()) {
      addMatchingFiles(files, folder.resolve("src/main/resources"), Path.of(""), List.of("**"));
    }
    for (Element entry : entries.stream().flatMap(PomFile::children).toList()) {
      if (childText(entry, "filtering").equals("true")) {
        continue;
      }
      String from = childText(entry, "directory").replace("${project.basedir}/", "");
      List<String> includes = elementsIn(entry, "includes").map(Element::getTextContent).toList();
      addMatchingFiles(
          files,
          folder.resolve(from).normalize(),
          Path.of(childText(entry, "targetPath")),
          includes.isEmpty() ? List.of("**") : includes);
    }
    return files;
  }

  Map<Path, Path> testResources() throws IOException {
    Map<Path, Path> files = new TreeMap<>();
    addMatchingFiles(files, folder.resolve("src/test/resources"), Path.of(""), List.of("**"));
    return files;
  }

  private static void addMatchingFiles(
      Map<Path, Path> files, Path from, Path to, List<String> includes) throws IOException {
    if (!Files.isDirectory(from)) {
      return;
    }
    List<PathMatcher> matchers =
        includes.stream()
            .map(pattern -> FileSystems.getDefault().getPathMatcher("glob:" + pattern))
            .toList();
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        Path path = from.relativize(file);
        if (matchers.stream().anyMatch(matcher -> matcher.matches(path))) {
          files.put(to.resolve(path), file);
        }
      }
    }
  }

  private static Stream<Element> elementsIn(Element parent, String name) {
    return children(parent)
        .filter(child -> child.getTagName().equals(name))
        .flatMap(PomFile::children);
  }

  private static String childText(Element parent, String name) {
    return children(parent)
        .filter(child -> child.getTagName().equals(name))
        .map(child -> child.getTextContent().strip())
        .findFirst()
        .orElse("");
  }

  private static Stream<Element> children(Element parent) {
    List<Element> result = new ArrayList<>();
    for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element element) {
        result.add(element);
      }
    }
    return result.stream();
  }
}
