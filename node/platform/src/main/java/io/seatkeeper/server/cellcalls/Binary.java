package io.seatkeeper.server.cellcalls;

import io.avaje.jsonb.Json;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * Bytes in a call between cells. They are split, because the JSON parser limits a string's length.
 */
@Json
public record Binary(List<String> base64) {
  private static final int CHUNK_BYTES = 16 * 1024;

  public static Binary of(byte[] bytes) {
    List<String> chunks = new ArrayList<>();
    for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
      chunks.add(
          Base64.getEncoder()
              .encodeToString(
                  Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK_BYTES))));
    }
    return new Binary(chunks);
  }

  public byte[] toBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    base64.forEach(chunk -> bytes.writeBytes(Base64.getDecoder().decode(chunk)));
    return bytes.toByteArray();
  }
}
