package io.seatkeeper.systemtests;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.testbed.faults.SlowLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Host names whose IP address changes, for child processes. Each address is a proxy for a server on
 * 127.0.0.1, so that the server itself need not restart.
 */
final class MovingHosts implements AutoCloseable {
  static final String OLD_ADDRESS = "127.0.0.2";
  static final String NEW_ADDRESS = "127.0.0.3";

  /** Well under the 30 seconds for which the JDK caches an address by default. */
  static final Duration FOLLOWED_WITHIN = Duration.ofSeconds(20);

  private final Path file;
  private final Map<String, String> addresses = new TreeMap<>(Map.of("localhost", "127.0.0.1"));
  private final List<SlowLink> links = new ArrayList<>();

  MovingHosts(Path folder) throws IOException {
    this.file = folder.resolve("hosts");
    write();
  }

  /** Makes a process resolve all names from this file, which the JDK reads at each lookup. */
  Surroundings surroundings() {
    String options = RunningCluster.QUICK_START + " \"-Djdk.net.hosts.file=" + file + "\"";
    return new Surroundings(List.of(), Map.of("JAVA_TOOL_OPTIONS", options));
  }

  /** Gives a server a name, with the old address and a free port. */
  Host add(String name, int serverPort) throws IOException {
    return add(name, FreePort.any(), serverPort);
  }

  /** The same with a given port. */
  Host add(String name, int port, int serverPort) throws IOException {
    return new Host(name, port, serverPort);
  }

  private SlowLink publish(String name, String address, int port, int serverPort)
      throws IOException {
    SlowLink link =
        SlowLink.between(
            new InetSocketAddress(address, port),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort),
            Duration.ZERO);
    links.add(link);
    addresses.put(name, address);
    write();
    return link;
  }

  /** Atomically, because a lookup may read the file at any time. */
  private void write() throws IOException {
    List<String> lines = new ArrayList<>();
    addresses.forEach((name, address) -> lines.add(address + " " + name));
    Files.move(Files.write(file.resolveSibling("hosts.new"), lines), file, ATOMIC_MOVE);
  }

  @Override
  public void close() {
    links.forEach(SlowLink::close);
  }

  /** One name, which keeps its port when it moves. */
  final class Host {
    private final String name;
    private final int port;
    private final int serverPort;
    private SlowLink link;

    private Host(String name, int port, int serverPort) throws IOException {
      this.name = name;
      this.port = port;
      this.serverPort = serverPort;
      this.link = publish(name, OLD_ADDRESS, port, serverPort);
    }

    int port() {
      return port;
    }

    String nameAndPort() {
      return name + ":" + port;
    }

    /** Open connections to its current address. */
    int connections() {
      return link.connections();
    }

    /** The current address stops responding, but closes no connection. */
    void silence() {
      link.cut();
    }

    /** The current address closes its connections and refuses new ones. */
    void shutDown() {
      link.close();
    }

    /** Gives the name the new address. */
    void move() throws IOException {
      moveTo(serverPort);
    }

    /** The same, with another server there. */
    void moveTo(int otherServerPort) throws IOException {
      link = publish(name, NEW_ADDRESS, port, otherServerPort);
    }
  }
}
