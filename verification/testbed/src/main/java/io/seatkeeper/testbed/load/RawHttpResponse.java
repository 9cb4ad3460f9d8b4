package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.driver.ResponseParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A raw HTTP response, scanned only for the fields that a sale needs. One thread reads tens of
 * thousands per second, and parsing them into objects would take most of its time.
 */
public final class RawHttpResponse implements ResponseParser {
  private static final int MAX_BYTES = 64 * 1024;
  private static final int STATUS_AT = "HTTP/1.1 ".length();
  private static final byte[] CONTENT_LENGTH = "content-length:".getBytes(ISO_8859_1);
  private static final byte[] RETRY_AFTER = "retry-after:".getBytes(ISO_8859_1);
  private static final byte[] LABEL = "\"label\":\"".getBytes(ISO_8859_1);
  private static final byte[] HOLD_TOKEN = "\"holdToken\":\"".getBytes(ISO_8859_1);

  private final byte[] bytes = new byte[MAX_BYTES];
  private final ByteBuffer buffer = ByteBuffer.wrap(bytes);
  private int status;
  private int retryAfterSeconds;
  private int bodyStart;

  @Override
  public ByteBuffer resumeBuffer(byte[] begun) {
    return buffer.clear().put(begun);
  }

  @Override
  public byte[] receivedBytes() {
    return Arrays.copyOf(bytes, buffer.position());
  }

  @Override
  public boolean isComplete() throws IOException {
    int end = buffer.position();
    int contentLength = -1;
    retryAfterSeconds = -1;
    for (int at = STATUS_AT; at < end; at++) {
      if (bytes[at] != '\n') {
        continue;
      }
      int line = at + 1;
      if (line + 1 < end && bytes[line] == '\r') {
        return hasBody(line + 2, contentLength, end);
      }
      if (isHeaderAt(CONTENT_LENGTH, line, end)) {
        contentLength = parseNumber(line + CONTENT_LENGTH.length, end);
      } else if (isHeaderAt(RETRY_AFTER, line, end)) {
        retryAfterSeconds = parseNumber(line + RETRY_AFTER.length, end);
      }
    }
    return checkRoomForMore(end);
  }

  private boolean hasBody(int start, int contentLength, int end) throws IOException {
    if (contentLength < 0) {
      throw new IOException("an answer without a length");
    }
    if (start + contentLength < end) {
      throw new IOException("more than one answer to one request");
    }
    bodyStart = start;
    status = parseNumber(STATUS_AT, STATUS_AT + 3);
    return start + contentLength == end || checkRoomForMore(end);
  }

  private static boolean checkRoomForMore(int end) throws IOException {
    if (end == MAX_BYTES) {
      throw new IOException("an answer of more than " + MAX_BYTES + " bytes");
    }
    return false;
  }

  private int parseNumber(int from, int end) {
    int number = 0;
    for (int at = from; at < end && bytes[at] != '\r'; at++) {
      if (bytes[at] >= '0' && bytes[at] <= '9') {
        number = number * 10 + bytes[at] - '0';
      }
    }
    return number;
  }

  /** Whether a header begins at a place, in whichever case. */
  private boolean isHeaderAt(byte[] name, int place, int end) {
    if (place + name.length > end) {
      return false;
    }
    for (int letter = 0; letter < name.length; letter++) {
      if ((bytes[place + letter] | 0x20) != name[letter]) {
        return false;
      }
    }
    return true;
  }

  public int status() {
    return status;
  }

  /** Returns a negative value if the header is missing. */
  int retryAfterSeconds() {
    return retryAfterSeconds;
  }

  /**
   * The hold token that the response gives.
   *
   * @throws IOException when there is none in it
   */
  public byte[] holdToken() throws IOException {
    int from = indexAfter(HOLD_TOKEN, bodyStart);
    return Arrays.copyOfRange(bytes, from, endOfText(from));
  }

  /**
   * The labels of the first places that the response names, in their order.
   *
   * @throws IOException when there are fewer in it
   */
  public List<String> labels(int count) throws IOException {
    List<String> labels = new ArrayList<>(count);
    int from = bodyStart;
    for (int number = 0; number < count; number++) {
      from = indexAfter(LABEL, from);
      labels.add(new String(bytes, from, endOfText(from) - from, UTF_8));
    }
    return labels;
  }

  /**
   * The first string in the body that follows a prefix, such as {@code "order":"}.
   *
   * @throws IOException when there is none
   */
  public String stringAfter(byte[] prefix) throws IOException {
    int from = indexAfter(prefix, bodyStart);
    return new String(bytes, from, endOfText(from) - from, UTF_8);
  }

  /** The value of a header whose name is given in lower case, with its colon; empty for none. */
  public String header(byte[] name) {
    for (int at = STATUS_AT; at < bodyStart; at++) {
      if (bytes[at] == '\n' && isHeaderAt(name, at + 1, bodyStart)) {
        int from = at + 1 + name.length;
        int to = from;
        while (bytes[to] != '\r') {
          to++;
        }
        return new String(bytes, from, to - from, ISO_8859_1).strip();
      }
    }
    return "";
  }

  public boolean bodyContains(byte[] text) {
    return indexOf(text, bodyStart) >= 0;
  }

  @Override
  public String toString() {
    return status + " " + new String(bytes, bodyStart, buffer.position() - bodyStart, UTF_8);
  }

  private int indexAfter(byte[] text, int from) throws IOException {
    int found = indexOf(text, from);
    if (found < 0) {
      throw new IOException("an answer without " + new String(text, UTF_8));
    }
    return found + text.length;
  }

  private int indexOf(byte[] text, int from) {
    int last = buffer.position() - text.length;
    for (int at = from; at <= last; at++) {
      if (bytes[at] == text[0]
          && Arrays.equals(bytes, at, at + text.length, text, 0, text.length)) {
        return at;
      }
    }
    return -1;
  }

  private int endOfText(int from) {
    int to = from;
    while (to < buffer.position() && bytes[to] != '"') {
      to++;
    }
    return to;
  }
}
