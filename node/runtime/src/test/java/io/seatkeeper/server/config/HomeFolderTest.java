package io.seatkeeper.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeFolderTest {
  @ParameterizedTest
  @CsvSource({
    "~/seatkeeper, /home/ada/seatkeeper",
    "~, /home/ada",
    "data, data",
    "/srv/~/data, /srv/~/data",
    "~backup/data, ~backup/data"
  })
  void shouldExpandALeadingTilde(String written, String path) {
    assertThat(HomeFolder.expand(written, "/home/ada")).isEqualTo(Path.of(path));
  }

  @Test
  void shouldFindDataOfAnEarlierBuildInALiteralTildeFolder(@TempDir Path home) throws IOException {
    Path tildeFolder = Path.of("~");
    Path data = Files.createDirectories(tildeFolder.resolve("data-of-an-earlier-build"));
    try {
      assertThat(HomeFolder.expand(data.toString(), home.toString())).isEqualTo(data);
    } finally {
      Files.delete(data);
      Files.delete(tildeFolder);
    }
  }

  @Test
  void shouldBeExpandedInTheConfiguration(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("node.yaml"), "data: ~/seats\n");

    assertThat(Configuration.read(file).node().dataDirectory())
        .isEqualTo(HomeFolder.expand("~/seats"));
    assertThat(HomeFolder.expand("~/seats")).isAbsolute();
  }
}
