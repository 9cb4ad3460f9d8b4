package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Nobody adds a library without a decision: each one is in a list that people read. */
class DependenciesTest {
  private static final Path ROOT = Repository.root();
  private static final Path LIST = Path.of("src/test/resources/direct-dependencies.txt");

  @Test
  void shouldUseOnlyApprovedLibraries() throws Exception {
    assertThat(named())
        .as("direct dependencies of all modules; %s lists them", LIST)
        .containsExactlyElementsOf(Files.readAllLines(LIST));
  }

  @Test
  void shouldRejectADownloadWithAWrongChecksum() throws IOException {
    assertThat(Files.readAllLines(ROOT.resolve(".mvn/maven.config")))
        .contains("--strict-checksums");
  }

  /** What the modules name themselves, their plugins and profiles included. */
  private static Set<String> named() throws Exception {
    Document parent = read(ROOT.resolve("pom.xml"));
    List<Document> files = new ArrayList<>(List.of(parent));
    for (Element module : elements(parent, "module")) {
      files.add(read(ROOT.resolve(module.getTextContent()).resolve("pom.xml")));
    }
    Set<String> named = new TreeSet<>();
    for (Document file : files) {
      for (Element dependency : elements(file, "dependency")) {
        String group = text(dependency, "groupId");
        if (!within(dependency, "dependencyManagement") && !group.equals("io.seatkeeper")) {
          named.add(group + ":" + text(dependency, "artifactId"));
        }
      }
    }
    return named;
  }

  private static Document read(Path file) throws Exception {
    return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
  }

  private static List<Element> elements(Document file, String name) {
    NodeList found = file.getElementsByTagName(name);
    List<Element> elements = new ArrayList<>();
    for (int i = 0; i < found.getLength(); i++) {
      elements.add((Element) found.item(i));
    }
    return elements;
  }

  private static String text(Element element, String child) {
    return element.getElementsByTagName(child).item(0).getTextContent().strip();
  }

  private static boolean within(Node node, String name) {
    for (Node above = node; above != null; above = above.getParentNode()) {
      if (above.getNodeName().equals(name)) {
        return true;
      }
    }
    return false;
  }
}
