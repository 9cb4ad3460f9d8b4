package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.metrics.MetricRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the outcomes and latencies of commands. */
record CommandMetrics(MetricRegistry metricRegistry, TimeSource time) {

  void countAttempt(List<EventMetadata> about, Command command, @Nullable Reply reply) {
    if (command instanceof HoldObjects
        || command instanceof HoldBestAvailable
        || command instanceof BookObjects) {
      boolean refused = reply == null || reply.outcome() instanceof Refused;
      for (int index = 0; index < about.size(); index++) {
        metricRegistry.attempted(about.get(index).number(), refused);
      }
    }
  }

  void count(
      Shard shard,
      Request request,
      @Nullable Reply reply,
      @Nullable Throwable failure,
      long sentNanos) {
    if (reply != null) {
      metricRegistry.replied(
          shard.name(),
          request.command(),
          reply.outcome(),
          reply.repeated(),
          time.nanos() - sentNanos);
    } else if (failure != null) {
      Throwable cause = failure.getCause() == null ? failure : failure.getCause();
      metricRegistry.unanswered(shard.name(), request.command(), cause.getClass().getSimpleName());
    }
  }
}
