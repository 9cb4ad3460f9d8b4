package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.util.Locale;
import java.util.SortedSet;
import java.util.function.Consumer;

/** Verifies the participants of a draw, and that its seed was derived from nothing else. */
final class DrawParticipantsCheck {
  private final PublicQueueDraw published;
  private final PublicQueueDraw.Draw draw;
  private final QueueDrawVerdict verdict;

  DrawParticipantsCheck(
      PublicQueueDraw published, PublicQueueDraw.Draw draw, QueueDrawVerdict verdict) {
    this.published = published;
    this.draw = draw;
    this.verdict = verdict;
  }

  void check(Consumer<String> progress) throws InterruptedException {
    if (published.batches().size() < draw.batches() || draw.batches() < draw.firstBatch()) {
      verdict.addFailure("line", "The node does not show all batches of the draw.");
    } else {
      checkQueueHash();
      checkParticipantCount();
    }
    checkSeed(progress);
  }

  private void checkQueueHash() {
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] line = hashes.line(published.event(), published.puzzle().toArray());
    long total = 0;
    boolean wasRight = matchesQueueHash(line);
    for (JoinBatch batch : published.batches().subList(0, draw.batches())) {
      line = hashes.line(line, batch.root().toArray(), batch.people());
      total = wasRight ? total + batch.people() : 0;
      wasRight |= matchesQueueHash(line);
    }
    if (total > 0) {
      verdict.addFailure(
          "line",
          String.format(Locale.ROOT, "People were added after the draw had closed: %,d.", total));
    } else if (wasRight) {
      verdict.addPass(
          "line",
          String.format(
              Locale.ROOT,
              "%,d people in %,d batches give the line's hash: %s",
              draw.participants(),
              draw.batches() - draw.firstBatch(),
              draw.queueHash()));
    } else {
      verdict.addFailure(
          "line",
          "The batches do not give the line's hash: people were exchanged, added or taken out"
              + " after the draw had closed.");
    }
  }

  private void checkParticipantCount() {
    long people = 0;
    for (JoinBatch batch : published.batches().subList(draw.firstBatch(), draw.batches())) {
      people += batch.people();
    }
    if (people != draw.participants()) {
      verdict.addFailure(
          "people",
          String.format(
              Locale.ROOT,
              "Places were drawn for %,d people, but %,d are in the draw.",
              draw.participants(),
              people));
    }
  }

  private void checkSeed(Consumer<String> progress) throws InterruptedException {
    Bytes milestones = draw.milestones();
    if (milestones.length() == 0) {
      if (draw.participants() > 0) {
        verdict.addFailure("seed", "People were let in before there was a seed.");
      }
      return;
    }
    DrawSeedCheck.Result result =
        DrawSeedCheck.check(draw.start(), published.chainSteps(), milestones.toArray(), progress);
    if (result.wrong().isEmpty()) {
      verdict.addPass(
          "seed",
          String.format(
              Locale.ROOT,
              "The seed follows from the line's hash in %,d steps, for which one core here needs"
                  + " %.1f s: %s",
              published.chainSteps(),
              result.seconds(),
              Bytes.copyOf(DrawSeedChain.seed(milestones.toArray()))));
    } else {
      verdict.addFailure("seed", describeWrongSeed(result.wrong()));
    }
  }

  /** Only the first part begins with the queue's hash; the others would go on from any. */
  private static String describeWrongSeed(SortedSet<Integer> parts) {
    return parts.size() == 1 && parts.getFirst() == 0
        ? "The seed is of another line: it was not made from this line's hash."
        : "The seed was not worked out from the line's hash: these of its "
            + DrawSeedChain.MILESTONES
            + " parts are wrong: "
            + String.join(", ", parts.stream().map(part -> String.valueOf(part + 1)).toList());
  }

  private boolean matchesQueueHash(byte[] hash) {
    return draw.queueHash().equals(Bytes.copyOf(hash));
  }
}
