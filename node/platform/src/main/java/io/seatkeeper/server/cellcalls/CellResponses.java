package io.seatkeeper.server.cellcalls;

import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.vertx.core.buffer.Buffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The responses of all cells to one HTTP request, the primary cell's first. Reading them fails if
 * any cell has failed.
 */
public record CellResponses(List<Buffer> bodies, List<Problem> errors) {
  /** Marks a request for one cell's part, whose response may add what the merge needs. */
  public static final String PART_HEADER = "seatkeeper-cell-part";

  /** Drops the errors with a code, unless every cell has responded with it. */
  public CellResponses ignoring(Enum<?> code) {
    List<Problem> others =
        errors.stream().filter(error -> !error.code().equals(code.name())).toList();
    return bodies.isEmpty() && others.isEmpty() ? this : new CellResponses(bodies, others);
  }

  /**
   * Throws the error with the highest status: a cell that is down may have what the others lack.
   */
  public List<Buffer> requireAll() {
    if (!errors.isEmpty()) {
      throw Collections.max(errors, Comparator.comparingInt(Problem::status)).toException();
    }
    return bodies;
  }

  public <T extends Record> List<T> parse(Class<T> type) {
    return requireAll().stream()
        .map(body -> Json.lenientType(type).fromJson(body.getBytes()))
        .toList();
  }

  /**
   * The response of the one cell that has a resource. Other cells' failures matter only if none has
   * it.
   */
  public <T extends Record> T parseOnly(Class<T> type, ProblemCode unknownCode) {
    CellResponses relevant =
        bodies.isEmpty()
            ? ignoring(unknownCode).ignoring(ProblemCode.CELL_UNAVAILABLE)
            : new CellResponses(bodies, List.of());
    return relevant.parse(type).getFirst();
  }

  public List<String> unreachableCells() {
    return errors.stream()
        .filter(error -> error.code().equals(ProblemCode.CELL_UNAVAILABLE.name()))
        .flatMap(error -> Objects.requireNonNull(error.objects()).stream())
        .toList();
  }
}
