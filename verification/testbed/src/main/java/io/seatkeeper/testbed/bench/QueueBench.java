package io.seatkeeper.testbed.bench;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.BaselineHttpPeer;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures queue joins and polls on a node, alternating with a baseline handler. */
final class QueueBench {
  private final Options options;
  private final Consumer<String> progress;

  /**
   * How to measure.
   *
   * @param clients how many ask at once
   * @param joiners how many join the node's line at once: they wait for each other there
   * @param seconds how long a window lasts
   * @param windows of each server, for joins and for looks
   * @param warmSeconds for each of these before
   * @param people how many join between the two looks at the node's memory, at least
   */
  record Options(
      int clients, int joiners, long seconds, int windows, long warmSeconds, long people) {}

  /**
   * A measurement.
   *
   * @param progress is told what happens, a line each
   */
  QueueBench(Options options, Consumer<String> progress) {
    this.options = options;
    this.progress = progress;
  }

  /**
   * Measures.
   *
   * @param folder an empty one for all that is its own
   * @param cleanup gets what must be ended
   * @throws IOException when a server does something else than it is asked for
   */
  QueueBenchReport measure(Path folder, ShutdownCleanup cleanup)
      throws OnSaleException, IOException, InterruptedException {
    progress.accept("Starting a node and the bare handler ...");
    QueueBenchNode node = cleanup.add(QueueBenchNode.start(folder));
    try (QueueLoadGenerator atNode =
        new QueueLoadGenerator(
            node.address(),
            node.process().pid(),
            QueueBenchNode.EVENT,
            options.clients(),
            options.joiners())) {
      atNode.run(true, options.warmSeconds());
      byte[] joined = atNode.lastAnswer();
      atNode.run(false, options.warmSeconds());
      int port = FreePort.any();
      AttachedProcess bare =
          cleanup.add(
              BaselineHttpPeer.startProcess(
                  BaselineQueueHandler.class,
                  port,
                  folder.resolve("bare.log"),
                  Files.write(folder.resolve("line"), atNode.lastAnswer()),
                  Files.write(folder.resolve("joined"), joined)));
      try (QueueLoadGenerator atBare =
          new QueueLoadGenerator(
              BaselineHttpPeer.addressOf(port),
              bare.pid(),
              QueueBenchNode.EVENT,
              options.clients(),
              options.clients())) {
        atBare.run(true, options.warmSeconds());
        atBare.run(false, options.warmSeconds());
        return measure(node, atNode, atBare);
      }
    }
  }

  private QueueBenchReport measure(
      QueueBenchNode node, QueueLoadGenerator atNode, QueueLoadGenerator atBare)
      throws IOException, InterruptedException {
    long heapBytes = node.heapBytes();
    long logEntries = node.logEntries();
    long joinedBefore = atNode.joined();
    QueueBenchReport.Pair looks = inTurn("look", false, atNode, atBare);
    QueueBenchReport.Pair joins = inTurn("join", true, atNode, atBare);
    progress.accept("Until " + options.people() + " have joined ...");
    atNode.joinUpTo(joinedBefore + options.people());
    return new QueueBenchReport(
        options.clients(),
        joins,
        looks,
        new QueueBenchReport.Growth(
            atNode.joined() - joinedBefore,
            node.heapBytes() - heapBytes,
            node.logEntries() - logEntries));
  }

  private QueueBenchReport.Pair inTurn(
      String what, boolean join, QueueLoadGenerator atNode, QueueLoadGenerator atBare)
      throws IOException {
    progress.accept("People " + what + " ...");
    List<QueueLoadGenerator.Window> ofNode = new ArrayList<>();
    List<QueueLoadGenerator.Window> ofBare = new ArrayList<>();
    for (int window = 0; window < options.windows(); window++) {
      ofNode.add(atNode.run(join, options.seconds()));
      ofBare.add(atBare.run(join, options.seconds()));
    }
    return new QueueBenchReport.Pair(ofNode, ofBare);
  }
}
