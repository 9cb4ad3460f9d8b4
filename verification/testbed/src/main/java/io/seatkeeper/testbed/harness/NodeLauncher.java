package io.seatkeeper.testbed.harness;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Starts the nodes of a benchmark or demo in one folder, and registers them for cleanup. */
public record NodeLauncher(Path folder, ShutdownCleanup cleanup) {
  /** The body of a command. Returns its exit code. */
  @FunctionalInterface
  public interface CommandBody {
    int run(NodeLauncher launcher) throws OnSaleException, IOException, InterruptedException;
  }

  /** Runs a command in a temporary folder, and stops everything that it has started. */
  public static int runCommand(String folderPrefix, CommandBody body) throws InterruptedException {
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      return body.run(inTemporaryFolder(folderPrefix, cleanup));
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  public static NodeLauncher inTemporaryFolder(String prefix, ShutdownCleanup cleanup) {
    return new NodeLauncher(cleanup.add(TemporaryFolder.create(prefix)).path(), cleanup);
  }

  public NodeLauncher inSubfolder(String name) throws IOException {
    return new NodeLauncher(Files.createDirectories(folder.resolve(name)), cleanup);
  }

  /**
   * Starts a standalone node on a free port.
   *
   * @param prefix the command that runs the JVM, such as {@code taskset}; empty for none
   * @param settings the text of its configuration file; empty for none
   */
  public BenchNode startNode(List<String> prefix, String jvmOptions, String settings)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>();
    if (!settings.isEmpty()) {
      arguments.addAll(writeConfig("node.yaml", settings));
    }
    Path keys = keysFile();
    String data = folder.resolve("data").toString();
    arguments.addAll(List.of("--data", data, "--port", "0", "--keys-file", keys.toString()));
    NodeProcess node = serve(folder.resolve("node.log"), prefix, jvmOptions, arguments);
    return new BenchNode(node, KeysFile.secretKey(keys));
  }

  /** Starts a gateway in front of local nodes. */
  public NodeProcess startGateway(Path log, String jvmOptions, List<Integer> nodePorts)
      throws IOException, InterruptedException {
    String settings =
        """
        port: 0
        node: {roles: [gateway]}
        gateway: {nodes: %s, plain-text: true}
        """
            .formatted(nodePorts.stream().map(port -> "'127.0.0.1:" + port + "'").toList());
    return serve(log, List.of(), jvmOptions, writeConfig("gateway.yaml", settings));
  }

  /** The API keys of the node that {@link #startNode} starts. */
  public Path keysFile() {
    return folder.resolve("keys");
  }

  private List<String> writeConfig(String name, String settings) throws IOException {
    return List.of("--config", Files.writeString(folder.resolve(name), settings).toString());
  }

  /** Runs {@code serve}. Without JVM options, the node inherits {@code JDK_JAVA_OPTIONS}. */
  public NodeProcess serve(Path log, List<String> prefix, String jvmOptions, List<String> arguments)
      throws IOException, InterruptedException {
    Map<String, String> environment =
        jvmOptions.isEmpty() ? Map.of() : Map.of("JDK_JAVA_OPTIONS", jvmOptions);
    NodeProcess node =
        NodeProcess.start(log, new NodeProcess.Surroundings(prefix, environment), arguments);
    ShutdownCleanup.Part stop = node::close;
    cleanup.add(stop);
    return node;
  }

  /** Returns a cluster without HAProxy, which the caller must start. */
  public LocalCluster prepareCluster(
      int nodes, int shards, ClusterProcessFactory factory, Consumer<String> log)
      throws IOException {
    LocalCluster.Options options =
        new LocalCluster.Options(nodes, shards, false, FreePort.any(), folder);
    return cleanup.add(LocalCluster.prepare(options, factory, log));
  }

  /** Returns a mutable command that runs another main class on the nodes' JVM and class path. */
  public static List<String> javaCommand(Class<?> mainClass, String... jvmOptions) {
    List<String> command = new ArrayList<>(NodeProcess.javaCommand());
    command.removeLast();
    command.addAll(List.of(jvmOptions));
    command.add(mainClass.getName());
    return command;
  }
}
