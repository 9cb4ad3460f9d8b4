package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;

/** Sends idempotent commands to a shard and waits until this node has applied them. */
@FunctionalInterface
public interface IdempotentCommandSender {
  /** Sends a command. Throws an unchecked exception if it is rejected or gets no reply. */
  Reply send(Shard shard, Command command) throws InterruptedException;
}
