package io.seatkeeper.server.exchange;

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
  public static final int MAX_PACKED_BYTES = 64 << 20;

  /** The {@code Content-Encoding} of compressed bodies. */
  public static final String PACKED = "gzip";

  private final int mostBytes;
  private final BodyBudget budget;
  private final @Nullable BodyCompressor bodyCompressor;
  private final List<byte[]> pieces = new ArrayList<>(1);
  private long arrived;
  private long taken;

  /** Creates a buffer that stores the body as received. */
  public BodyBuffer(int mostBytes, BodyBudget budget) {
    this(mostBytes, budget, null);
  }

  private BodyBuffer(int mostBytes, BodyBudget budget, @Nullable BodyCompressor bodyCompressor) {
    this.mostBytes = mostBytes;
    this.budget = budget;
    this.bodyCompressor = bodyCompressor;
  }

  /** Creates a buffer that stores the body in gzip. */
  public static BodyBuffer packed(HttpServerRequest request, int mostBytes, BodyBudget budget) {
    return isPacked(request)
        ? new BodyBuffer(Math.min(mostBytes, MAX_PACKED_BYTES), budget)
        : new BodyBuffer(mostBytes, budget, new BodyCompressor());
  }

  public static boolean isPacked(HttpServerRequest request) {
    return PACKED.equalsIgnoreCase(request.getHeader(HttpHeaders.CONTENT_ENCODING));
  }

  /** Appends a chunk; returns the problem if that exceeds a limit, and otherwise null. */
  public @Nullable Problem add(Buffer chunk) {
    arrived += chunk.length();
    if (arrived > mostBytes) {
      return tooLarge(mostBytes);
    }
    byte[] bytes = chunk.getBytes();
    return keep(bodyCompressor == null ? bytes : bodyCompressor.pack(bytes));
  }

  private @Nullable Problem keep(byte[] piece) {
    if (bodyCompressor != null && taken + piece.length > MAX_PACKED_BYTES) {
      return tooLarge(MAX_PACKED_BYTES);
    }
    if (!budget.take(taken, piece.length)) {
      return Problems.overloaded(1);
    }
    taken += piece.length;
    append(piece);
    return null;
  }

  private void append(byte[] piece) {
    if (piece.length > 0) {
      pieces.add(piece);
    }
  }

  /**
   * Returns the complete body in chunks: joining a large one would double its memory and block the
   * event loop. An empty body has none, even if compressed.
   */
  public List<byte[]> pieces() {
    if (bodyCompressor != null && arrived > 0) {
      append(bodyCompressor.finish());
    }
    return List.copyOf(pieces);
  }

  public static byte[] joined(List<byte[]> pieces) {
    byte[] whole = new byte[pieces.stream().mapToInt(piece -> piece.length).sum()];
    int at = 0;
    for (byte[] piece : pieces) {
      System.arraycopy(piece, 0, whole, at, piece.length);
      at += piece.length;
    }
    return whole;
  }

  /** Discards the body and returns its memory to the budget. */
  public void release() {
    budget.giveBack(taken);
    taken = 0;
    pieces.clear();
  }

  static Problem tooLarge(int mostBytes) {
    return Problem.of(
        ProblemCode.BODY_TOO_LARGE,
        "The body is larger than the maximum of "
            + (mostBytes >> 20)
            + " MiB for this request. Send less at once.");
  }
}
