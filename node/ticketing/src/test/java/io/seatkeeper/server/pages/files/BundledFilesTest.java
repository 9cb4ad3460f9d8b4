package io.seatkeeper.server.pages.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BundledFilesTest {
  private static final byte[] MODULE = "export const seats = 1;".getBytes(UTF_8);
  private static final String CONTENTS =
      "main.js\nbase.js\nseats.js %s\n"
          .formatted(
              Base64.getUrlEncoder().withoutPadding().encodeToString(PageFile.sha256(MODULE)));

  private static Map<String, PageFile> own(byte[] module) {
    return Map.of("/page/seats.js", PageFile.of("text/javascript", module, false));
  }

  @Test
  void shouldListTheBundlesBuiltFromTheCurrentModules() {
    assertThat(BundledFiles.currentNames(CONTENTS, own(MODULE)))
        .containsExactly("main.js", "base.js");
  }

  @Test
  void shouldListNoBundleWhenAModuleHasChanged() {
    assertThat(BundledFiles.currentNames(CONTENTS, own("export const seats = 2;".getBytes(UTF_8))))
        .isEmpty();
  }

  @Test
  void shouldListNoBundleWhenAModuleIsGone() {
    assertThat(BundledFiles.currentNames(CONTENTS, Map.of())).isEmpty();
  }
}
