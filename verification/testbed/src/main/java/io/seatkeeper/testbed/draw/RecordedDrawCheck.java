package io.seatkeeper.testbed.draw;

import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.bytes;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.hash;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.items;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.millis;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.number;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.server.sales.waitingroom.JoinBatchReceipt;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Compares a node's account of a draw with what a witness recorded while people were joining. */
final class RecordedDrawCheck {

  private final JsonObject recording;
  private final PublicQueueDraw published;
  private final QueueDrawVerdict verdict;

  RecordedDrawCheck(JsonObject recording, PublicQueueDraw published, QueueDrawVerdict verdict) {
    this.recording = recording;
    this.published = published;
    this.verdict = verdict;
  }

  void check() throws QueueDrawUnavailableException {
    try {
      if (!bytes(recording, "key").equals(published.key())
          || !bytes(recording, "puzzle").equals(published.puzzle())
          || number(recording, "chainSteps", Long.MAX_VALUE) != published.chainSteps()) {
        verdict.addFailure(
            "witness", "The witness has seen another key, puzzle or number of steps.");
        return;
      }
      checkPages();
      items(recording, "closes").forEach(this::checkClose);
    } catch (ClassCastException | IllegalArgumentException e) {
      throw new QueueDrawUnavailableException(
          "The data is not a witness recording: " + e.getMessage(), e);
    }
  }

  private void checkPages() {
    long people = 0;
    for (JsonObject page : items(recording, "pages")) {
      int first = (int) number(page, "first", Integer.MAX_VALUE / 2);
      List<JoinBatch> batches = QueueDrawResponseFields.batches(page, "items");
      long atMillis = millis(page, "atMillis");
      JoinBatchReceipt receipt =
          new JoinBatchReceipt(
              published.event(),
              published.puzzle(),
              first,
              atMillis,
              JoinBatchReceipt.Kind.LISTED,
              batches);
      if (!published.hasSigned(receipt, bytes(page, "signature"))) {
        verdict.addFailure(
            "witness",
            "The witness's page from batch " + first + " is not signed by the key of this line.");
        return;
      }
      int end = first + batches.size();
      if (end > published.batches().size()
          || !published.batches().subList(first, end).equals(batches)) {
        verdict.addFailure(
            "witness",
            "At "
                + Instant.ofEpochMilli(atMillis)
                + " the node has signed other batches, from number "
                + first
                + " on. The witness's page proves it to everybody.");
        return;
      }
      people += batches.stream().mapToLong(JoinBatch::people).sum();
    }
    verdict.addPass(
        "witness",
        String.format(
            Locale.ROOT,
            "The witness saw %,d people join, and all of them are still there.",
            people));
  }

  private void checkClose(JsonObject close) {
    Bytes line = hash(close, "line");
    long seenAtMillis = millis(close, "seenAtMillis");
    PublicQueueDraw.Draw draw =
        published.draws().stream()
            .filter(candidate -> candidate.queueHash().equals(line))
            .findFirst()
            .orElse(null);
    PublicQueueDraw.BeaconRound round = draw == null ? null : draw.beaconRound();
    if (draw == null) {
      verdict.addFailure("witness", "The witness saw a draw close with another hash: " + line);
    } else if (!Objects.equals(
            close.getString("beaconKey"), round == null ? null : round.beacon().publicKey())
        || !Objects.equals(close.getLong("round"), round == null ? null : round.round())) {
      verdict.addFailure(
          "witness", "The witness saw the draw close with another beacon, or another round of it.");
    } else if (!close.getBoolean("watched", false)) {
      verdict.addNote("witness", "The witness came after the draw had closed.");
    } else if (round != null && seenAtMillis >= round.beacon().wallMillisOf(round.round())) {
      verdict.addWeakness(
          "witness",
          "The witness saw the line's hash only after the beacon had spoken, by the witness's"
              + " clock: the line could have been chosen to suit it.");
    } else {
      verdict.addPass(
          "witness",
          "The witness saw the line's hash at "
              + Instant.ofEpochMilli(seenAtMillis)
              + (round == null ? "." : ", before the beacon spoke."));
    }
  }
}
