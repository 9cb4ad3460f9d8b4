package io.seatkeeper.server.payment.paylater;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.BankTransfer;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.GiroCode;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Generates EPC069-12 QR codes, from which banking apps prefill a transfer in euros. */
final class SepaQrCodes {
  private static final String EURO = "EUR";
  private static final int MAX_BYTES = 331;
  private static final long MAX_CENTS = 99_999_999_999L;
  private static final int QUIET_ZONE = 4;

  private SepaQrCodes() {}

  /**
   * Returns the code for a transfer; null if the standard does not support it.
   *
   * @param amount in minor units
   * @param purpose the remittance text
   */
  static @Nullable GiroCode forTransfer(
      BankTransfer to, String currency, long amount, String purpose) {
    String iban = to.iban();
    if (iban == null || iban.isEmpty() || !currency.equals(EURO) || amount > MAX_CENTS) {
      return null;
    }
    String text =
        String.join(
            "\n",
            "BCD",
            "002",
            "1",
            "SCT",
            to.bic() == null ? "" : to.bic(),
            to.holder().strip().replaceAll("\\s+", " "),
            iban,
            EURO + BigDecimal.valueOf(amount, 2).toPlainString(),
            "",
            "",
            purpose);
    return text.getBytes(UTF_8).length > MAX_BYTES ? null : render(text);
  }

  private static GiroCode render(String text) {
    ByteMatrix modules;
    try {
      // The bytes are UTF-8, as the text's third line says; a mark of the QR code's own for that
      // is more than some banking apps can read.
      String bytes = new String(text.getBytes(UTF_8), ISO_8859_1);
      modules = Encoder.encode(bytes, ErrorCorrectionLevel.M).getMatrix();
    } catch (WriterException e) {
      throw new IllegalStateException("could not encode a short text as a QR code", e);
    }
    StringBuilder path = new StringBuilder();
    for (int y = 0; y < modules.getHeight(); y++) {
      for (int x = 0; x < modules.getWidth(); x++) {
        int from = x;
        while (x < modules.getWidth() && modules.get(x, y) == 1) {
          x++;
        }
        if (x > from) {
          path.append('M').append(from + QUIET_ZONE).append(' ').append(y + QUIET_ZONE);
          path.append('h').append(x - from).append("v1H").append(from + QUIET_ZONE).append('z');
        }
      }
    }
    return new GiroCode(text, modules.getWidth() + 2 * QUIET_ZONE, path.toString());
  }
}
