package io.seatkeeper.reader;

import com.google.zxing.Binarizer;
import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.PlanarYUVLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.GlobalHistogramBinarizer;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.util.EnumMap;
import java.util.Map;
import org.teavm.jso.JSExport;

/**
 * Reads a QR code from an image. The build compiles this class to a browser module, so it may use
 * only the parts of Java that TeaVM supports.
 */
public final class PictureReader {
  private PictureReader() {}

  /**
   * The text of the QR code in a picture.
   *
   * @param luminance a byte for each point, row by row
   * @return empty when there is none, or none that can be read
   */
  @JSExport
  public static String read(byte[] luminance, int width, int height) {
    Map<DecodeHintType, Object> hints = new EnumMap<>(DecodeHintType.class);
    // Without it the library guesses, and asks for an encoding that browsers' Java lacks.
    hints.put(DecodeHintType.CHARACTER_SET, "UTF-8");
    hints.put(DecodeHintType.TRY_HARDER, true);
    PlanarYUVLuminanceSource picture = picture(luminance, width, height);
    // The first copes with shadows, the second with codes that fill the picture.
    String text = read(new HybridBinarizer(picture), hints);
    if (text.isEmpty()) {
      text = read(new GlobalHistogramBinarizer(picture), hints);
    }
    // In one code of a hundred the library takes some dots for a corner, unless it begins below.
    return text.isEmpty()
        ? read(
            new HybridBinarizer(picture(upsideDown(luminance, width * height), width, height)),
            hints)
        : text;
  }

  private static PlanarYUVLuminanceSource picture(byte[] luminance, int width, int height) {
    return new PlanarYUVLuminanceSource(luminance, width, height, 0, 0, width, height, false);
  }

  private static byte[] upsideDown(byte[] luminance, int points) {
    byte[] turned = new byte[points];
    for (int point = 0; point < points; point++) {
      turned[point] = luminance[points - 1 - point];
    }
    return turned;
  }

  private static String read(Binarizer picture, Map<DecodeHintType, Object> hints) {
    try {
      return new QRCodeReader().decode(new BinaryBitmap(picture), hints).getText();
    } catch (ReaderException e) {
      return "";
    }
  }
}
