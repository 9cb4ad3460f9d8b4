package io.seatkeeper.server.appearance.theme;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ThumbnailTest {
  private static BufferedImage scaleTransparent(int width, int height, Thumbnail.Size size)
      throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB), "png", png);
    Thumbnail scaled = Thumbnail.of("a.png", Bytes.copyOf(png.toByteArray()), size).orElseThrow();
    return ImageIO.read(new ByteArrayInputStream(scaled.jpeg().toArray()));
  }

  @ParameterizedTest
  @CsvSource({
    "1600, 800, POSTER, 240, 120",
    "1, 9000, POSTER, 1, 330",
    "900, 1200, BANNER, 800, 200",
    "2000, 50, BANNER, 200, 50",
    "1, 1, BANNER, 1, 1",
    "40, 40, LOGO, 40, 40"
  })
  void shouldFitAnyShape(int width, int height, Thumbnail.Size size, int newWidth, int newHeight)
      throws IOException {
    BufferedImage image = scaleTransparent(width, height, size);

    assertThat(List.of(image.getWidth(), image.getHeight())).containsExactly(newWidth, newHeight);
  }

  @Test
  void shouldMakeTransparentPartsWhite() throws IOException {
    assertThat(scaleTransparent(8, 8, Thumbnail.Size.LOGO).getRGB(4, 4)).isEqualTo(0xffffffff);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ffd8ffe0", "89504e470d0a1a0a", "524946460000000057454250"})
  void shouldBeEmptyForAnUnreadablePicture(String hex) {
    assertThat(
            Thumbnail.of(
                "a.png", Bytes.copyOf(HexFormat.of().parseHex(hex)), Thumbnail.Size.POSTER))
        .isEmpty();
  }
}
