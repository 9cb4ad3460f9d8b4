package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.json.Base64Url;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Records a queue while people join it, until its draws have their seeds. */
final class QueueDrawRecorder {

  private static final long EVERY_MILLIS = 1000;

  private final PublicQueueDrawClient client;
  private final Consumer<String> progress;
  private final JsonArray pages = new JsonArray();
  private final JsonArray closes = new JsonArray();
  private final JsonObject recording = new JsonObject().put("pages", pages).put("closes", closes);
  private final Set<Bytes> closed = new HashSet<>();
  private long batches;
  private boolean sawOpen;

  /** Saves the recording as it grows, since a node that is caught cheating may stop responding. */
  @FunctionalInterface
  interface RecordingSink {
    void save(JsonObject recording) throws QueueDrawUnavailableException;
  }

  QueueDrawRecorder(PublicQueueDrawClient client, Consumer<String> progress) {
    this.client = client;
    this.progress = progress;
  }

  /**
   * Returns the input of {@link RecordedDrawCheck}. Tolerates any outage after the first response.
   */
  JsonObject recordUntilSeeded(RecordingSink keeper)
      throws QueueDrawUnavailableException, InterruptedException {
    boolean done = pollDraw();
    progress.accept("Watching until the draw has its seed ...");
    String trouble = "";
    int savedCount = -1;
    while (true) {
      if (savedCount != pages.size() + closes.size()) {
        savedCount = pages.size() + closes.size();
        keeper.save(recording);
      }
      if (done) {
        return recording;
      }
      Thread.sleep(EVERY_MILLIS);
      try {
        done = pollDraw();
        trouble = "";
      } catch (QueueDrawUnavailableException e) {
        if (!trouble.equals(e.getMessage())) {
          trouble = String.valueOf(e.getMessage());
          progress.accept(trouble + " Watching on ...");
        }
      }
    }
  }

  /** Returns true when the recording is complete. */
  private boolean pollDraw() throws QueueDrawUnavailableException, InterruptedException {
    try {
      JsonObject drawJson = client.get("draw");
      // An organiser may change the steps until somebody joins.
      if (batches == 0) {
        Stream.of("key", "puzzle", "chainSteps")
            .forEach(field -> recording.put(field, drawJson.getValue(field)));
      }
      List<PublicQueueDraw.Draw> draws = PublicQueueDraw.draws(drawJson);
      draws.stream()
          .filter(draw -> draw.participants() > 0 && closed.add(draw.queueHash()))
          .forEach(this::noteClose);
      sawOpen = drawJson.getBoolean("open", false);
      long batchCount = QueueDrawResponseFields.number(drawJson, "batches", Integer.MAX_VALUE);
      boolean grows = true;
      while (batches < batchCount && grows) {
        grows = readPage();
      }
      return !sawOpen && draws.stream().noneMatch(PublicQueueDraw.Draw::awaitsSeed);
    } catch (ClassCastException | IllegalArgumentException e) {
      throw new QueueDrawUnavailableException(
          "The data is not a waiting room draw: " + e.getMessage(), e);
    }
  }

  private void noteClose(PublicQueueDraw.Draw draw) {
    closes.add(
        new JsonObject()
            .put("line", Base64Url.of(draw.queueHash()))
            .put("seenAtMillis", System.currentTimeMillis())
            .put("watched", sawOpen)
            .put(
                "beaconKey",
                draw.beaconRound() == null ? null : draw.beaconRound().beacon().publicKey())
            .put("round", draw.beaconRound() == null ? null : draw.beaconRound().round()));
    progress.accept("A draw has closed with the hash " + draw.queueHash());
  }

  /** Whether the page had anything: a cache may be behind. */
  private boolean readPage() throws QueueDrawUnavailableException, InterruptedException {
    JsonObject page = client.get("batches?after=" + batches);
    int count = QueueDrawResponseFields.batches(page, "items").size();
    if (count > 0) {
      page.remove("next");
      pages.add(page.put("first", batches));
      batches += count;
    }
    return count > 0;
  }
}
