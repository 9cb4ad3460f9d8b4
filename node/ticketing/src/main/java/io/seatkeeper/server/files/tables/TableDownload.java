package io.seatkeeper.server.files.tables;

import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RequestAborter;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams a table to the client in chunks, generated as fast as the client reads them. */
public final class TableDownload {
  private static final Logger LOG = LoggerFactory.getLogger(TableDownload.class);
  private static final long STALL_TIMEOUT_MILLIS = 30_000;

  private final Exchange exchange;
  private final HttpServerResponse response;
  private final Download table;
  private final Runnable onEnd;
  private final Context context;
  private long timer;
  private boolean generating;
  private boolean ended;

  private TableDownload(Exchange exchange, Download table, Runnable onEnd) {
    Context current = Vertx.currentContext();
    if (current == null) {
      throw new IllegalStateException("downloads are written on an event loop");
    }
    this.context = current;
    this.exchange = exchange;
    this.response = exchange.startStream();
    this.table = table;
    this.onEnd = onEnd;
  }

  /**
   * Streams a table. Call on the event loop.
   *
   * @param fileName without its extension
   * @param onEnd runs once when the download ends, even on failure
   */
  public static void send(Exchange exchange, String fileName, Download table, Runnable onEnd) {
    new TableDownload(exchange, table, onEnd).begin(fileName);
  }

  private void begin(String fileName) {
    response.headers().set(HttpHeaders.CONTENT_TYPE, table.contentType());
    response.headers().set("content-disposition", table.contentDisposition(fileName));
    if (exchange.request().method().equals(HttpMethod.HEAD)) {
      end();
      response.end();
      return;
    }
    response.setChunked(true);
    response.exceptionHandler(_ -> end());
    response.closeHandler(_ -> end());
    response.drainHandler(_ -> requestNextChunk());
    requestNextChunk();
  }

  /** Generates the next chunk off the event loop, because compression is slow. */
  private void requestNextChunk() {
    if (response.closed()) {
      end();
    }
    if (ended || generating) {
      return;
    }
    context.owner().cancelTimer(timer);
    timer = context.owner().setTimer(STALL_TIMEOUT_MILLIS, _ -> abort());
    if (!response.writeQueueFull()) {
      generating = true;
      exchange.offloadUnlimited(
          this::generateChunk, chunk -> chunk.ifPresentOrElse(this::writeChunk, this::abort));
    }
  }

  /** Empty on failure. It is too late for an error response. */
  private Optional<byte[]> generateChunk() {
    try {
      return Optional.of(table.nextChunk());
    } catch (RuntimeException e) {
      LOG.info("Aborted a download: {}", Problems.of(e).detail());
      return Optional.empty();
    }
  }

  /** Aborts when the client stops reading, or the next chunk could not be generated. */
  private void abort() {
    end();
    RequestAborter.abortStalled(exchange.request());
  }

  private void writeChunk(byte[] part) {
    generating = false;
    if (ended) {
      return;
    }
    if (part.length > 0) {
      response.write(Buffer.buffer(part));
    }
    if (table.isFinished()) {
      end();
      response.end();
    } else {
      requestNextChunk();
    }
  }

  private void end() {
    if (!ended) {
      ended = true;
      context.owner().cancelTimer(timer);
      table.release();
      onEnd.run();
    }
  }
}
