package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs all checks of a draw in sequence.
 *
 * @param kept the line's hash that somebody's page has kept; null for none
 * @param own somebody's own place; null for nobody's
 * @param receipt for that place; null for none
 */
record QueueDrawVerifier(
    SeedFairnessCheck chance,
    @Nullable Bytes kept,
    PublicQueueDraw.@Nullable Place own,
    @Nullable QueueJoinReceipt receipt) {

  /**
   * Checks a draw.
   *
   * @param witness a recording made while visitors joined; null for none
   * @throws QueueDrawUnavailableException if there is no seed yet
   */
  QueueDrawVerdict check(
      PublicQueueDraw shown, @Nullable JsonObject witness, Consumer<String> progress)
      throws QueueDrawUnavailableException, InterruptedException {
    boolean anybodyCame =
        shown.entries().stream().anyMatch(PublicQueueDraw.Place.class::isInstance);
    if (shown.draws().stream().anyMatch(PublicQueueDraw.Draw::awaitsSeed) && !anybodyCame) {
      throw new QueueDrawUnavailableException(
          "The seed is still being worked out. Check again in a moment.");
    }
    QueueDrawVerdict verdict = new QueueDrawVerdict();
    checkDraws(shown, verdict, progress);
    if (kept != null) {
      compare(kept, shown, verdict);
    }
    if (witness != null) {
      new RecordedDrawCheck(witness, shown, verdict).check();
    }
    QueuePositions positions = new QueuePositions(shown);
    new AdmissionOrderCheck(shown, positions).check(verdict);
    if (own != null) {
      tell(own, shown, positions, verdict);
    }
    if (own != null && receipt != null) {
      receipt.check(shown, own, verdict);
    }
    if (kept == null && witness == null) {
      verdict.note(
          "witness",
          "Nobody here saw the line when it closed: one that was changed later, with everything"
              + " worked out anew, looks right, too.");
    }
    verdict.note(
        "people",
        "No check can show that those who joined are real people, or that nobody was turned away.");
    return verdict;
  }

  private void checkDraws(
      PublicQueueDraw shown, QueueDrawVerdict verdict, Consumer<String> progress)
      throws InterruptedException {
    int end = 0;
    for (PublicQueueDraw.Draw draw : shown.draws()) {
      if (draw.firstBatch() < end) {
        verdict.wrong(
            "line",
            "A draw begins with batch " + draw.firstBatch() + ", which is in the draw before it.");
      }
      end = draw.batches();
      new DrawParticipantsCheck(shown, draw, verdict).check(progress);
      chance.check(shown, draw, verdict);
    }
  }

  private static void compare(Bytes kept, PublicQueueDraw shown, QueueDrawVerdict verdict) {
    if (shown.draws().stream().anyMatch(draw -> draw.line().equals(kept))) {
      verdict.right("kept", "The hash that you kept is the line's.");
    } else {
      verdict.wrong(
          "kept",
          "The hash that you kept is another one: people were added or taken out after you had got"
              + " it.");
    }
  }

  private static void tell(
      PublicQueueDraw.Place own,
      PublicQueueDraw shown,
      QueuePositions positions,
      QueueDrawVerdict verdict) {
    long position = positions.position(own);
    if (position < 0) {
      verdict.wrong("own", "Your slip is not in line, or not where you say.");
    } else if (!shown.isDecided(own.batch())) {
      verdict.note(
          "own", "Your slip is in line. A further draw is still open, and you may be in it.");
    } else {
      verdict.right(
          "own",
          String.format(
              Locale.ROOT,
              "Your place is %,d of %,d; %,d are called.",
              position + 1,
              positions.people(),
              shown.called()));
    }
  }
}
