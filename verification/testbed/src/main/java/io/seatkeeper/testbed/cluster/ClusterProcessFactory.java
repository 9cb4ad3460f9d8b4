package io.seatkeeper.testbed.cluster;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.server.cli.ProgramClasspath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Provides the processes of a local cluster: further instances of this program, and HAProxy. */
public interface ClusterProcessFactory {
  /**
   * Several JVMs that share a few cores compile for as long as they sell: three nodes and their
   * buyers on two cores sold 17,794 seats in 54 s with the quick compiler alone, in 128 s with
   * both.
   */
  NodeProcess.Surroundings SHARED_MACHINE =
      Runtime.getRuntime().availableProcessors() < 8
          ? new NodeProcess.Surroundings(
              List.of(), Map.of("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1"))
          : NodeProcess.Surroundings.NONE;

  ClusterProcessFactory PROCESSES = processes(SHARED_MACHINE);

  /**
   * Real processes for so many nodes. Without a core each, a JVM that sizes its event loops and its
   * garbage collector for the whole machine only adds context switches.
   */
  static ClusterProcessFactory forNodes(int nodes) {
    return forNodes(nodes, _ -> Map.of());
  }

  /** {@link #forNodes(int)}, with further environment variables for each node. */
  static ClusterProcessFactory forNodes(
      int nodes, Function<LocalNode, Map<String, String>> variables) {
    int cores = Runtime.getRuntime().availableProcessors();
    if (nodes <= cores) {
      return processes(SHARED_MACHINE, variables);
    }
    // Without -Xms, the old generation can start too small for the class cache's objects.
    // The nodes inherit these variables, and the user's heap sizes there come first.
    boolean sized =
        Stream.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS")
            .map(name -> System.getenv().getOrDefault(name, ""))
            .anyMatch(Pattern.compile("-Xm[sx]|HeapSize=").asPredicate());
    String options =
        "-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=1"
            + (sized ? "" : " -Xmn256m -Xms384m")
            + " -Djdk.virtualThreadScheduler.parallelism="
            + cores
            + ("Linux".equals(System.getProperty("os.name"))
                ? " -XX:+UseTransparentHugePages"
                : "");
    return processes(
        new NodeProcess.Surroundings(List.of(), Map.of("JDK_JAVA_OPTIONS", options)), variables);
  }

  static ClusterProcessFactory processes(NodeProcess.Surroundings surroundings) {
    return processes(surroundings, _ -> Map.of());
  }

  private static ClusterProcessFactory processes(
      NodeProcess.Surroundings surroundings, Function<LocalNode, Map<String, String>> variables) {
    return (node, build, options) -> {
      Map<String, String> environment = new HashMap<>(surroundings.environment());
      environment.putAll(variables.apply(node));
      NodeProcess.Surroundings nodeSurroundings =
          new NodeProcess.Surroundings(surroundings.prefix(), environment, surroundings.classes());
      return NodeProcess.start(node.log(), nodeSurroundings.running(build), options);
    };
  }

  /**
   * Starts a node with options for {@code serve}, and waits until it responds.
   *
   * @throws IOException if it does not start; the message has its last output
   */
  ProcessSupervisor.Child serve(LocalNode node, ProgramClasspath build, List<String> options)
      throws IOException, InterruptedException;

  /** Runs {@code admin} to completion, with its output in a temporary file in the folder. */
  default AdminCommandResult runAdmin(Path folder, ProgramClasspath build, List<String> arguments)
      throws IOException, InterruptedException {
    return AdminCommandResult.run(folder, build, arguments);
  }

  /** The IP address that a new node gets, by its name. */
  default String host(String node) {
    return LocalNode.LOOPBACK;
  }

  /** More lines of every new node's configuration; they follow its section {@code cluster}. */
  default String settings() {
    return "";
  }

  default Optional<Path> findHaproxy() {
    return HaproxyProcess.findExecutable();
  }
}
