package io.seatkeeper.server.warmup;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.status.WarmUpControl.State;
import io.seatkeeper.server.cluster.status.WarmUpEndpoints;
import io.seatkeeper.server.cluster.status.WarmUpEndpoints.WarmUpStatus;
import io.seatkeeper.server.json.Json;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows a warm-up through the API, for {@code admin warm-up}. */
public final class WarmUpProgress {
  private static final Duration POLL = Duration.ofSeconds(1);

  private WarmUpProgress() {}

  /** Sends a request to a node, and returns the response's body. */
  @FunctionalInterface
  public interface Caller {
    String send(String method, String path) throws InterruptedException;
  }

  /** Prints a line for each change, and returns whether all nodes became ready. */
  public static boolean startAndAwait(Caller node, TimeSource time, Consumer<String> out)
      throws InterruptedException {
    String lastLine = "";
    for (String method = "POST"; ; method = "GET") {
      WarmUpStatus status =
          Json.lenientType(WarmUpStatus.class).fromJson(node.send(method, WarmUpEndpoints.PATH));
      String line =
          Stream.concat(
                  status.nodes().stream().map(entry -> entry.node() + ": " + entry.state()),
                  status.missingCells().stream().map(cell -> "cell " + cell + ": unknown"))
              .collect(Collectors.joining(", "));
      if (!line.equals(lastLine)) {
        out.accept(line);
        lastLine = line;
      }
      State state = State.fromWord(status.state());
      if (state != State.WARMING && state != State.WAITING) {
        return state == State.READY;
      }
      time.sleep(POLL);
    }
  }
}
