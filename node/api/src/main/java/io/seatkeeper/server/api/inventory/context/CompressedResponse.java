package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPOutputStream;

/** Compresses responses for phones on slow networks, where it is worthwhile. */
public final class CompressedResponse {
  private static final int MIN_BYTES = 1024;

  private CompressedResponse() {}

  public static ApiResponse of(Exchange exchange, byte[] json) {
    String accepted = exchange.header(HttpHeaders.ACCEPT_ENCODING);
    if (json.length < MIN_BYTES || accepted == null || !accepted.contains("gzip")) {
      return ApiResponse.json(200, json);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(json.length / 3);
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ApiResponse.json(200, bytes.toByteArray()).withHeader("content-encoding", "gzip");
  }
}
