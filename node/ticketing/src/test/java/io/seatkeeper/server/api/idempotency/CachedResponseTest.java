package io.seatkeeper.server.api.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.api.idempotency.IdempotencyCache.Bounds;
import io.seatkeeper.server.requests.ApiResponse;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import org.junit.jupiter.api.Test;

/** How the idempotency cache stores responses, and which it evicts. */
class CachedResponseTest {
  private static final ApiResponse ANSWER =
      ApiResponse.json(201, "{\"secret\":\"whsec_1\"}".getBytes(UTF_8)).withHeader("etag", "7");

  /** Each has 10 bytes, and was stored at the time of its revision. */
  private static final List<StoredDocument> STORED =
      Stream.of(2, 4, 1, 3)
          .map(at ->
              new StoredDocument("main", "response/" + at, at, at, Bytes.copyOf(new byte[10])))
          .toList();

  private static List<Long> evicted(long oldest, int responses, long bytes) {
    return IdempotencyCache.selectForEviction(STORED, oldest, new Bounds(responses, bytes)).stream()
        .map(StoredDocument::revision)
        .toList();
  }

  @Test
  void shouldDecryptASealedResponse() throws Exception {
    byte[] key = new byte[32];

    assertThat(EncryptedResponse.decrypt(EncryptedResponse.encrypt(ANSWER, key), key))
        .isEqualTo(ANSWER);
  }

  @Test
  void shouldNotDecryptWithAnotherKey() throws Exception {
    byte[] key = new byte[32];
    byte[] sealed = EncryptedResponse.encrypt(ANSWER, key);
    key[0] = 1;

    assertThatThrownBy(() -> EncryptedResponse.decrypt(sealed, key))
        .isInstanceOf(AEADBadTagException.class);
  }

  @Test
  void shouldEvictExpiredResponses() {
    assertThat(evicted(2, 10, 100)).containsExactly(1L);
  }

  @Test
  void shouldEvictTheOldestBeyondEitherBound() {
    assertThat(evicted(0, 4, 40)).isEmpty();
    assertThat(evicted(0, 2, 40)).containsExactly(2L, 1L);
    assertThat(evicted(0, 4, 39)).containsExactly(1L);
  }
}
