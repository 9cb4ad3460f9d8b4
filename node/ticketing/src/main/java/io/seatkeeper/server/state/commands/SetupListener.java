package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.command.Command;

/**
 * Is notified after each command that imports a chart or creates an event. Tests throw from it to
 * simulate a node failure between two commands.
 */
@FunctionalInterface
public interface SetupListener {
  SetupListener NONE = _ -> {};

  void onApplied(Command command);
}
