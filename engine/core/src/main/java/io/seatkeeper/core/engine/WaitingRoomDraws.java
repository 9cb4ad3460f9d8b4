package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.SeedRecorded;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.WaitingRoomState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Closes the draws of waiting rooms, and opens further ones. */
final class WaitingRoomDraws {
  private final ShardState state;
  private final ChangeLog changes;
  private final QueueDrawHasher hashes = new QueueDrawHasher();

  WaitingRoomDraws(ShardState state, ChangeLog changes) {
    this.state = state;
    this.changes = changes;
  }

  /**
   * Closes the draw once the sale has opened, for whatever reason. If the sale is postponed after a
   * draw, opens another for the visitors who join from now on.
   */
  void onSaleChanged(EventState event) {
    WaitingRoomState room = event.room();
    if (room == null || !room.settings().on()) {
      return;
    }
    if (!room.latestDraw().closed() && event.sale().opened()) {
      close(event, room);
    } else if (room.latestDraw().closed() && isPostponed(event, room)) {
      // Where nobody has joined since it began, the draw opens again.
      boolean isEmpty = room.latestDraw().firstBatch() == room.batches().size();
      int number = room.draws().size() - (isEmpty ? 1 : 0);
      if (number < Limits.ROOM_DRAWS) {
        state.events().setDraw(event, number, QueueDraw.openFrom(room.batches().size()));
      }
    }
  }

  private boolean isPostponed(EventState event, WaitingRoomState room) {
    return VersionedFeature.FAIR_WAITING.isEnabledAt(state.featureVersion())
        && event.sale().state() == SaleState.SCHEDULED
        && event.sale().opensAtWallMillis() - room.settings().drawBeforeMillis()
            > state.wallMillis();
  }

  /** Returns a rejection, the outcome for an already recorded seed, or null for a new one. */
  @Nullable Outcome check(RecordSeed command, EventState event) {
    if (command.milestones().length() != DrawSeedChain.MILESTONES * QueueDrawHasher.BYTES) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "milestones");
    }
    if (command.beaconValue().length() > Limits.BEACON_BYTES) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "beaconValue");
    }
    WaitingRoomState room = event.room();
    int number = room == null ? -1 : findDrawByHash(command.line(), room);
    Rejected differs = new Rejected(Rejection.SEED_DIFFERS, event.key());
    if (room == null || number < 0) {
      return differs;
    }
    QueueDraw draw = room.draws().get(number);
    if (draw.milestones().length() > 0) {
      return draw.equals(draw.withSeed(command.beaconValue(), command.milestones()))
          ? new SeedRecorded(event.number())
          : differs;
    }
    // An organiser may abandon an unresponsive beacon, which the draw records permanently.
    boolean named = !draw.beacon().isEmpty();
    boolean fits =
        command.beaconValue().length() > 0 ? named : !named || room.settings().beacon().isEmpty();
    return fits ? null : differs;
  }

  Outcome apply(RecordSeed command, EventState event) {
    WaitingRoomState room = Objects.requireNonNull(event.room());
    int number = findDrawByHash(command.line(), room);
    QueueDraw draw = room.draws().get(number);
    state
        .events()
        .setDraw(event, number, draw.withSeed(command.beaconValue(), command.milestones()));
    return new SeedRecorded(event.number());
  }

  /** The first draw that closed with a hash; -1 for none. */
  private static int findDrawByHash(Bytes queueHash, WaitingRoomState room) {
    for (int number = 0; number < room.draws().size(); number++) {
      QueueDraw draw = room.draws().get(number);
      if (draw.closed() && draw.queueHash().equals(queueHash)) {
        return number;
      }
    }
    return -1;
  }

  void close(EventState event, WaitingRoomState room) {
    byte[] queueHash = hashes.line(event.key(), room.settings().puzzle().toArray());
    for (JoinBatch batch : room.batches()) {
      queueHash = hashes.line(queueHash, batch.root().toArray(), batch.people());
    }
    int first = room.latestDraw().firstBatch();
    int batches = room.batches().size();
    long people = first == batches ? 0 : room.joinedCount() - room.joinedBefore(first);
    long now =
        VersionedFeature.FAIR_WAITING.isEnabledAt(state.featureVersion()) ? state.wallMillis() : 0;
    state
        .events()
        .setDraw(
            event,
            room.draws().size() - 1,
            room.latestDraw()
                .closedWith(
                    batches, people, Bytes.copyOf(queueHash), now, room.settings().beacon()));
    changes.addEventChange(event, EventFact.DRAW_CLOSED, event.key());
  }
}
