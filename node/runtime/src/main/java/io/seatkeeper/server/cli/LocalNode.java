package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.YamlSection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One node of a cluster on this machine: its name, its address, its ports, and its folder with
 * configuration, data and log.
 *
 * @param host the IP address it listens on
 * @param port where it answers HTTP
 * @param clusterPort where the other nodes reach it
 */
public record LocalNode(String name, Path folder, String host, int port, int clusterPort) {
  public static final String LOOPBACK = "127.0.0.1";

  private static final int FIRST_CLUSTER_PORT = 7101;

  public LocalNode(String name, Path folder, int port, int clusterPort) {
    this(name, folder, LOOPBACK, port, clusterPort);
  }

  /**
   * Returns the existing nodes in a folder, or plans new ones on free ports above the given one.
   *
   * @param hosts the address of a new node by its name
   * @throws CommandException if the folder has a different number of nodes
   */
  public static List<LocalNode> plan(Path folder, int nodes, int port, UnaryOperator<String> hosts)
      throws IOException {
    List<LocalNode> plannedNodes = readAll(folder);
    if (!plannedNodes.isEmpty()) {
      if (plannedNodes.size() != nodes) {
        throw new CommandException(
            ExitCode.USAGE,
            folder
                + (" holds a cluster of " + plannedNodes.size() + " nodes, not " + nodes)
                + ". Pass --nodes "
                + plannedNodes.size()
                + ", or use another folder.");
      }
      return plannedNodes;
    }
    int nextPort = port;
    int nextClusterPort = FIRST_CLUSTER_PORT;
    for (int number = 1; number <= nodes; number++) {
      nextPort = freePortFrom(nextPort + 1);
      int clusterPort = freePortFrom(nextClusterPort);
      nextClusterPort = clusterPort + 1;
      String name = "n" + number;
      plannedNodes.add(
          new LocalNode(name, folder.resolve(name), hosts.apply(name), nextPort, clusterPort));
    }
    return plannedNodes;
  }

  /** Returns an empty list if the folder contains no cluster. */
  public static List<LocalNode> readAll(Path folder) {
    List<LocalNode> nodes = new ArrayList<>();
    if (Files.exists(folder.resolve("n1/seatkeeper.yaml"))) {
      for (int number = 1; Files.exists(folder.resolve("n" + number)); number++) {
        nodes.add(read("n" + number, folder.resolve("n" + number)));
      }
    }
    return nodes;
  }

  private static LocalNode read(String name, Path folder) {
    YamlSection root = YamlSection.read(folder.resolve("seatkeeper.yaml"));
    String address = root.section("cluster").text("address", LOOPBACK + ":" + FIRST_CLUSTER_PORT);
    return new LocalNode(
        name,
        folder,
        root.text("host", LOOPBACK),
        root.number("port", 0, 1, 65_535),
        Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
  }

  /** Plans another node in a sibling folder, on the next free ports. */
  public LocalNode planSibling(String itsName, UnaryOperator<String> hosts) {
    return new LocalNode(
        itsName,
        folder.resolveSibling(itsName),
        hosts.apply(itsName),
        freePortFrom(port + 1),
        freePortFrom(clusterPort + 1));
  }

  public URI url() {
    return URI.create("http://" + host + ":" + port);
  }

  public Path config() {
    return folder.resolve("seatkeeper.yaml");
  }

  public Path data() {
    return folder.resolve("data");
  }

  /**
   * The file with the node's class path. The supervisor restarts the node when it changes, and uses
   * its own build if it is absent.
   */
  public Path buildFile() {
    return folder.resolve("build");
  }

  public Path supervisorPidFile() {
    return folder.resolve("keeper");
  }

  public ProgramClasspath assignedBuild() throws IOException {
    return Files.exists(buildFile())
        ? new ProgramClasspath(Files.readString(buildFile(), UTF_8).strip())
        : ProgramClasspath.STARTERS;
  }

  public void assignBuild(ProgramClasspath build) throws IOException {
    if (build.classPath().isEmpty()) {
      Files.deleteIfExists(buildFile());
    } else {
      Files.createDirectories(folder);
      Path tempFile = folder.resolve("build.new");
      Files.writeString(tempFile, build.classPath() + "\n", UTF_8);
      Files.move(
          tempFile,
          buildFile(),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  public Path log() {
    return folder.resolve("node.log");
  }

  /** Whether it has founded or joined its cluster. */
  public boolean isMember() {
    return DataDirectory.isInitialised(data());
  }

  private String address() {
    return host + ":" + clusterPort;
  }

  /**
   * Writes its configuration, unless it was written before.
   *
   * @param settings more lines, which follow the section {@code cluster}
   */
  public void configure(List<LocalNode> nodes, String settings) throws IOException {
    configure(nodes, Locality.DEFAULT.region(), "", settings);
  }

  /**
   * {@link #configure(List, String)}, in a region.
   *
   * @param cell empty in a cluster without cells
   */
  public void configure(List<LocalNode> nodes, String region, String cell, String settings)
      throws IOException {
    if (Files.exists(config())) {
      return;
    }
    Files.createDirectories(folder);
    Files.writeString(config(), configYaml(nodes, region, cell) + settings, UTF_8);
  }

  private String configYaml(List<LocalNode> nodes, String region, String cell) {
    return """
    data: '%s'
    host: %s
    port: %d
    node:
      name: %s
      region: %s%s
    cluster:
      address: %s
      seeds: [%s]
      plain-text: true
    """
        .formatted(
            data().toAbsolutePath().toString().replace("'", "''"),
            host,
            port,
            name,
            region,
            cell.isEmpty() ? "" : "\n  cell: " + cell,
            address(),
            nodes.stream().map(LocalNode::address).collect(Collectors.joining(", ")));
  }

  private static int freePortFrom(int port) {
    return FreePort.firstFrom(port)
        .orElseThrow(() ->
            new CommandException(
                ExitCode.USAGE,
                "There is no free port from " + port + " upwards. Start from a lower port."));
  }
}
