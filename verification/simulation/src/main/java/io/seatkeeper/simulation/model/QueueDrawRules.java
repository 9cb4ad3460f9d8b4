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
  static long closing(NaiveEvent event) {
    long opening = SaleRules.opening(event);
    return event.room == null
            || !event.room.plan.on()
            || event.room.draw().closed()
            || opening == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : opening - event.room.plan.drawBeforeMillis();
  }

  /** Returns the earlier of the sale's opening and the draw's closing. */
  static long next(NaiveEvent event) {
    return Math.min(SaleRules.opening(event), closing(event));
  }

  void followSale(NaiveEvent event) {
    NaiveWaitingRoom room = event.room;
    if (room == null || !room.plan.on()) {
      return;
    }
    if (!room.draw().closed() && event.sale.opened()) {
      close(event, room);
    }
    boolean postponed =
        shard.behaviourVersion >= 14
            && event.sale.state() == SaleState.SCHEDULED
            && shard.wallMillis < SaleRules.opening(event) - room.plan.drawBeforeMillis();
    if (postponed && room.draw().closed()) {
      if (room.peopleBefore(room.draw().firstBatch()) == room.people()) {
        room.draws.removeLast();
      }
      if (room.draws.size() < 16) {
        room.draws.add(QueueDraw.openFrom(room.batches()));
      }
    }
  }

  Outcome seed(NaiveEvent event, RecordSeed command) {
    ModelRejection.when(
        command.milestones().length() != 64 * 32, Rejection.MALFORMED_COMMAND, "milestones");
    ModelRejection.when(
        command.beaconValue().length() > 1000, Rejection.MALFORMED_COMMAND, "beaconValue");
    NaiveWaitingRoom room = event.room;
    if (room == null) {
      throw ModelRejection.of(Rejection.SEED_DIFFERS, event.key);
    }
    QueueDraw draw =
        room.draws.stream()
            .filter(each -> each.closed() && each.line().equals(command.line()))
            .findFirst()
            .orElseThrow(() -> ModelRejection.of(Rejection.SEED_DIFFERS, event.key));
    QueueDraw seeded = draw.seeded(command.beaconValue(), command.milestones());
    if (draw.milestones().length() > 0) {
      ModelRejection.when(!seeded.equals(draw), Rejection.SEED_DIFFERS, event.key);
    } else {
      boolean mixed = command.beaconValue().length() > 0;
      boolean wanted = !draw.beacon().isEmpty() && !room.plan.beacon().isEmpty();
      ModelRejection.when(
          (mixed && draw.beacon().isEmpty()) || (wanted && !mixed),
          Rejection.SEED_DIFFERS,
          event.key);
      shard.aboutToChange();
      room.draws.set(room.draws.indexOf(draw), seeded);
    }
    return new Outcome.SeedRecorded(event.number);
  }

  void close(NaiveEvent event, NaiveWaitingRoom room) {
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] line = hashes.line(event.key, room.plan.puzzle().toArray());
    for (JoinBatch batch : room.batches) {
      line = hashes.line(line, batch.root().toArray(), batch.people());
    }
    QueueDraw open = room.draws.removeLast();
    room.draws.add(
        open.closedWith(
            room.batches(),
            room.people() - room.peopleBefore(open.firstBatch()),
            Bytes.copyOf(line),
            shard.behaviourVersion < 14 ? 0 : shard.wallMillis,
            room.plan.beacon()));
    shard.changed(event.eventChanged(EventFact.DRAW_CLOSED));
  }
}
