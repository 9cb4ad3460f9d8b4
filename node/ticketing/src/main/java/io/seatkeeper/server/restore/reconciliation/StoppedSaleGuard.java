package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the sale of an event stopped while it has undecided changes. Every change of the sale's
 * state would end the stop, even a pause. Another stop would end with the last decision, unknown to
 * whoever asked for it.
 */
public record StoppedSaleGuard(DocumentStore<LaterEventChanges> undecided)
    implements CommandDispatcher.BeforeCommand {

  private record EventName(String workspace, String key) {}

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) {
    switch (command) {
      case SetSaleState change -> requireDecided(shard, change.event());
      case StopSale stop -> requireDecided(shard, stop.event());
      default -> {}
    }
    return null;
  }

  private void requireDecided(Shard shard, int number) {
    EventName event = shard.read(view -> nameIfStopped(view.event(number)));
    if (event != null && !undecided.getResident(event.workspace, event.key).pending().isEmpty()) {
      throw Problem.of(
              ProblemCode.EVENT_CHANGE_PENDING,
              "Event %s changed after the restore point. Apply or discard that first, in the box office or with 'admin reconcile'."
                  .formatted(event.key))
          .toException();
    }
  }

  private static @Nullable EventName nameIfStopped(@Nullable EventView event) {
    return event != null && event.sale().stopped()
        ? new EventName(event.workspace(), event.key())
        : null;
  }
}
