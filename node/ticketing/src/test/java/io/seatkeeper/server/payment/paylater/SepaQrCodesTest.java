package io.seatkeeper.server.payment.paylater;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.ChecksumException;
import com.google.zxing.FormatException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.BankTransfer;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.GiroCode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SepaQrCodesTest {
  private static final int QUIET_ZONE = 4;
  private static final Pattern BAR = Pattern.compile("M(\\d+) (\\d+)h(\\d+)v1H(\\d+)z");

  private static BankTransfer to(@Nullable String iban) {
    return new BankTransfer(7, "Théâtre du Łuk", iban, null, "Sort code 1", null);
  }

  /** What a banking app reads in the picture. */
  private static String read(GiroCode code) throws FormatException, ChecksumException {
    BitMatrix modules = new BitMatrix(code.size() - 2 * QUIET_ZONE);
    Matcher bars = BAR.matcher(code.path());
    while (bars.find()) {
      int x = Integer.parseInt(bars.group(1)) - QUIET_ZONE;
      int y = Integer.parseInt(bars.group(2)) - QUIET_ZONE;
      modules.setRegion(x, y, Integer.parseInt(bars.group(3)), 1);
    }
    return new Decoder().decode(modules).getText();
  }

  @Test
  void shouldFillInATransferInEuros() throws FormatException, ChecksumException {
    GiroCode code =
        Objects.requireNonNull(
            SepaQrCodes.forTransfer(to("DE02120300000000202051"), "EUR", 9305, "K7Q2-9XFD"));

    assertThat(read(code).split("\n", -1))
        .containsExactly(
            "BCD",
            "002",
            "1",
            "SCT",
            "",
            "Théâtre du Łuk",
            "DE02120300000000202051",
            "EUR93.05",
            "",
            "",
            "K7Q2-9XFD");
  }

  @Test
  void shouldHaveNoCodeWithoutEurosOrAnIban() {
    assertThat(SepaQrCodes.forTransfer(to("DE02120300000000202051"), "CHF", 9305, "K7Q2-9XFD"))
        .isNull();
    assertThat(SepaQrCodes.forTransfer(to(null), "EUR", 9305, "K7Q2-9XFD")).isNull();
  }
}
