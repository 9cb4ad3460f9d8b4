package io.seatkeeper.server.requests.bodies;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.seatkeeper.server.budget.BodyBudget;
import io.vertx.core.buffer.Buffer;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class BodyBufferTest {
  private static final int CHUNK_BYTES = 16 * 1024;
  private static final int MAX_BYTES = 64 << 20;

  private static BodyBuffer body() {
    return new BodyBuffer(MAX_BYTES, new BodyBudget(4L * MAX_BYTES));
  }

  @Test
  void shouldJoinChunks() {
    BodyBuffer bodyBuffer = body();
    for (String piece : new String[] {"one ", "", "two ", "three"}) {
      assertThat(bodyBuffer.add(Buffer.buffer(piece))).isNull();
    }

    assertThat(
            String.join(
                "", bodyBuffer.chunks().stream().map(piece -> new String(piece, UTF_8)).toList()))
        .isEqualTo("one two three");
  }

  @Test
  void shouldCopyALongBodyOnce() {
    BodyBuffer bodyBuffer = body();
    Buffer chunk = Buffer.buffer(new byte[CHUNK_BYTES]);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int arrived = 0; arrived < MAX_BYTES; arrived += CHUNK_BYTES) {
      bodyBuffer.add(chunk);
    }
    List<byte[]> whole = bodyBuffer.chunks();
    long taken = threads.getCurrentThreadAllocatedBytes() - before;

    assertThat(whole.stream().mapToInt(piece -> piece.length).sum()).isEqualTo(MAX_BYTES);
    assertThat(taken).isLessThan(5L * MAX_BYTES / 4);
  }
}
