package io.seatkeeper.replication.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditBlockTest {
  private static final int COUNT_AT = 32;
  private static final AuditBlock BLOCK =
      new AuditBlock(
          7,
          8,
          9,
          10,
          List.of(
              new EventChanged(1, 11, EventFact.CREATED, ""),
              new EventChanged(1, 12, EventFact.UPDATED, "name")));

  private static byte[] body() {
    ByteBuffer sealed = BLOCK.seal(HashChainLink.START).bytes();
    byte[] body = new byte[sealed.limit() - 4 - HashChainLink.BYTES];
    sealed.get(4, body);
    return body;
  }

  private static void assertUnreadable(byte[] body) {
    assertThatExceptionOfType(UnreadableException.class)
        .isThrownBy(() -> AuditBlock.read(ByteBuffer.wrap(body)));
  }

  @Test
  void shouldReadTheBlockThatWasSealed() {
    assertThat(AuditBlock.read(ByteBuffer.wrap(body()))).isEqualTo(BLOCK);
  }

  @Test
  void shouldRejectABlockThatIsCutShort() {
    byte[] body = body();
    for (int length = 0; length < body.length; length++) {
      assertUnreadable(Arrays.copyOf(body, length));
    }
  }

  /** A count of two thousand millions once had room made for as many changes. */
  @Test
  void shouldRejectAnotherNumberOfChanges() {
    for (int changes : new int[] {Integer.MAX_VALUE, 3, 1, -1}) {
      byte[] body = body();
      ByteBuffer.wrap(body).putInt(COUNT_AT, changes);

      assertUnreadable(body);
    }
  }

  @Test
  void shouldRejectAChangeThatGoesBeyondTheBlock() {
    for (int length : new int[] {Integer.MAX_VALUE, -1}) {
      byte[] body = body();
      ByteBuffer.wrap(body).putInt(COUNT_AT + 4, length);

      assertUnreadable(body);
    }
  }
}
