package io.seatkeeper.server.cellcalls;

import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * A blocking call to cells. It throws the handler's own error, or 503 with the name of a cell that
 * does not respond. Only the methods that say so omit such a cell instead.
 */
public final class CellCall<Q extends Record, R extends Record> {
  private final Cells cells;
  private final String name;
  private final Class<Q> requestType;
  private final Class<R> responseType;
  private final Handler<Q, R> handler;

  /** Computes one cell's response. */
  @FunctionalInterface
  public interface Handler<Q, R> {
    R handle(Q request) throws InterruptedException;
  }

  /** A request or response without content. */
  public record Empty() {}

  CellCall(
      Cells cells,
      String name,
      Class<Q> requestType,
      Class<R> responseType,
      Handler<Q, R> handler) {
    this.cells = cells;
    this.name = name;
    this.requestType = requestType;
    this.responseType = responseType;
    this.handler = handler;
  }

  /** Runs on the leader of the primary cell's catalogue. */
  public R onPrimary(Q request) throws InterruptedException {
    CellDirectory directory = cells.directory();
    boolean here = !directory.isDivided() || (directory.isPrimary() && cells.isCatalogueLedHere());
    return here ? handler.handle(request) : send(directory.primary(), request).value;
  }

  /**
   * Runs on this node if it is in the cell, and otherwise on the leader of the cell's catalogue.
   */
  public R on(Cell cell, Q request) throws InterruptedException {
    return call(cell, request).value;
  }

  /** Runs in the cell with a number, such as an event's home. */
  public R on(int cell, Q request) throws InterruptedException {
    return cell == cells.here() ? handler.handle(request) : on(cells.numbered(cell), request);
  }

  /**
   * @param settledMillis see {@link CellMoves#settledMillis}
   */
  private record Response<R>(R value, long settledMillis) {}

  private Response<R> call(Cell cell, Q request) throws InterruptedException {
    return cell.number() == cells.directory().self()
        ? new Response<>(handler.handle(request), cells.moves().settledMillis())
        : send(cell, request);
  }

  /** Runs in every cell that may have events, and again if a group has moved meanwhile. */
  public List<R> onAll(Q request) throws InterruptedException {
    if (!cells.directory().isDivided()) {
      return List.of(handler.handle(request));
    }
    TimeSource time = cells.time();
    long deadline = time.nanos() + CellMoves.TIMEOUT.toNanos();
    do {
      long beganNanos = time.nanos();
      List<Response<R>> responses = new ArrayList<>();
      for (Cell cell : cells.directory().active()) {
        responses.add(call(cell, request));
      }
      long elapsedMillis = Duration.ofNanos(time.nanos() - beganNanos).toMillis();
      if (responses.stream().allMatch(response -> response.settledMillis >= elapsedMillis)) {
        return responses.stream().map(Response::value).toList();
      }
      time.sleep(CellMoves.RETRY_INTERVAL);
    } while (time.nanos() - deadline < 0);
    throw CellMoves.unsettled();
  }

  /** Like {@link #onAll}, but omits the cells that fail, and ignores moves. */
  public Collection<R> onAllReachable(Q request) throws InterruptedException {
    return cells.hasEventsElsewhere()
        ? onReachable(cells.directory().active(), request).values()
        : List.of(handler.handle(request));
  }

  /** Runs in all other cells, also those that are still joining, and omits those that fail. */
  public Collection<R> onOthers(Q request) throws InterruptedException {
    return onReachable(cells.directory().others(), request).values();
  }

  /** Runs in the {@link Cells#otherHomes}, and omits those that fail. Keyed by cell number. */
  public Map<Integer, R> onOtherHomes(Q request) throws InterruptedException {
    Map<Integer, R> responses = new LinkedHashMap<>();
    onReachable(cells.directory().others().stream().filter(Cell::active).toList(), request)
        .forEach((cell, response) -> responses.put(cell.number(), response));
    return responses;
  }

  /** Runs in several cells at once, and omits those that fail. For hints and notifications only. */
  public Map<Cell, R> onReachable(List<Cell> targets, Q request) throws InterruptedException {
    Map<Cell, FutureTask<R>> calls = new LinkedHashMap<>();
    targets.forEach(cell -> calls.put(cell, new FutureTask<>(() -> on(cell, request))));
    calls.values().forEach(Thread::startVirtualThread);
    Map<Cell, R> responses = new LinkedHashMap<>();
    for (Map.Entry<Cell, FutureTask<R>> call : calls.entrySet()) {
      try {
        responses.put(call.getKey(), call.getValue().get());
      } catch (ExecutionException e) {
        // Logs the failure if it is unexpected.
        var _ = Problems.of(e);
      }
    }
    return responses;
  }

  private Response<R> send(Cell cell, Q request) throws InterruptedException {
    byte[] message = cells.registry().channels().call(cell, name, encode(requestType, request));
    if (message == null) {
      throw Cells.unavailable(cell).toException();
    }
    PeerReader response = new PeerReader(message);
    if (!response.bool()) {
      throw Json.lenientType(Problem.class).fromJson(response.bytes()).toException();
    }
    return new Response<>(decode(responseType, response.bytes()), response.number());
  }

  byte[] handle(byte[] request) throws InterruptedException {
    try {
      R response = handler.handle(decode(requestType, request));
      return new PeerWriter()
          .bool(true)
          .bytes(encode(responseType, response))
          .number(cells.moves().settledMillis())
          .toBytes();
    } catch (PeerRejectedException notLeader) {
      throw notLeader;
    } catch (RuntimeException e) {
      return new PeerWriter().bool(false).bytes(Problems.of(e).toJson()).toBytes();
    }
  }

  /** The JSON library cannot bind a record without components. */
  private static <T> byte[] encode(Class<T> type, T value) {
    return type == Empty.class ? new byte[0] : Json.type(type).toJsonBytes(value);
  }

  private static <T> T decode(Class<T> type, byte[] bytes) {
    return type == Empty.class ? type.cast(new Empty()) : Json.lenientType(type).fromJson(bytes);
  }
}
