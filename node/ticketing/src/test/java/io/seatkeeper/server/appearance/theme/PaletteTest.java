package io.seatkeeper.server.appearance.theme;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PaletteTest {
  private static final Pattern BACKGROUND =
      Pattern.compile("--(?:page|panel|raised|tip|map-ground|block): (#\\w{6})");

  /** WCAG 2's formula, written independently of the code under test. */
  private static double contrast(String one, String other) {
    return (Math.max(luminance(one), luminance(other)) + 0.05)
        / (Math.min(luminance(one), luminance(other)) + 0.05);
  }

  private static double luminance(String color) {
    double[] weights = {0.2126, 0.7152, 0.0722};
    double sum = 0;
    for (int channel = 0; channel < weights.length; channel++) {
      double value = Integer.parseInt(color, 1 + 2 * channel, 3 + 2 * channel, 16) / 255.0;
      sum +=
          weights[channel]
              * (value > 0.04045 ? Math.pow((value + 0.055) / 1.055, 2.4) : value / 12.92);
    }
    return sum;
  }

  private static boolean isReadable(Palette palette, String background) {
    Palette.Accent accent = luminance(background) > 0.5 ? palette.light() : palette.dark();
    return contrast(accent.color(), background) >= 4.5
        && contrast(accent.color(), accent.text()) >= 4.5;
  }

  @Test
  void shouldBeReadableOnEveryBackgroundOfThePages() throws IOException {
    String css =
        Files.readString(Repository.path("web/pages/src/main/resources/page/base/page.css"));
    List<String> backgrounds =
        BACKGROUND.matcher(css).results().map(match -> match.group(1)).distinct().toList();
    long seed = TestSeed.first();
    IntStream colors =
        IntStream.concat(
            IntStream.of(0xffff00, 0xffffff, 0, 0x777777, 0x0000ff, 0x000010, 0xffffef),
            new Random(seed).ints(10_000, 0, 1 << 24));

    assertThat(backgrounds).hasSizeGreaterThan(6);
    for (String color : colors.mapToObj("#%06x"::formatted).toList()) {
      Palette palette = Palette.of(color);
      assertThat(backgrounds)
          .as("%s, seed %d", color, seed)
          .allMatch(background -> isReadable(palette, background));
    }
  }

  @Test
  void shouldKeepAColorWhereItIsReadable() {
    assertThat(Palette.of("#FFFF00").dark().color()).isEqualTo("#ffff00");
    assertThat(Palette.of("#7a1fa2").light().color()).isEqualTo("#7a1fa2");
  }

  @Test
  void shouldKeepTheHueOfAColorThatItAdjusts() {
    assertThat(Palette.of("#ffff00").light().color()).matches("#(7.)\\100");
    assertThat(Palette.of("#000080").dark().color()).matches("#(7.)\\1ff");
  }

  @Test
  void shouldInvertBlackAndWhiteRatherThanUseGrey() {
    assertThat(luminance(Palette.of("#000000").dark().color())).isGreaterThan(0.8);
    assertThat(luminance(Palette.of("#ffffff").light().color())).isLessThan(0.05);
  }
}
