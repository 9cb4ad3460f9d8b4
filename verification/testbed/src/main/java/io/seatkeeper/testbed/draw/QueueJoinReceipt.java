package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.sales.waitingroom.JoinBatchReceipt;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The receipt for joining a queue, in the format that the queue page shows: {@code
 * PEOPLE.MILLIS.drawn.SIGNATURE}, or with {@code late}.
 */
record QueueJoinReceipt(int people, long atMillis, boolean late, Bytes signature) {

  private static final Pattern TEXT =
      Pattern.compile("([0-9]{1,7})\\.([0-9]{1,18})\\.(drawn|late)\\.([\\w-]{86})");

  /** The receipt in a text; null when it is none. */
  static @Nullable QueueJoinReceipt parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? new QueueJoinReceipt(
            Integer.parseInt(parts.group(1)),
            Long.parseLong(parts.group(2)),
            parts.group(3).equals("late"),
            HashEncoding.decode(parts.group(4)))
        : null;
  }

  void check(PublicQueueDraw publicDraw, PublicQueueDraw.Place place, QueueDrawVerdict verdict) {
    byte[] root =
        new QueueDrawHasher()
            .rootFromProof(place.slip().toArray(), place.leaf(), people, place.path().toArray());
    JoinBatch batch = new JoinBatch(root == null ? Bytes.EMPTY : Bytes.copyOf(root), people);
    JoinBatchReceipt receipt =
        new JoinBatchReceipt(
            publicDraw.event(),
            publicDraw.puzzle(),
            place.batch(),
            atMillis,
            JoinBatchReceipt.Kind.of(late),
            List.of(batch));
    String claim = "The node has signed that you joined at " + Instant.ofEpochMilli(atMillis);
    if (!publicDraw.hasSigned(receipt, signature)) {
      verdict.addFailure(
          "receipt",
          "Your receipt is not signed by the key of this line: one of the two was changed.");
    } else if (place.batch() >= publicDraw.batches().size()
        || !publicDraw.batches().get(place.batch()).equals(batch)) {
      verdict.addFailure(
          "receipt", claim + ", and has left you out. Your receipt proves it to everybody.");
    } else if (!late
        && publicDraw.drawOf(place.batch()) == null
        && publicDraw.isDecided(place.batch())) {
      verdict.addFailure(
          "receipt",
          claim
              + ", in time for the draw, and has put you behind it. Your receipt proves it to"
              + " everybody.");
    } else if (late && publicDraw.drawOf(place.batch()) != null) {
      verdict.addFailure("receipt", claim + ", after the draw, and has put you into it.");
    } else {
      verdict.addPass("receipt", claim + ", and shows you there.");
    }
  }
}
