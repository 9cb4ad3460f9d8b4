package io.seatkeeper.server.api.bodies;

import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.vertx.core.http.HttpHeaders;

/** Compresses responses for phones on slow networks, where it is worthwhile. */
public final class CompressedResponse {
  private static final int MIN_BYTES = 1024;

  private CompressedResponse() {}

  public static ApiResponse of(Exchange exchange, byte[] json) {
    String acceptEncoding = exchange.header(HttpHeaders.ACCEPT_ENCODING);
    if (json.length < MIN_BYTES || !Gzip.isAccepted(acceptEncoding)) {
      return ApiResponse.json(200, json);
    }
    return ApiResponse.json(200, Gzip.compress(json)).withHeader("content-encoding", "gzip");
  }
}
