package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.simulation.queue.NaiveWaitingRoom;
import io.seatkeeper.simulation.rule.ModelRejection;

/** Model rules for opening, closing and seeding the draws of a waiting room. */
final class QueueDrawRules {
  private final NaiveShard shard;

  QueueDrawRules(NaiveShard shard) {
    this.shard = shard;
  }

  /** Returns the time at which the draw closes; {@code Long.MAX_VALUE} if none is scheduled. */
  static long closingWallMillis(NaiveEvent event) {
    long opening = SaleRules.openingWallMillis(event);
    return event.room == null
            || !event.room.plan.on()
            || event.room.latestDraw().closed()
            || opening == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : opening - event.room.plan.drawBeforeMillis();
  }

  /** Returns the earlier of the sale's opening and the draw's closing. */
  static long nextDueWallMillis(NaiveEvent event) {
    return Math.min(SaleRules.openingWallMillis(event), closingWallMillis(event));
  }

  void onSaleChanged(NaiveEvent event) {
    NaiveWaitingRoom room = event.room;
    if (room == null || !room.plan.on()) {
      return;
    }
    if (!room.latestDraw().closed() && event.sale.opened()) {
      close(event, room);
    }
    boolean postponed =
        shard.featureVersion >= 14
            && event.sale.state() == SaleState.SCHEDULED
            && shard.wallMillis < SaleRules.openingWallMillis(event) - room.plan.drawBeforeMillis();
    if (postponed && room.latestDraw().closed()) {
      if (room.joinedBefore(room.latestDraw().firstBatch()) == room.joinedCount()) {
        room.draws.removeLast();
      }
      if (room.draws.size() < 16) {
        room.draws.add(QueueDraw.openFrom(room.batchCount()));
      }
    }
  }

  Outcome recordSeed(NaiveEvent event, RecordSeed command) {
    ModelRejection.throwIf(
        command.milestones().length() != 64 * 32, Rejection.MALFORMED_COMMAND, "milestones");
    ModelRejection.throwIf(
        command.beaconValue().length() > 1000, Rejection.MALFORMED_COMMAND, "beaconValue");
    NaiveWaitingRoom room = event.room;
    if (room == null) {
      throw ModelRejection.of(Rejection.SEED_DIFFERS, event.key);
    }
    QueueDraw draw =
        room.draws.stream()
            .filter(candidate -> candidate.closed() && candidate.queueHash().equals(command.line()))
            .findFirst()
            .orElseThrow(() -> ModelRejection.of(Rejection.SEED_DIFFERS, event.key));
    QueueDraw seededDraw = draw.withSeed(command.beaconValue(), command.milestones());
    if (draw.milestones().length() > 0) {
      ModelRejection.throwIf(!seededDraw.equals(draw), Rejection.SEED_DIFFERS, event.key);
    } else {
      boolean mixed = command.beaconValue().length() > 0;
      boolean wanted = !draw.beacon().isEmpty() && !room.plan.beacon().isEmpty();
      ModelRejection.throwIf(
          (mixed && draw.beacon().isEmpty()) || (wanted && !mixed),
          Rejection.SEED_DIFFERS,
          event.key);
      shard.beginChange();
      room.draws.set(room.draws.indexOf(draw), seededDraw);
    }
    return new Outcome.SeedRecorded(event.number);
  }

  void close(NaiveEvent event, NaiveWaitingRoom room) {
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] line = hashes.line(event.key, room.plan.puzzle().toArray());
    for (JoinBatch batch : room.batches) {
      line = hashes.line(line, batch.root().toArray(), batch.people());
    }
    QueueDraw openDraw = room.draws.removeLast();
    room.draws.add(
        openDraw.closedWith(
            room.batchCount(),
            room.joinedCount() - room.joinedBefore(openDraw.firstBatch()),
            Bytes.copyOf(line),
            shard.featureVersion < 14 ? 0 : shard.wallMillis,
            room.plan.beacon()));
    shard.recordChange(event.eventChanged(EventFact.DRAW_CLOSED));
  }
}
