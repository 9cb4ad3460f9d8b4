package io.seatkeeper.server.cells;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import org.jspecify.annotations.Nullable;

/** Rejects changes to a cell's copy of the global data, which the next comparison would undo. */
record GlobalWriteGuard(DataKinds kinds) implements CommandDispatcher.BeforeCommand {
  private static final ScopedValue<Boolean> COPYING = ScopedValue.newInstance();

  /** A sender whose commands pass the guard. */
  static IdempotentCommandSender bypass(CommandDispatcher dispatcher) {
    return (shard, command) ->
        ScopedValue.where(COPYING, true)
            .call(() -> dispatcher.submit(shard, Request.unkeyed(command)));
  }

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) {
    if (!COPYING.isBound() && isGlobal(command)) {
      throw Problem.of(
              ProblemCode.NOT_ACROSS_CELLS,
              "Only the primary cell can change data that all cells share.")
          .toException();
    }
    return null;
  }

  private boolean isGlobal(Command command) {
    return command instanceof Command.KeyCommand
        || command instanceof Command.StoreChartChunk
        || (command instanceof DocumentCommand document && kinds.isGlobal(document.name()));
  }
}
