package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Provides the node processes of a rehearsal. Each has its own network, wall clock and disk where
 * those fault injectors are available, and is configured so that rare events happen often.
 *
 * @param classes what comes before this program's own classes in the nodes; empty for nothing
 * @param extraSettings further lines of the nodes' configuration
 */
record RehearsalProcessFactory(
    FaultCapabilities capabilities, List<Path> classes, String extraSettings)
    implements ClusterProcessFactory {
  /** Another node takes a lost voter's place soon. */
  private static final String REPAIR = "  repair-after-millis: 3000\n";

  /** Snapshots, purges and comparisons of states come soon. */
  private static final String LOG =
      """
      log:
        snapshot-entries: 1000
        checkpoint-commands: 1000
        checkpoint-millis: 2000
      """;

  RehearsalProcessFactory {
    classes = List.copyOf(classes);
  }

  @Override
  public ProcessSupervisor.Child serve(LocalNode node, ProgramClasspath build, List<String> options)
      throws IOException, InterruptedException {
    Map<String, String> environment = new HashMap<>(SHARED_MACHINE.environment());
    environment.putAll(capabilities.environment(node.name()));
    return NodeProcess.start(
        node.log(),
        new NodeProcess.Surroundings(
            capabilities.commandPrefix(node.name()), environment, classes, build.classPath()),
        options);
  }

  @Override
  public String host(String node) {
    return capabilities.host(node);
  }

  @Override
  public String settings() {
    // A replaced node must get its vote because it came, not because time has passed.
    boolean replaces = capabilities.availableVariants().contains(RehearsedFault.Variant.REPLACED);
    return (replaces ? "" : REPAIR) + LOG + extraSettings;
  }

  @Override
  public Optional<Path> findHaproxy() {
    return Optional.empty();
  }
}
