package io.seatkeeper.testbed.draw;

import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.bytes;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.hash;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.items;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.millis;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.number;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.object;
import static io.seatkeeper.testbed.draw.QueueDrawResponseFields.text;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.sales.waitingroom.JoinBatchReceipt;
import io.seatkeeper.server.sales.waitingroom.draw.DrandBeacon;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The public data of a queue whose first draw has closed.
 *
 * @param key checks receipts; empty in a file that was saved before nodes signed them
 * @param draws those that have closed, in their order
 * @param open whether a further one is still to close
 * @param entries who was let in, in that order
 */
record PublicQueueDraw(
    String event,
    Bytes puzzle,
    long chainSteps,
    Bytes key,
    List<Draw> draws,
    boolean open,
    long called,
    List<JoinBatch> batches,
    List<Entry> entries) {

  private static final long LAST_GENESIS_SECONDS = 10_000_000_000L;

  PublicQueueDraw {
    draws = List.copyOf(draws);
    batches = List.copyOf(batches);
    entries = List.copyOf(entries);
  }

  /**
   * One draw.
   *
   * @param batches the number of batches when it closed
   * @param participants the participants, according to the node
   * @param milestones of the seed's hash chain; empty while it is computed, or without participants
   */
  record Draw(
      int firstBatch,
      int batches,
      long participants,
      Bytes queueHash,
      Bytes milestones,
      long closedAtMillis,
      @Nullable BeaconRound beaconRound) {

    boolean awaitsSeed() {
      return participants > 0 && milestones.length() == 0;
    }

    byte[] start() {
      return DrawSeedChain.startHash(
          queueHash.toArray(), beaconRound == null ? new byte[0] : beaconRound.value().toArray());
    }
  }

  /**
   * A beacon's contribution to the seed.
   *
   * @param value empty if it has not contributed
   */
  record BeaconRound(DrandBeacon beacon, long round, Bytes value) {}

  /** An admitted visitor. */
  sealed interface Entry {}

  /** A visitor who bypassed the queue. */
  record Guest() implements Entry {}

  /** A queue entry and its claimed location. */
  record Place(Bytes slip, int batch, int leaf, Bytes path) implements Entry {}

  /** Returns a batch's draw; null if its visitors are queued in order of arrival. */
  @Nullable Draw drawOf(int batch) {
    return draws.stream()
        .filter(draw -> draw.firstBatch <= batch && batch < draw.batches)
        .findFirst()
        .orElse(null);
  }

  /**
   * Whether a batch is not in a further draw that is still open; once people are called, none is.
   */
  boolean isDecided(int batch) {
    return !open || called > 0 || batch < draws.getLast().batches;
  }

  /** Whether the published key has signed a receipt. */
  boolean hasSigned(JoinBatchReceipt receipt, Bytes signature) {
    try {
      return receipt.isSigned(
          KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(key.toArray())),
          signature);
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /**
   * Reads what a node has answered.
   *
   * @param data the event, and the node's answers under {@code draw}, {@code batches} and {@code
   *     entries}
   * @throws QueueDrawUnavailableException when it is something else, or the draw has not closed
   */
  static PublicQueueDraw parse(JsonObject data) throws QueueDrawUnavailableException {
    try {
      JsonObject drawJson = object(data, "draw");
      if (drawJson.getValue("line") == null) {
        throw new QueueDrawUnavailableException(
            "The draw has not closed. Check it when the sale has opened, or be its witness with"
                + " --watch.");
      }
      return new PublicQueueDraw(
          text(data, "event"),
          HashEncoding.decode(text(drawJson, "puzzle"), QueueDrawHasher.SECRET_BYTES),
          number(drawJson, "chainSteps", Limits.CHAIN_STEPS),
          bytes(drawJson, "key"),
          draws(drawJson),
          drawJson.getBoolean("open", false),
          number(drawJson, "called", Long.MAX_VALUE),
          QueueDrawResponseFields.batches(data, "batches"),
          items(data, "entries").stream().map(PublicQueueDraw::parseEntry).toList());
    } catch (ClassCastException | IllegalArgumentException | DecodeException e) {
      throw new QueueDrawUnavailableException(
          "The data is not a waiting room draw: " + e.getMessage(), e);
    }
  }

  /** The draws that have closed, by a node's answer. */
  static List<Draw> draws(JsonObject json) {
    List<JsonObject> laterDraws = json.getValue("later") == null ? List.of() : items(json, "later");
    return json.getValue("line") == null
        ? List.of()
        : Stream.concat(Stream.of(json), laterDraws.stream())
            .map(PublicQueueDraw::parseDraw)
            .toList();
  }

  private static Draw parseDraw(JsonObject draw) {
    return new Draw(
        draw.getValue("firstBatch") == null
            ? 0
            : (int) number(draw, "firstBatch", Integer.MAX_VALUE),
        (int) number(draw, "drawnBatches", Integer.MAX_VALUE),
        number(draw, "drawnPeople", Long.MAX_VALUE),
        hash(draw, "line"),
        draw.getValue("milestones") == null
            ? Bytes.EMPTY
            : HashEncoding.decode(
                text(draw, "milestones"), DrawSeedChain.MILESTONES * QueueDrawHasher.BYTES),
        draw.getValue("closedAtMillis") == null ? 0 : millis(draw, "closedAtMillis"),
        draw.getValue("mixed") == null ? null : parseBeaconRound(object(draw, "mixed")));
  }

  private static BeaconRound parseBeaconRound(JsonObject mixed) {
    JsonObject beacon = object(mixed, "beacon");
    return new BeaconRound(
        new DrandBeacon(
            text(beacon, "url"),
            text(beacon, "publicKey"),
            number(beacon, "genesisSeconds", LAST_GENESIS_SECONDS),
            (int) Math.max(1, number(beacon, "periodSeconds", Short.MAX_VALUE))),
        number(mixed, "round", Long.MAX_VALUE),
        bytes(mixed, "value"));
  }

  private static Entry parseEntry(JsonObject entry) {
    return entry.getBoolean("guest", false)
        ? new Guest()
        : new Place(
            hash(entry, "slip"),
            (int) number(entry, "batch", Integer.MAX_VALUE),
            (int) number(entry, "leaf", Integer.MAX_VALUE),
            HashEncoding.decode(text(entry, "path")));
  }
}
