package io.seatkeeper.reader;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import io.seatkeeper.testsupport.TestSeed;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PictureReaderTest {
  private static final String CODE = "1" + "0123456789".repeat(20);
  private static final int SIDE = 480;
  private static final long SEED = TestSeed.first();

  @Test
  void shouldReadATicketsCode() throws WriterException {
    assertThat(read(picture(0, 1, Color.WHITE))).isEqualTo(CODE);
  }

  @Test
  void shouldReadACodeThatIsHeldAskew() throws WriterException {
    assertThat(read(picture(0.4, 0.8, Color.WHITE))).isEqualTo(CODE);
  }

  @Test
  void shouldReadADimScreen() throws WriterException {
    assertThat(read(picture(0.1, 0.8, new Color(60, 60, 60)))).isEqualTo(CODE);
  }

  @Test
  void shouldReadCodesWhoseDotsLookLikeACorner() throws WriterException {
    Random random = new Random(SEED);
    for (int ticket = 0; ticket < 400; ticket++) {
      String digits =
          random
              .ints(CODE.length(), 0, 10)
              .mapToObj(Integer::toString)
              .collect(Collectors.joining());

      assertThat(read(picture(digits, 0, 0.5, Color.WHITE)))
          .as("ticket %d, seed %d", ticket, SEED)
          .isEqualTo(digits);
    }
  }

  @Test
  void shouldFindNothingInAPictureWithoutACode() {
    assertThat(PictureReader.read(new byte[SIDE * SIDE], SIDE, SIDE)).isEmpty();
  }

  private static String read(BufferedImage picture) {
    byte[] luminance = ((DataBufferByte) picture.getRaster().getDataBuffer()).getData();
    return PictureReader.read(luminance, SIDE, SIDE);
  }

  /** A ticket before a camera: turned by an angle, scaled, on paper of a colour. */
  private static BufferedImage picture(double angle, double scale, Color paper)
      throws WriterException {
    return picture(CODE, angle, scale, paper);
  }

  private static BufferedImage picture(String digits, double angle, double scale, Color paper)
      throws WriterException {
    BitMatrix code =
        new QRCodeWriter()
            .encode(
                digits,
                BarcodeFormat.QR_CODE,
                0,
                0,
                Map.of(EncodeHintType.ERROR_CORRECTION, ErrorCorrectionLevel.M));
    BufferedImage picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
    Graphics2D pen = picture.createGraphics();
    pen.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    pen.setColor(paper);
    pen.fillRect(0, 0, SIDE, SIDE);
    pen.rotate(angle, SIDE / 2.0, SIDE / 2.0);
    double module = scale * SIDE / code.getWidth();
    pen.translate((1 - scale) * SIDE / 2, (1 - scale) * SIDE / 2);
    pen.scale(module, module);
    pen.setColor(Color.BLACK);
    for (int y = 0; y < code.getHeight(); y++) {
      for (int x = 0; x < code.getWidth(); x++) {
        if (code.get(x, y)) {
          pen.fillRect(x, y, 1, 1);
        }
      }
    }
    pen.dispose();
    return picture;
  }
}
