package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs all checks of a draw in sequence.
 *
 * @param savedHash the line's hash that somebody's page has kept; null for none
 * @param ownPlace somebody's own place; null for nobody's
 * @param receipt for that place; null for none
 */
record QueueDrawVerifier(
    SeedFairnessCheck fairness,
    @Nullable Bytes savedHash,
    PublicQueueDraw.@Nullable Place ownPlace,
    @Nullable QueueJoinReceipt receipt) {

  /**
   * Checks a draw.
   *
   * @param witness a recording made while visitors joined; null for none
   * @throws QueueDrawUnavailableException if there is no seed yet
   */
  QueueDrawVerdict check(
      PublicQueueDraw publicDraw, @Nullable JsonObject witness, Consumer<String> progress)
      throws QueueDrawUnavailableException, InterruptedException {
    boolean anybodyCame =
        publicDraw.entries().stream().anyMatch(PublicQueueDraw.Place.class::isInstance);
    if (publicDraw.draws().stream().anyMatch(PublicQueueDraw.Draw::awaitsSeed) && !anybodyCame) {
      throw new QueueDrawUnavailableException(
          "The seed is still being worked out. Check again in a moment.");
    }
    QueueDrawVerdict verdict = new QueueDrawVerdict();
    checkDraws(publicDraw, verdict, progress);
    if (savedHash != null) {
      checkSavedHash(savedHash, publicDraw, verdict);
    }
    if (witness != null) {
      new RecordedDrawCheck(witness, publicDraw, verdict).check();
    }
    QueuePositions positions = new QueuePositions(publicDraw);
    new AdmissionOrderCheck(publicDraw, positions).check(verdict);
    if (ownPlace != null) {
      reportOwnPosition(ownPlace, publicDraw, positions, verdict);
    }
    if (ownPlace != null && receipt != null) {
      receipt.check(publicDraw, ownPlace, verdict);
    }
    if (savedHash == null && witness == null) {
      verdict.addNote(
          "witness",
          "Nobody here saw the line when it closed: one that was changed later, with everything"
              + " worked out anew, looks right, too.");
    }
    verdict.addNote(
        "people",
        "No check can show that those who joined are real people, or that nobody was turned away.");
    return verdict;
  }

  private void checkDraws(
      PublicQueueDraw publicDraw, QueueDrawVerdict verdict, Consumer<String> progress)
      throws InterruptedException {
    int end = 0;
    for (PublicQueueDraw.Draw draw : publicDraw.draws()) {
      if (draw.firstBatch() < end) {
        verdict.addFailure(
            "line",
            "A draw begins with batch " + draw.firstBatch() + ", which is in the draw before it.");
      }
      end = draw.batches();
      new DrawParticipantsCheck(publicDraw, draw, verdict).check(progress);
      fairness.check(publicDraw, draw, verdict);
    }
  }

  private static void checkSavedHash(
      Bytes savedHash, PublicQueueDraw publicDraw, QueueDrawVerdict verdict) {
    if (publicDraw.draws().stream().anyMatch(draw -> draw.queueHash().equals(savedHash))) {
      verdict.addPass("kept", "The hash that you kept is the line's.");
    } else {
      verdict.addFailure(
          "kept",
          "The hash that you kept is another one: people were added or taken out after you had got"
              + " it.");
    }
  }

  private static void reportOwnPosition(
      PublicQueueDraw.Place place,
      PublicQueueDraw publicDraw,
      QueuePositions positions,
      QueueDrawVerdict verdict) {
    long position = positions.position(place);
    if (position < 0) {
      verdict.addFailure("own", "Your slip is not in line, or not where you say.");
    } else if (!publicDraw.isDecided(place.batch())) {
      verdict.addNote(
          "own", "Your slip is in line. A further draw is still open, and you may be in it.");
    } else {
      verdict.addPass(
          "own",
          String.format(
              Locale.ROOT,
              "Your place is %,d of %,d; %,d are called.",
              position + 1,
              positions.queueLength(),
              publicDraw.called()));
    }
  }
}
