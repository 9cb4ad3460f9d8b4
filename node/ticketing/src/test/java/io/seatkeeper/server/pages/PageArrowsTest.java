package io.seatkeeper.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which of the pages' folders may import which. */
class PageArrowsTest {
  private static final Path PAGE = Repository.path("web/pages/src/main/resources/page");

  /** Each may import those before it. Folders that are not named may import all of these. */
  private static final List<String> ORDER =
      List.of("base", "text", "map", "purchase", "shop", "line");

  /** Also what is imported later, and types. */
  private static final Pattern IMPORT =
      Pattern.compile("(?:from |import |import\\()'\\./([\\w-]+\\.js)'");

  @Test
  void shouldImportInOneDirection() throws IOException {
    Map<String, Path> modules = modules();
    List<String> upwards = new ArrayList<>();
    for (Path module : modules.values()) {
      IMPORT
          .matcher(Files.readString(module))
          .results()
          .map(match -> modules.get(match.group(1)))
          .filter(imported -> imported != null && height(imported) > height(module))
          .forEach(imported -> upwards.add(module + " imports " + imported));
    }

    assertThat(modules.values()).extracting(PageArrowsTest::folder).containsAll(ORDER);
    assertThat(upwards).as("imports against %s", ORDER).isEmpty();
  }

  private static Map<String, Path> modules() throws IOException {
    try (Stream<Path> files = Files.walk(PAGE)) {
      return files
          .filter(file -> file.toString().endsWith(".js"))
          .collect(Collectors.toMap(file -> String.valueOf(file.getFileName()), file -> file));
    }
  }

  private static String folder(Path module) {
    return PAGE.relativize(module).getName(0).toString();
  }

  private static int height(Path module) {
    int height = ORDER.indexOf(folder(module));
    return height < 0 ? ORDER.size() : height;
  }
}
