package io.seatkeeper.testbed.faults;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * An isolated network for injecting partitions: one namespace per node ({@code n1} and so on),
 * connected by a bridge, with this process attached as {@link #CLIENT}. As with a cut cable,
 * packets are dropped silently at the receiver, including those of established connections.
 *
 * <p>Every name that it creates on the machine contains this process's id. Leftovers of a dead
 * process are removed by the next process that opens an injector.
 */
public final class NetworkFaultInjector implements AutoCloseable {
  /** The name of this process's own side. */
  public static final String CLIENT = "client";

  private static final AtomicInteger LABS = new AtomicInteger();
  private static final int CLIENT_HOST = 254;
  public static final int MAX_NODES = 9;

  private final NetworkCommands commands;
  private final String id;
  private final String network;
  private final List<String> nodes;

  private NetworkFaultInjector(NetworkCommands commands, String id, String network, int nodes) {
    this.commands = commands;
    this.id = id;
    this.network = network;
    this.nodes = IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
  }

  /**
   * Builds the network.
   *
   * @throws FaultUnavailableException where this user or this machine cannot have one
   */
  public static NetworkFaultInjector open(int nodes) throws FaultUnavailableException {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException("a lab has 1 to " + MAX_NODES + " nodes");
    }
    NetworkCommands commands =
        new NetworkCommands(
            SystemCommand.findExecutable("ip", "iproute2"),
            SystemCommand.findExecutable("nft", "nftables"));
    commands.removeLeftovers();
    String id = ProcessHandle.current().pid() + "x" + LABS.incrementAndGet() % 100;
    NetworkFaultInjector injector = new NetworkFaultInjector(commands, id, findFreeSubnet(), nodes);
    try {
      injector.createNetwork();
    } catch (SystemCommand.FailedException e) {
      injector.close();
      throw new FaultUnavailableException(
          "this user may not make network namespaces: " + e.getMessage());
    }
    return injector;
  }

  public List<String> nodes() {
    return nodes;
  }

  /** The address of a node, or of the {@link #CLIENT}. */
  public String address(String place) {
    int host = place.equals(CLIENT) ? CLIENT_HOST : nodes.indexOf(place) + 1;
    if (host == 0) {
      throw new IllegalArgumentException("no node " + place + " in " + nodes);
    }
    return network + host;
  }

  /** The command that runs another one on a node, which listens on the node's address. */
  public List<String> prefix(String node) {
    address(node);
    return List.of(commands.ipPath(), "netns", "exec", namespace(node));
  }

  /** Drops what one side sends to the other; what comes back passes. */
  public void cutOneWay(String from, String to) {
    if (to.equals(CLIENT)) {
      cut(from, "to", address(to));
    } else {
      cut(to, "from", address(from));
    }
  }

  public void cutBothWays(String first, String other) {
    cutOneWay(first, other);
    cutOneWay(other, first);
  }

  /** Drops everything between a node and all other nodes; the client still reaches it. */
  public void isolate(String node) {
    nodes.stream().filter(other -> !other.equals(node)).forEach(other -> cutBothWays(node, other));
  }

  /** Drops everything between a node and the client; the other nodes still reach it. */
  public void cutClient(String node) {
    cutBothWays(node, CLIENT);
  }

  /** Ends all cuts. */
  public void heal() {
    for (String node : nodes) {
      commands.runNft(namespace(node), "flush set inet lab from\nflush set inet lab to\n");
    }
  }

  private void cut(String node, String set, String address) {
    commands.runNft(namespace(node), "add element inet lab " + set + " { " + address + " }\n");
  }

  private void createNetwork() {
    List<String> batch = new ArrayList<>();
    batch.add("link add " + bridgeName() + " type bridge");
    batch.add("addr add " + address(CLIENT) + "/24 dev " + bridgeName());
    batch.add("link set " + bridgeName() + " up");
    for (String node : nodes) {
      batch.add("netns add " + namespace(node));
      batch.add(
          "link add " + vethName(node) + " type veth peer name eth0 netns " + namespace(node));
      batch.add("link set " + vethName(node) + " master " + bridgeName());
      batch.add("link set " + vethName(node) + " up");
    }
    commands.runIpBatch(batch);
    for (String node : nodes) {
      commands.runIpBatchIn(
          namespace(node),
          List.of(
              "addr add " + address(node) + "/24 dev eth0", "link set eth0 up", "link set lo up"));
      commands.runNft(
          namespace(node),
          """
          table inet lab {
            set from {
              type ipv4_addr
            }
            set to {
              type ipv4_addr
            }
            chain arriving {
              type filter hook input priority 0; policy accept;
              ip saddr @from drop
            }
            chain leaving {
              type filter hook output priority 0; policy accept;
              ip daddr @to drop
            }
          }
          """);
    }
  }

  private String namespace(String node) {
    return NetworkCommands.NAMESPACES + id + "-" + node;
  }

  private String bridgeName() {
    return NetworkCommands.BRIDGES + id;
  }

  private String vethName(String node) {
    return "skv" + id + node;
  }

  /** The first three numbers of a network that this machine is not on. */
  private static String findFreeSubnet() {
    long first = ProcessHandle.current().pid() * 7 + LABS.get();
    try {
      for (long attempt = 0; attempt < 250; attempt++) {
        String network = "10.213." + ((first + attempt) % 250 + 1) + ".";
        boolean taken =
            NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .anyMatch(address -> address.getHostAddress().startsWith(network));
        if (!taken) {
          return network;
        }
      }
    } catch (SocketException e) {
      throw new IllegalStateException("this machine's networks cannot be listed", e);
    }
    throw new IllegalStateException("every network from 10.213.1.0 to 10.213.250.0 is in use");
  }

  /** Ends what still runs on the nodes, and takes everything down. */
  @Override
  public void close() {
    for (String node : nodes) {
      commands.removeNamespace(namespace(node));
    }
    commands.removeBridge(bridgeName());
  }
}
