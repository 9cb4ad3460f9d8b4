package io.seatkeeper.testbed.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class RawHttpResponseTest {
  private static final String BODY = "{\"holdToken\":\"abc-_1\",\"remainingMillis\":5}";
  private static final String TOKEN =
      "HTTP/1.1 201 Created\r\nContent-Type: application/json\r\ncontent-length: 42\r\n\r\n" + BODY;
  private static final String BUSY =
      "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 12\r\nContent-Length: 2\r\n\r\n{}";

  private final RawHttpResponse answer = new RawHttpResponse();

  @Test
  void shouldReadTheStatusAndTheBody() throws IOException {
    assertThat(read(TOKEN)).isTrue();
    assertThat(answer.status()).isEqualTo(201);
    assertThat(answer.body()).isEqualTo(BODY);
    assertThat(answer.retryAfterSeconds()).isNegative();
  }

  @Test
  void shouldFindRetryAfter() throws IOException {
    assertThat(read(BUSY)).isTrue();
    assertThat(answer.status()).isEqualTo(503);
    assertThat(answer.retryAfterSeconds()).isEqualTo(12);
  }

  @Test
  void shouldReadAFragmentedResponse() throws IOException {
    for (int first = 0; first < TOKEN.length(); first++) {
      assertThat(read(TOKEN.substring(0, first))).isFalse();
      byte[] firstBytes = answer.receivedBytes();
      assertThat(read(BUSY)).isTrue();

      answer.resume(firstBytes);
      answer.buffer().put(TOKEN.substring(first).getBytes(ISO_8859_1));

      assertThat(answer.isComplete()).isTrue();
      assertThat(answer.body()).isEqualTo(BODY);
    }
  }

  @Test
  void shouldNotMistakeTwoResponsesForOne() {
    assertThatExceptionOfType(IOException.class).isThrownBy(() -> read(BUSY + BUSY));
  }

  private boolean read(String text) throws IOException {
    answer.resume(text.getBytes(ISO_8859_1));
    return answer.isComplete();
  }
}
