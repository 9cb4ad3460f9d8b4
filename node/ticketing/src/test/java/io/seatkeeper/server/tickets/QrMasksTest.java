package io.seatkeeper.server.tickets;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.Encoder;
import io.seatkeeper.testsupport.TestSeed;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QrMasksTest {
  private static final int CODES = 300;

  /** Longer than the largest code that fits into longs. */
  private static final int MAX_LENGTH = 400;

  @ParameterizedTest
  @ValueSource(strings = {"0123456789", "0", "https://tickets.example.org/door#AZaz09-_"})
  void shouldEncodeExactlyAsTheLibraryDoes(String alphabet) throws WriterException {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    for (int code = 0; code < CODES; code++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(1 + random.nextInt(MAX_LENGTH), 0, alphabet.length())
          .forEach(at -> text.append(alphabet.charAt(at)));

      assertEncodedAsByTheLibrary(text.toString(), seed);
    }
  }

  @Test
  void shouldEncodeTicketsAsTheLibraryDoesBeforeAndAfterTheTableIsBuilt() throws WriterException {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    for (int code = 0; code < QrMasks.TICKETS_BEFORE_TABLE + CODES; code++) {
      StringBuilder text = new StringBuilder("1");
      random.ints(200, 0, 10).forEach(text::append);
      assertEncodedAsByTheLibrary(text.toString(), seed);
    }
  }

  private static void assertEncodedAsByTheLibrary(String text, long seed) throws WriterException {
    assertThat(QrMasks.encode(text).toString())
        .as("%s, again with -Dseatkeeper.seed=%d", text, seed)
        .isEqualTo(Encoder.encode(text, ErrorCorrectionLevel.M).getMatrix().toString());
  }
}
