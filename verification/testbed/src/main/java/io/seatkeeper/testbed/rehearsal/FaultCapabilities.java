package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.testbed.faults.ClockSkewInjector;
import io.seatkeeper.testbed.faults.FaultUnavailableException;
import io.seatkeeper.testbed.faults.FullDiskInjector;
import io.seatkeeper.testbed.faults.HangingDisk;
import io.seatkeeper.testbed.faults.NetworkFaultInjector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The faults that can be injected on this machine in a rehearsal, and the reasons why others
 * cannot.
 */
public final class FaultCapabilities implements AutoCloseable {
  private static final int DISK_MEGABYTES = 160;

  /** The backing file is sparse. */
  private static final int HANGING_MEGABYTES = 1024;

  private final boolean wanted;
  private final Set<RehearsedFault.Variant> possible = EnumSet.noneOf(RehearsedFault.Variant.class);
  private final List<String> leftOut = new ArrayList<>();
  private final Map<String, ClockSkewInjector> clocks = new LinkedHashMap<>();
  private @Nullable NetworkFaultInjector network;
  private @Nullable FullDiskInjector disk;
  private String diskNode = "";
  private @Nullable HangingDisk hangingDisk;
  private String hangingNode = "";

  private FaultCapabilities(Set<FaultKind> kinds) {
    this.wanted = !kinds.isEmpty();
    kinds.forEach(kind -> possible.addAll(kind.variants()));
  }

  /**
   * Opens the injectors. Unavailable ones are skipped and reported.
   *
   * @param nodes {@code n1} and so on
   * @param data the data directory by node name
   * @param folder for small files
   */
  public static FaultCapabilities open(
      Set<FaultKind> kinds, List<String> nodes, Function<String, Path> data, Path folder)
      throws IOException {
    FaultCapabilities faultCapabilities = new FaultCapabilities(kinds);
    List<String> names = new ArrayList<>(nodes);
    if (nodes.size() == NetworkFaultInjector.MAX_NODES
        && faultCapabilities.possible.remove(RehearsedFault.Variant.NODE_ADDED)) {
      faultCapabilities.leftOut.add("add-node: the cluster already has its maximum size");
    } else if (kinds.contains(FaultKind.ADD_NODE)) {
      names.add("n" + (nodes.size() + 1));
    }
    try {
      faultCapabilities.openNetwork(kinds, names);
      faultCapabilities.openClocks(kinds, names, folder);
      faultCapabilities.openDisk(kinds, nodes, data);
      return faultCapabilities;
    } catch (IOException | RuntimeException e) {
      faultCapabilities.close();
      throw e;
    }
  }

  private void openNetwork(Set<FaultKind> kinds, List<String> nodes) {
    if (!kinds.contains(FaultKind.CUT)) {
      return;
    }
    try {
      network = NetworkFaultInjector.open(nodes.size());
    } catch (FaultUnavailableException e) {
      skipFault("cut", FaultKind.CUT.variants(), e);
    }
  }

  private void openClocks(Set<FaultKind> kinds, List<String> nodes, Path folder)
      throws IOException {
    if (!kinds.contains(FaultKind.CLOCK)) {
      return;
    }
    try {
      for (String node : nodes) {
        clocks.put(node, ClockSkewInjector.open(folder.resolve("clock-" + node)));
      }
    } catch (FaultUnavailableException e) {
      skipFault("clock", FaultKind.CLOCK.variants(), e);
    }
  }

  /** The last node's disk is small enough to be filled, the first one's can hang. */
  private void openDisk(Set<FaultKind> kinds, List<String> nodes, Function<String, Path> data)
      throws IOException {
    if (!kinds.contains(FaultKind.DISK)) {
      return;
    }
    String last = nodes.getLast();
    try {
      disk = FullDiskInjector.mount(data.apply(last), DISK_MEGABYTES);
      diskNode = last;
    } catch (FaultUnavailableException e) {
      skipFault("disk (one that fills)", List.of(RehearsedFault.Variant.DISK_FULL), e);
    }
    String first = nodes.getFirst();
    try {
      hangingDisk = HangingDisk.mount(data.apply(first), HANGING_MEGABYTES);
      hangingNode = first;
    } catch (FaultUnavailableException e) {
      skipFault("disk (one that hangs)", List.of(RehearsedFault.Variant.DISK_HUNG), e);
    }
  }

  private void skipFault(
      String description, List<RehearsedFault.Variant> ways, FaultUnavailableException reason) {
    possible.removeAll(ways);
    leftOut.add(description + ": " + reason.getMessage());
  }

  boolean anyRequested() {
    return wanted;
  }

  Set<RehearsedFault.Variant> availableVariants() {
    return possible;
  }

  /** Returns the requested faults that are unavailable, with the reasons. */
  public List<String> skippedFaults() {
    return List.copyOf(leftOut);
  }

  /** The address of a node; loopback where all share it. */
  public String host(String node) {
    return network == null ? "127.0.0.1" : network.address(node);
  }

  /** The command that a node's process is started by; empty for none. */
  public List<String> commandPrefix(String node) {
    return network == null ? List.of() : network.prefix(node);
  }

  /** Returns a node's additional environment variables. */
  public Map<String, String> environment(String node) {
    ClockSkewInjector clock = clocks.get(node);
    return clock == null ? Map.of() : new HashMap<>(clock.environment());
  }

  NetworkFaultInjector network() {
    return requireAvailable(network);
  }

  ClockSkewInjector clock(String node) {
    return requireAvailable(clocks.get(node));
  }

  FullDiskInjector disk() {
    return requireAvailable(disk);
  }

  /** The node whose disk can be filled. */
  String diskNode() {
    return diskNode;
  }

  HangingDisk hangingDisk() {
    return requireAvailable(hangingDisk);
  }

  /** The node whose disk can hang. */
  String hangingNode() {
    return hangingNode;
  }

  private static <T> T requireAvailable(@Nullable T lab) {
    if (lab == null) {
      throw new IllegalStateException("this fault was left out");
    }
    return lab;
  }

  /** Heals, unmounts and takes everything down; the nodes must not run any more. */
  @Override
  public void close() {
    clocks.values().forEach(ClockSkewInjector::close);
    if (disk != null) {
      disk.close();
    }
    if (hangingDisk != null) {
      hangingDisk.close();
    }
    if (network != null) {
      network.close();
    }
  }
}
