package io.seatkeeper.server.events.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class PictureSizeTest {
  private static final PictureSize SIZE = new PictureSize(640, 300);

  @Test
  void shouldReadPngAndJpeg() throws IOException {
    assertThat(PictureSize.ofPng(picture("png"))).isEqualTo(SIZE);
    assertThat(PictureSize.ofJpeg(picture("jpeg"))).isEqualTo(SIZE);
  }

  /** The heads of three files of a 640 by 300 picture: lossy, lossless, and with transparency. */
  @Test
  void shouldReadEveryKindOfWebp() {
    for (String head :
        new String[] {
          "UklGRgAAAABXRUJQVlA4IAAAAAAAAACdASqAAiwBAAA=",
          "UklGRgAAAABXRUJQVlA4TAAAAAAvf8JKAAAAAAAAAAAA",
          "UklGRgAAAABXRUJQVlA4WAAAAAAQAAAAfwIAKwEAAAA="
        }) {
      assertThat(PictureSize.ofWebp(Base64.getDecoder().decode(head))).as(head).isEqualTo(SIZE);
    }
  }

  @Test
  void shouldFindNoSizeInHalfAPicture() {
    assertThat(PictureSize.ofPng(new byte[10])).isNull();
    assertThat(PictureSize.ofJpeg(new byte[] {-1, -40, -1})).isNull();
    assertThat(PictureSize.ofWebp(new byte[20])).isNull();
  }

  @Test
  void shouldBeTooLargeForAPhoneOnlyAboveItsLimit() {
    assertThat(new PictureSize(5_000, 5_000).isTooLarge()).isFalse();
    assertThat(new PictureSize(30_000, 30_000).isTooLarge()).isTrue();
  }

  private static byte[] picture(String kind) throws IOException {
    BufferedImage image = new BufferedImage(640, 300, BufferedImage.TYPE_INT_RGB);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    assertThat(ImageIO.write(image, kind, bytes)).isTrue();
    return bytes.toByteArray();
  }
}
