package io.seatkeeper.server.sales.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.json.Base64Url;
import java.security.PublicKey;
import java.util.List;
import java.util.Locale;

/**
 * A node's signed statement of the batches that joined a queue, so that it cannot deny them later.
 *
 * @param puzzle the waiting room's, which distinguishes this queue from an earlier one of the same
 *     name
 * @param first the number of the first of the batches
 * @param atMillis by the node's clock, since 1970
 */
public record JoinBatchReceipt(
    String event, Bytes puzzle, long first, long atMillis, Kind kind, List<JoinBatch> batches) {

  public enum Kind {
    /** Issued to those who joined: they are in a draw. */
    DRAWN,
    /** Issued to those who joined: they are queued in order of arrival. */
    LATE,
    /** Issued to any reader of the list: the batches have joined. */
    LISTED;

    public static Kind of(boolean late) {
      return late ? LATE : DRAWN;
    }
  }

  /** Its signature, in base64url. */
  public String sign(SigningKey key) {
    return Base64Url.of(key.sign(signingInput()));
  }

  public boolean isSigned(PublicKey key, Bytes signature) {
    return SigningKey.verify(key, signingInput(), signature.toArray());
  }

  private byte[] signingInput() {
    StringBuilder text = new StringBuilder("seatkeeper receipt\n");
    text.append(event).append('\n').append(Base64Url.of(puzzle)).append('\n');
    text.append(first).append('\n').append(atMillis).append('\n');
    text.append(kind.name().toLowerCase(Locale.ROOT)).append('\n');
    batches.forEach(batch ->
        text.append(Base64Url.of(batch.root())).append(' ').append(batch.people()).append('\n'));
    return text.toString().getBytes(UTF_8);
  }
}
