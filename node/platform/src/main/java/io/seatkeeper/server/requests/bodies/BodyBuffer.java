package io.seatkeeper.server.requests.bodies;

import io.seatkeeper.server.budget.BodyBudget;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a request body as it arrives, within its own limit and the limit for all bodies.
 *
 * <p>A potentially large body is kept in gzip: as received, or compressed here chunk by chunk.
 */
public final class BodyBuffer {
  public static final int MAX_COMPRESSED_BYTES = 64 << 20;

  /** The {@code Content-Encoding} of compressed bodies. */
  public static final String GZIP = "gzip";

  private final int maxBytes;
  private final BodyBudget budget;
  private final @Nullable BodyCompressor bodyCompressor;
  private final List<byte[]> chunks = new ArrayList<>(1);
  private long receivedBytes;
  private long reservedBytes;

  /** Creates a buffer that stores the body as received. */
  public BodyBuffer(int maxBytes, BodyBudget budget) {
    this(maxBytes, budget, null);
  }

  private BodyBuffer(int maxBytes, BodyBudget budget, @Nullable BodyCompressor bodyCompressor) {
    this.maxBytes = maxBytes;
    this.budget = budget;
    this.bodyCompressor = bodyCompressor;
  }

  /** Creates a buffer that stores the body in gzip. */
  public static BodyBuffer compressed(HttpServerRequest request, int maxBytes, BodyBudget budget) {
    return isGzipped(request)
        ? new BodyBuffer(Math.min(maxBytes, MAX_COMPRESSED_BYTES), budget)
        : new BodyBuffer(maxBytes, budget, new BodyCompressor());
  }

  public static boolean isGzipped(HttpServerRequest request) {
    return GZIP.equalsIgnoreCase(request.getHeader(HttpHeaders.CONTENT_ENCODING));
  }

  /** Appends a chunk; returns the problem if that exceeds a limit, and otherwise null. */
  public @Nullable Problem add(Buffer chunk) {
    receivedBytes += chunk.length();
    if (receivedBytes > maxBytes) {
      return tooLarge(maxBytes);
    }
    byte[] bytes = chunk.getBytes();
    return store(bodyCompressor == null ? bytes : bodyCompressor.compress(bytes));
  }

  private @Nullable Problem store(byte[] piece) {
    if (bodyCompressor != null && reservedBytes + piece.length > MAX_COMPRESSED_BYTES) {
      return tooLarge(MAX_COMPRESSED_BYTES);
    }
    if (!budget.tryAcquire(reservedBytes, piece.length)) {
      return Problems.overloaded(1);
    }
    reservedBytes += piece.length;
    append(piece);
    return null;
  }

  private void append(byte[] piece) {
    if (piece.length > 0) {
      chunks.add(piece);
    }
  }

  /**
   * Returns the complete body in chunks: joining a large one would double its memory and block the
   * event loop. An empty body has none, even if compressed.
   */
  public List<byte[]> chunks() {
    if (bodyCompressor != null && receivedBytes > 0) {
      append(bodyCompressor.finish());
    }
    return List.copyOf(chunks);
  }

  public static byte[] concatenate(List<byte[]> pieces) {
    byte[] result = new byte[pieces.stream().mapToInt(piece -> piece.length).sum()];
    int at = 0;
    for (byte[] piece : pieces) {
      System.arraycopy(piece, 0, result, at, piece.length);
      at += piece.length;
    }
    return result;
  }

  /** Discards the body and returns its memory to the budget. */
  public void release() {
    budget.release(reservedBytes);
    reservedBytes = 0;
    chunks.clear();
  }

  public static Problem tooLarge(int maxBytes) {
    return Problem.of(
        ProblemCode.BODY_TOO_LARGE,
        "The body is larger than the maximum of "
            + (maxBytes >> 20)
            + " MiB for this request. Send less at once.");
  }
}
