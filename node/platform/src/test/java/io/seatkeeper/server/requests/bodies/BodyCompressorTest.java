package io.seatkeeper.server.requests.bodies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class BodyCompressorTest {
  private static final int CHUNK_BYTES = 8 * 1024;
  private static final int PICTURE_BYTES = 12 << 20;

  private final BodyCompressor bodyCompressor = new BodyCompressor();
  private final ByteArrayOutputStream packed = new ByteArrayOutputStream();

  private void pack(byte[] bytes) {
    for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
      packed.writeBytes(
          bodyCompressor.compress(
              Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK_BYTES))));
    }
  }

  private static byte[] picture() {
    byte[] picture = new byte[PICTURE_BYTES];
    new Random(5).nextBytes(picture);
    return picture;
  }

  @Test
  void shouldSpendLittleEffortOnPictures() {
    pack(picture());

    assertThat(bodyCompressor.fullEffortBytes()).isLessThan(PICTURE_BYTES / 10);
  }

  @Test
  void shouldCompressPicturesEncodedAsText() {
    byte[] letters = Base64.getEncoder().encode(picture());

    pack(letters);

    assertThat(bodyCompressor.fullEffortBytes()).isLessThan(letters.length / 10);
    assertThat(packed.size()).isLessThan(letters.length * 4 / 5);
  }

  @Test
  void shouldCompressTheTextAfterAPicture() {
    pack(picture());
    int before = packed.size();

    byte[] text = new byte[2 * PICTURE_BYTES];
    pack(text);

    assertThat(packed.size() - before).isLessThan(text.length / 2);
  }

  @Test
  void shouldRoundTripABody() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part :
        new byte[][] {new byte[3_000_000], picture(), new byte[PICTURE_BYTES], picture()}) {
      pack(part);
      all.writeBytes(part);
    }
    packed.writeBytes(bodyCompressor.finish());

    try (GZIPInputStream whole =
        new GZIPInputStream(new ByteArrayInputStream(packed.toByteArray()))) {
      assertThat(whole.readAllBytes()).isEqualTo(all.toByteArray());
    }
  }
}
