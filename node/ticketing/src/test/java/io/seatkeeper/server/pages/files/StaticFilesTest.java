package io.seatkeeper.server.pages.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StaticFilesTest {
  private static PageFile module(String code) {
    return PageFile.of("text/javascript", code.getBytes(UTF_8), false);
  }

  private static StaticFiles with(String main) {
    return StaticFiles.of(
        Map.of(
            "/page/main.js", module("source"),
            "/page/map.js", module("source"),
            "/page/door-worker.js", module(""),
            "/page/door-reader.js", module("")),
        new BundledFiles(
            Map.of("/page/map.js", module("alone")), Map.of("/page/main.js", module(main))));
  }

  private static String at(StaticFiles shipped, String path) {
    return Objects.requireNonNull(shipped.files().get(path)).plain().toString();
  }

  @Test
  void shouldNameTheFolderAfterItsContent() {
    assertThat(with("one").folder())
        .matches("/page/[0-9a-f]{12}/")
        .isEqualTo(with("one").folder())
        .isNotEqualTo(with("other").folder());
  }

  @Test
  void shouldHaveBundlesThatImportOthersInThatFolderOnly() {
    StaticFiles shipped = with("together");

    assertThat(at(shipped, shipped.folder() + "main.js")).isEqualTo("together");
    assertThat(at(shipped, "/page/main.js")).isEqualTo("source");
  }

  @Test
  void shouldHaveBundlesThatImportNothingAtBothAddresses() {
    StaticFiles shipped = with("together");

    assertThat(at(shipped, shipped.folder() + "map.js")).isEqualTo("alone");
    assertThat(at(shipped, "/page/map.js")).isEqualTo("alone");
  }
}
