package io.seatkeeper.server.model;

import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plays scenarios one after another on a node, which it replaces when that is used up. */
final class ScenarioPlayer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SHRINKING_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration SHRINKING =
      Duration.ofSeconds(Long.getLong("seatkeeper.model.shrinking-seconds", 90));

  private final Path directory;
  private final long seed;
  private @Nullable ModelNode node;
  private int nodes;

  /**
   * @param seed chooses the first node's number of shards
   */
  ScenarioPlayer(Path directory, long seed) {
    this.directory = directory;
    this.seed = seed;
  }

  Run newRun() {
    return newRun(TIMEOUT);
  }

  private Run newRun(Duration timeout) {
    if (node != null && node.isUsedUp()) {
      close();
    }
    return new Run(node(), timeout);
  }

  ModelNode node() {
    try {
      if (node == null) {
        // Only a cluster that is founded with one shard has events in its catalogue's log.
        int shards = 1 + Math.floorMod(seed + nodes, 2);
        node = new ModelNode(directory.resolve("node-" + ++nodes), shards);
      }
      return node;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The fault with the requests of the shortest scenario that breaks the same rule.
   *
   * @param log the requests of the run that found it
   */
  String report(Scenario failing, Fault fault, List<String> log) {
    long deadline = System.nanoTime() + SHRINKING.toNanos();
    List<String> shortest = new ArrayList<>(log);
    var _ =
        failing.shrunk(scenario -> {
          if (System.nanoTime() - deadline > 0) {
            return false;
          }
          Run run = newRun(SHRINKING_TIMEOUT);
          Optional<Fault> same =
              scenario.play(run).stream()
                  .filter(each -> each.rule().equals(fault.rule()))
                  .findFirst();
          if (same.isPresent()) {
            shortest.clear();
            shortest.addAll(run.log);
            shortest.add(String.valueOf(same.get().getMessage()));
          }
          return same.isPresent();
        });
    return fault.getMessage() + "\n" + String.join("\n", shortest);
  }

  /** Stops the node and deletes its files. The next run starts another. */
  @Override
  public void close() {
    ModelNode used = node;
    node = null;
    if (used != null) {
      used.close();
      try {
        DurableFiles.deleteTree(directory.resolve("node-" + nodes));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
