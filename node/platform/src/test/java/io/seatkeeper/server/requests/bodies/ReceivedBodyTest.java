package io.seatkeeper.server.requests.bodies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.problem.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReceivedBodyTest {
  private static final int MAX_BYTES = 3 << 20;

  /** As they may come: the end of gzip, which says its length, is in two of them. */
  private static List<byte[]> pieces(byte[] whole) {
    int end = whole.length - 2;
    return List.of(
        Arrays.copyOf(whole, 10),
        Arrays.copyOfRange(whole, 10, end),
        Arrays.copyOfRange(whole, end, whole.length));
  }

  @Test
  void shouldReadGzipOfSeveralPartsToItsEnd() throws IOException {
    ReceivedBody body =
        new ReceivedBody(
            List.of(Gzip.compress(new byte[1_000]), Gzip.compress(new byte[2_000])), true);

    try (InputStream whole = body.open()) {
      assertThat(whole.readAllBytes()).hasSize(3_000);
    }
  }

  @Test
  void shouldRejectABodyThatIsTooLongDecompressed() throws IOException {
    ReceivedBody body = new ReceivedBody(pieces(Gzip.compress(new byte[MAX_BYTES + 1])), true);

    assertThatThrownBy(() -> body.requireAtMost(MAX_BYTES))
        .isInstanceOf(ProblemException.class)
        .hasMessageContaining("3 MiB");
  }

  @Test
  void shouldAcceptABodyOfExactlyTheMaxLength() throws IOException {
    ReceivedBody body = new ReceivedBody(pieces(Gzip.compress(new byte[MAX_BYTES])), true);

    assertThatCode(() -> body.requireAtMost(MAX_BYTES)).doesNotThrowAnyException();
  }

  @Test
  void shouldLeaveDamagedBodiesToTheirReader() throws IOException {
    byte[] sound = Gzip.compress(new byte[1000]);
    byte[] cut = Arrays.copyOf(sound, sound.length - 3);
    Arrays.fill(cut, cut.length - 4, cut.length, (byte) 0x7F);
    ReceivedBody body = new ReceivedBody(pieces(cut), true);

    assertThatCode(() -> body.requireAtMost(MAX_BYTES)).doesNotThrowAnyException();
  }
}
