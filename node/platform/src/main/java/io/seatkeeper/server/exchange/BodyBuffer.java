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
  /** What a packed body may take. */
  public static final int MAX_PACKED_BYTES = 64 << 20;

  /** The encoding of packed bodies, as the header Content-Encoding names it. */
  public static final String PACKED = "gzip";

  private final int mostBytes;
  private final BodyBudget budget;
  private final @Nullable BodyCompressor bodyCompressor;
  private final List<byte[]> pieces = new ArrayList<>(1);
  private long arrived;
  private long taken;

  /** A body that is kept as it comes. */
  public BodyBuffer(int mostBytes, BodyBudget budget) {
    this(mostBytes, budget, null);
  }

  private BodyBuffer(int mostBytes, BodyBudget budget, @Nullable BodyCompressor bodyCompressor) {
    this.mostBytes = mostBytes;
    this.budget = budget;
    this.bodyCompressor = bodyCompressor;
  }

  /** The body of a request that is kept packed. */
  public static BodyBuffer packed(HttpServerRequest request, int mostBytes, BodyBudget budget) {
    return isPacked(request)
        ? new BodyBuffer(Math.min(mostBytes, MAX_PACKED_BYTES), budget)
        : new BodyBuffer(mostBytes, budget, new BodyCompressor());
  }

  /** Whether a request says that its body comes packed. */
  public static boolean isPacked(HttpServerRequest request) {
    return PACKED.equalsIgnoreCase(request.getHeader(HttpHeaders.CONTENT_ENCODING));
  }

  /** Adds what comes next; what speaks against it, or null. */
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
   * All of it, once it has arrived, in the pieces in which it was kept: to join a long body would
   * take its memory twice, and the event loop's time. None for a body without a byte, packed or
   * not.
   */
  public List<byte[]> pieces() {
    if (bodyCompressor != null && arrived > 0) {
      append(bodyCompressor.finish());
    }
    return List.copyOf(pieces);
  }

  /** Pieces as one, for whoever needs that. */
  public static byte[] joined(List<byte[]> pieces) {
    byte[] whole = new byte[pieces.stream().mapToInt(piece -> piece.length).sum()];
    int at = 0;
    for (byte[] piece : pieces) {
      System.arraycopy(piece, 0, whole, at, piece.length);
      at += piece.length;
    }
    return whole;
  }

  /** Gives back what it took of the budget, and forgets it. */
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
