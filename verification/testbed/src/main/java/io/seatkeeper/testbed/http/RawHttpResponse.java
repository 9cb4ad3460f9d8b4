package io.seatkeeper.testbed.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.driver.ResponseParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses an HTTP/1.1 response in place. One thread reads tens of thousands per second, so a header
 * or the body becomes a string only when it is asked for.
 *
 * <p>Supports only what the server uses: fixed-length or chunked bodies, with no trailers, no
 * compression (none is requested) and no upgrade.
 */
public final class RawHttpResponse implements ResponseParser {
  private static final int FIRST_BYTES = 8 * 1024;
  private static final int MAX_BYTES = 256 * 1024 * 1024;
  private static final int NO_CONTENT = 204;
  private static final int NOT_MODIFIED = 304;
  private static final byte[] VERSION = ascii("HTTP/1.1 ");
  private static final byte[] CONTENT_LENGTH = ascii("content-length:");
  private static final byte[] TRANSFER_ENCODING = ascii("transfer-encoding:");
  private static final byte[] CONNECTION = ascii("connection:");
  private static final byte[] ENTITY_TAG = ascii("etag:");
  private static final byte[] CAUSAL_TOKEN = ascii("seatkeeper-token:");
  private static final byte[] RETRY_AFTER = ascii("retry-after:");

  private byte[] bytes = new byte[FIRST_BYTES];
  private ByteBuffer buffer = ByteBuffer.wrap(bytes);
  private int status;
  private int bodyStart;
  private int retryAfterSeconds;
  private int causalTokenAt;
  private int entityTagAt;
  private int connectionAt;

  /** The joined chunks of a chunked body. */
  private @Nullable ByteArrayOutputStream chunks;

  private static byte[] ascii(String text) {
    return text.getBytes(ISO_8859_1);
  }

  @Override
  public void resume(byte[] received) {
    buffer.clear().put(received);
  }

  @Override
  public ByteBuffer buffer() {
    if (!buffer.hasRemaining()) {
      int received = bytes.length;
      bytes = Arrays.copyOf(bytes, 2 * received);
      buffer = ByteBuffer.wrap(bytes).position(received);
    }
    return buffer;
  }

  @Override
  public byte[] receivedBytes() {
    return Arrays.copyOf(bytes, buffer.position());
  }

  @Override
  public boolean isComplete() throws IOException {
    int end = findEnd();
    if (Math.max(end, buffer.position()) >= MAX_BYTES) {
      throw new IOException("a response of more than " + MAX_BYTES + " bytes");
    }
    if (end >= 0 && end < buffer.position()) {
      throw new IOException("more than one response to one request");
    }
    return end == buffer.position();
  }

  /** Reads the head, and returns where the response ends; -1 if that is not known yet. */
  private int findEnd() throws IOException {
    int line = nextLine(0);
    if (line < 0) {
      return -1;
    }
    if (!Arrays.equals(bytes, 0, VERSION.length, VERSION, 0, VERSION.length)) {
      throw new IOException("not an HTTP/1.1 response: " + textAt(0));
    }
    status = numberAt(VERSION.length, 10);
    int length = -1;
    boolean chunked = false;
    chunks = null;
    retryAfterSeconds = -1;
    causalTokenAt = -1;
    entityTagAt = -1;
    connectionAt = -1;
    for (bodyStart = nextLine(line); bodyStart > line + 2; bodyStart = nextLine(line)) {
      if (isHeader(CONTENT_LENGTH, line)) {
        length = numberAt(line + CONTENT_LENGTH.length, 10);
      } else if (isHeader(RETRY_AFTER, line)) {
        retryAfterSeconds = numberAt(line + RETRY_AFTER.length, 10);
      } else if (isHeader(TRANSFER_ENCODING, line)) {
        chunked = textAt(line + TRANSFER_ENCODING.length).equalsIgnoreCase("chunked");
      } else if (isHeader(CAUSAL_TOKEN, line)) {
        causalTokenAt = line + CAUSAL_TOKEN.length;
      } else if (isHeader(ENTITY_TAG, line)) {
        entityTagAt = line + ENTITY_TAG.length;
      } else if (isHeader(CONNECTION, line)) {
        connectionAt = line + CONNECTION.length;
      }
      line = bodyStart;
    }
    if (bodyStart < 0 || status == NO_CONTENT || status == NOT_MODIFIED) {
      return bodyStart;
    }
    if (!chunked && length < 0) {
      throw new IOException("a response without a length");
    }
    return chunked ? joinChunks() : bodyStart + length;
  }

  /** Returns where the chunks end; -1 if some are missing. Copies them only once all are there. */
  private int joinChunks() throws IOException {
    List<ByteBuffer> parts = new ArrayList<>();
    int at = bodyStart;
    int size;
    do {
      int data = nextLine(at);
      size = data < 0 ? 0 : numberAt(at, 16);
      at = data < 0 ? -1 : nextLine(data + size);
      if (at < 0) {
        return -1;
      }
      if (at != data + size + 2) {
        throw new IOException("a chunk does not end where it should");
      }
      parts.add(ByteBuffer.wrap(bytes, data, size));
    } while (size > 0);
    ByteArrayOutputStream joined = new ByteArrayOutputStream(at - bodyStart);
    parts.forEach(part -> joined.write(bytes, part.position(), part.remaining()));
    chunks = joined;
    return at;
  }

  /** Returns the start of the following line; -1 if this one is incomplete. */
  private int nextLine(int from) {
    for (int at = from, end = buffer.position(); at < end; at++) {
      if (bytes[at] == '\n') {
        return at + 1;
      }
    }
    return -1;
  }

  /** Ignores case. The line must be complete, so that its end stops the comparison. */
  private boolean isHeader(byte[] name, int line) {
    for (int letter = 0; letter < name.length; letter++) {
      if ((bytes[line + letter] | 0x20) != name[letter]) {
        return false;
      }
    }
    return true;
  }

  private int numberAt(int from, int radix) throws IOException {
    int start = from;
    while (bytes[start] == ' ') {
      start++;
    }
    long number = 0;
    int at = start;
    for (; Character.digit(bytes[at], radix) >= 0; at++) {
      number = Math.min(MAX_BYTES, number * radix + Character.digit(bytes[at], radix));
    }
    if (at == start) {
      throw new IOException("not a number in a response: " + textAt(from));
    }
    return (int) number;
  }

  /** The rest of a complete line; empty for a position of -1. */
  private String textAt(int from) {
    return from < 0 ? "" : new String(bytes, from, nextLine(from) - from, ISO_8859_1).strip();
  }

  public int status() {
    return status;
  }

  /** Returns a negative value if the header is missing. */
  public int retryAfterSeconds() {
    return retryAfterSeconds;
  }

  /** Empty for none. */
  public String causalToken() {
    return textAt(causalTokenAt);
  }

  public String body() {
    return chunks != null
        ? chunks.toString(UTF_8)
        : new String(bytes, bodyStart, buffer.position() - bodyStart, UTF_8);
  }

  boolean closesConnection() {
    return textAt(connectionAt).equalsIgnoreCase("close");
  }

  /** Returns a copy that outlasts the next response. */
  LoadHttpResponse copy() {
    return new LoadHttpResponse(
        status, textAt(entityTagAt), causalToken(), 1000L * Math.max(0, retryAfterSeconds), body());
  }

  @Override
  public String toString() {
    return status + " " + body();
  }
}
