package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes each buyer's requests and responses to a file as JSON lines. {@code
 * docs/internals/testing.md} describes the format.
 *
 * <p>A recorder without a file discards everything. Buyers block when the disk cannot keep up.
 */
final class HistoryRecorder implements AutoCloseable {
  private static final int FORMAT = 2;
  private static final int WAITING_LINES = 16_384;
  private static final String LAST = "";

  private final long startNanos = System.nanoTime();
  private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(WAITING_LINES);
  private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
  private final AtomicInteger underWay = new AtomicInteger();
  private final @Nullable Thread writer;
  private volatile boolean closed;

  private HistoryRecorder(@Nullable Thread writer) {
    this.writer = writer;
  }

  private HistoryRecorder(BufferedWriter file) {
    this.writer = Thread.ofPlatform().name("history").daemon().unstarted(() -> write(file));
  }

  /**
   * A request that may change something.
   *
   * @param operation {@code token}, {@code hold}, {@code best}, {@code book}, {@code release} or
   *     {@code end}
   * @param key the idempotency key; empty for none
   * @param subject the token or order it is about
   * @param holdToken the token that a booking takes from; empty for everything else
   * @param places the places named in the request; for {@code best} none
   */
  record WriteRequest(
      int fan,
      String operation,
      String key,
      String subject,
      String holdToken,
      List<ObjectQuantity> places) {
    WriteRequest {
      places = List.copyOf(places);
    }
  }

  static HistoryRecorder none() {
    return new HistoryRecorder((Thread) null);
  }

  /**
   * Starts a file with its first line.
   *
   * @throws IOException when the file cannot be written
   */
  static HistoryRecorder open(Path file, String event, int fans, ClientVenueModel venue)
      throws IOException {
    JsonObject areas = new JsonObject();
    for (int object = 0; object < venue.objectCount(); object++) {
      if (venue.isArea(object)) {
        areas.put(venue.label(object), venue.capacity(object));
      }
    }
    BufferedWriter output = Files.newBufferedWriter(file, UTF_8);
    output.write(
        new JsonObject()
            .put("history", FORMAT)
            .put("event", event)
            .put("fans", fans)
            .put("startedAt", Instant.now().toString())
            .put("objects", venue.objectCount())
            .put("areas", areas)
            .encode());
    output.newLine();
    HistoryRecorder history = new HistoryRecorder(output);
    if (history.writer != null) {
      history.writer.start();
    }
    return history;
  }

  boolean isRecording() {
    return writer != null && !closed;
  }

  void beginRequest() {
    underWay.incrementAndGet();
  }

  /**
   * Records a finished request.
   *
   * @param saw the places named in the response
   */
  void endRequest(WriteRequest write, List<ObjectQuantity> saw, FinalReply reply)
      throws InterruptedException {
    if (isRecording()) {
      JsonObject line = newEntry(write.fan(), write.operation(), reply);
      line.put("key", write.key()).put("subject", write.subject());
      if (!write.holdToken().isEmpty()) {
        line.put("holdToken", write.holdToken());
      }
      if (write.operation().equals("token")) {
        line.put("name", HoldTokenShortId.of(write.subject()));
      }
      line.put("asked", ObjectQuantity.json(write.places())).put("saw", ObjectQuantity.json(saw));
      if (reply.ok()) {
        // Ending a token concerns every shard: what its answer stands for is not the event's.
        boolean ofEvent = !write.operation().equals("token") && !write.operation().equals("end");
        line.put("causal", ofEvent ? reply.causalToken() : "");
      }
      addResponseFields(line, reply);
      lines.put(line.encode());
    }
    underWay.decrementAndGet();
  }

  /**
   * A read has been answered.
   *
   * @param operation {@code look}, {@code map} or {@code owners}
   * @param reading {@code session}, {@code newest} or {@code linearizable}
   * @param after the causal token it brought; empty for none
   * @param causal the causal token that the response gave; empty for none
   * @param saw what the response shows
   */
  void recordRead(
      int fan,
      String operation,
      String reading,
      String after,
      String causal,
      JsonArray saw,
      FinalReply reply)
      throws InterruptedException {
    if (isRecording()) {
      lines.put(
          newEntry(fan, operation, reply)
              .put("reading", reading)
              .put("after", after)
              .put("causal", causal)
              .put("saw", saw)
              .encode());
    }
  }

  private JsonObject newEntry(int fan, String operation, FinalReply reply) {
    return new JsonObject()
        .put("fan", fan)
        .put("operation", operation)
        .put("startMicros", microsSinceStart(reply.startNanos()))
        .put("endMicros", microsSinceStart(reply.endNanos()))
        .put("outcome", reply.verdict().wireName())
        .put("status", reply.status())
        .put("code", reply.code())
        .put("sends", reply.sends());
  }

  private static void addResponseFields(JsonObject line, FinalReply reply) {
    if (reply.uncertain()) {
      line.put("uncertain", true);
    }
    try {
      JsonObject body = new JsonObject(reply.body());
      if (reply.ok() && body.containsKey("remainingMillis")) {
        line.put("remainingMillis", body.getLong("remainingMillis"));
      }
      JsonArray objects = body.getJsonArray("objects");
      if (!reply.ok() && objects != null && objects.size() == 1) {
        line.put("about", objects.getString(0));
      }
    } catch (DecodeException | ClassCastException _) {
      // An answer without a body, or somebody else's: it says nothing.
    }
  }

  private long microsSinceStart(long nanos) {
    return Math.max(0, TimeUnit.NANOSECONDS.toMicros(nanos - startNanos));
  }

  private void write(BufferedWriter file) {
    int lineCount = 1;
    try (file) {
      for (String line = lines.take(); !line.equals(LAST); line = lines.take()) {
        writeLine(file, line);
        lineCount++;
      }
      writeLine(
          file,
          new JsonObject()
              .put("end", true)
              .put("lines", lineCount)
              .put("open", underWay.get())
              .encode());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      failure.compareAndSet(null, e);
    }
  }

  private void writeLine(BufferedWriter file, String line) {
    if (failure.get() != null) {
      return;
    }
    try {
      file.write(line);
      file.newLine();
    } catch (IOException e) {
      failure.compareAndSet(null, e);
    }
  }

  /**
   * Writes what still waits, and the last line.
   *
   * @throws UncheckedIOException when a line could not be written: the file is incomplete
   */
  @Override
  public void close() {
    if (writer == null || closed) {
      return;
    }
    closed = true;
    try {
      lines.put(LAST);
      writer.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    IOException error = failure.get();
    if (error != null) {
      throw new UncheckedIOException("the history is not whole: " + error.getMessage(), error);
    }
  }
}
