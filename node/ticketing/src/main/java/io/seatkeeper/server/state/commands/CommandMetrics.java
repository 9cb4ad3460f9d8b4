package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the outcomes and latencies of commands. */
record CommandMetrics(MetricRegistry metricRegistry, TimeSource time) {

  void countSaleAttempt(List<EventMetadata> events, Command command, @Nullable Reply reply) {
    if (Command.holdOf(command) != null || command instanceof BookObjects) {
      for (int index = 0; index < events.size(); index++) {
        countSaleAttempt(events.get(index), reply);
      }
    }
  }

  void countSaleAttempt(EventMetadata event, @Nullable Reply reply) {
    metricRegistry.recordAttempt(
        event.number(), reply == null || reply.outcome() instanceof Rejected);
  }

  void recordOutcome(
      Shard shard,
      Request request,
      @Nullable Reply reply,
      @Nullable Throwable failure,
      long sentNanos) {
    if (reply != null) {
      metricRegistry.recordReply(
          shard.name(),
          request.command(),
          reply.outcome(),
          reply.repeated(),
          time.nanos() - sentNanos);
    } else if (failure != null) {
      Throwable cause = failure.getCause() == null ? failure : failure.getCause();
      metricRegistry.recordNoReply(
          shard.name(), request.command(), cause.getClass().getSimpleName());
    }
  }
}
