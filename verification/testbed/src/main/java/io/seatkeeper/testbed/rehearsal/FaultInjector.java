package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.testbed.faults.FullDiskInjector;
import io.seatkeeper.testbed.faults.NetworkFaultInjector;
import io.seatkeeper.testbed.faults.PausedProcess;
import io.seatkeeper.testbed.faults.TornWriteInjector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Injects faults into nodes one at a time and waits for the cluster to recover, so that at most a
 * minority is ever down. After a machine is replaced, it relies only on the nodes' readiness check,
 * as operators and platforms do.
 */
final class FaultInjector {
  /** Longer than a start, a join and a repair take on a busy machine. */
  private static final long RECOVERY_MILLIS = 60_000;

  private static final int MAX_ADDED_SHARDS = 3;
  private static final long MIN_STEP_SECONDS = 2;
  private static final long MAX_STEP_SECONDS = TimeUnit.HOURS.toSeconds(6);

  private final RehearsalTarget rehearsalTarget;
  private final FaultCapabilities faultCapabilities;
  private final LongSupplier clockMillis;
  private final List<String> replaced = new ArrayList<>();
  private int number;
  private int addedShards;

  /** The clock counts from the rehearsal's start. */
  FaultInjector(
      RehearsalTarget rehearsalTarget,
      FaultCapabilities faultCapabilities,
      LongSupplier clockMillis) {
    this.rehearsalTarget = rehearsalTarget;
    this.faultCapabilities = faultCapabilities;
    this.clockMillis = clockMillis;
  }

  /**
   * Injects a fault, and waits until it is over.
   *
   * @throws IOException if that fails; the cluster may be left degraded
   */
  InjectedFault inject(RehearsedFault fault) throws IOException, InterruptedException {
    if (fault.variant() == RehearsedFault.Variant.DISK_HUNG && fault.atLeader()) {
      rehearsalTarget.transferLeadership(faultCapabilities.hangingNode());
    }
    String leader = rehearsalTarget.leader().orElse("");
    String node = chooseTargetNode(fault, leader);
    long startMillis = clockMillis.getAsLong();
    int ends =
        fault.variant() == RehearsedFault.Variant.DISK_FULL
            ? rehearsalTarget.unexpectedExitCount(node)
            : 0;
    String description =
        switch (fault.variant()) {
          case KILLED -> kill(node, fault);
          case PAUSED -> pause(node, fault);
          case ISOLATED, DEAF, MUTE, PARTED, OUT_OF_REACH -> partitionNetwork(node, leader, fault);
          case CLOCK_SET -> setClock(node, fault);
          case DISK_FULL -> fillDisk(fault);
          case DISK_HUNG -> hangDisk(fault);
          case DATA_LOST -> loseData(node, fault);
          case DATA_RESTORED -> restoreData(node, fault);
          case TAIL_TORN -> tearTail(node, fault);
          case REPLACED -> replace(node, fault);
          case NODE_ADDED -> addNode();
          case SHARD_ADDED -> addShard();
        };
    long endMillis = clockMillis.getAsLong();
    boolean whole =
        fault.variant() == RehearsedFault.Variant.REPLACED
            ? rehearsalTarget.awaitReady(RECOVERY_MILLIS)
            : rehearsalTarget.awaitHealthy(RECOVERY_MILLIS);
    if (fault.variant() == RehearsedFault.Variant.DISK_FULL) {
      boolean ended = rehearsalTarget.unexpectedExitCount(node) > ends;
      description += ended ? " and ended itself" : " and did not need any room meanwhile";
    }
    return new InjectedFault(
        ++number,
        fault.variant().kind().cliName(),
        description,
        node,
        node.equals(leader),
        startMillis,
        endMillis,
        whole ? clockMillis.getAsLong() : -1,
        0);
  }

  /**
   * Whether a kind may occur again. All nodes share one machine, so the cluster grows only a
   * little.
   */
  boolean canRepeat(FaultKind kind) {
    return kind != FaultKind.ADD_NODE
        && (kind != FaultKind.ADD_SHARD || addedShards < MAX_ADDED_SHARDS);
  }

  private String addNode() throws IOException, InterruptedException {
    rehearsalTarget.addNode();
    return "joined as an additional node (admin join)";
  }

  private String addShard() throws IOException, InterruptedException {
    addedShards++;
    return "saw the event move to the new shard "
        + rehearsalTarget.addShard(Rehearsal.EVENT)
        + " (admin shards --add)";
  }

  private String chooseTargetNode(RehearsedFault fault, String leader) {
    if (fault.variant() == RehearsedFault.Variant.NODE_ADDED) {
      return "n" + (rehearsalTarget.nodes().size() + 1);
    }
    if (fault.variant() == RehearsedFault.Variant.DISK_FULL) {
      return faultCapabilities.diskNode();
    }
    if (fault.variant() == RehearsedFault.Variant.DISK_HUNG) {
      return faultCapabilities.hangingNode();
    }
    List<String> nodes = rehearsalTarget.nodes();
    if (fault.variant() == RehearsedFault.Variant.REPLACED) {
      nodes = nodes.stream().filter(node -> !replaced.contains(node)).toList();
    }
    List<String> others = nodes.stream().filter(node -> !node.equals(leader)).toList();
    if (others.isEmpty() || (fault.atLeader() && nodes.contains(leader))) {
      return leader;
    }
    return others.get(new SplittableRandom(fault.choice()).nextInt(others.size()));
  }

  private String kill(String node, RehearsedFault fault) throws IOException, InterruptedException {
    rehearsalTarget.kill(node);
    Thread.sleep(fault.lastsMillis());
    rehearsalTarget.start(node);
    return "killed with SIGKILL, started again " + formatSeconds(fault.lastsMillis()) + " later";
  }

  private String pause(String node, RehearsedFault fault) throws IOException, InterruptedException {
    try (PausedProcess _ = PausedProcess.pause(rehearsalTarget.pid(node))) {
      Thread.sleep(fault.lastsMillis());
    }
    return "stopped with SIGSTOP for " + formatSeconds(fault.lastsMillis());
  }

  private String partitionNetwork(String node, String leader, RehearsedFault fault)
      throws InterruptedException {
    NetworkFaultInjector network = faultCapabilities.network();
    List<String> others =
        rehearsalTarget.nodes().stream().filter(peer -> !peer.equals(node)).toList();
    String description;
    switch (fault.variant()) {
      case DEAF -> {
        others.forEach(other -> network.cutOneWay(other, node));
        description = "heard no other node";
      }
      case MUTE -> {
        others.forEach(other -> network.cutOneWay(node, other));
        description = "was heard by no other node";
      }
      case PARTED -> {
        String other = others.contains(leader) ? leader : others.getFirst();
        network.cutBothWays(node, other);
        description = "and " + other + " did not hear each other";
      }
      case OUT_OF_REACH -> {
        network.cutClient(node);
        description = "was out of the buyers' reach";
      }
      default -> {
        network.isolate(node);
        description = "was cut off from the other nodes";
      }
    }
    try {
      Thread.sleep(fault.lastsMillis());
    } finally {
      network.heal();
    }
    return description + " for " + formatSeconds(fault.lastsMillis());
  }

  /** Steps the clock by seconds to hours in either direction. Steps accumulate. */
  private String setClock(String node, RehearsedFault fault) {
    SplittableRandom random = new SplittableRandom(fault.choice());
    double span = Math.log((double) MAX_STEP_SECONDS / MIN_STEP_SECONDS);
    long seconds = Math.round(MIN_STEP_SECONDS * Math.exp(random.nextDouble() * span));
    Duration step = Duration.ofSeconds(random.nextBoolean() ? seconds : -seconds);
    faultCapabilities.clock(node).step(step);
    return "had its wall clock set "
        + (step.isNegative() ? "back" : "forward")
        + " by "
        + formatDuration(step.abs());
  }

  private String fillDisk(RehearsedFault fault) throws IOException, InterruptedException {
    FullDiskInjector disk = faultCapabilities.disk();
    disk.fill();
    try {
      Thread.sleep(fault.lastsMillis());
    } finally {
      disk.makeRoom();
    }
    return "had a full disk for " + formatSeconds(fault.lastsMillis());
  }

  private String hangDisk(RehearsedFault fault) throws IOException {
    faultCapabilities.hangingDisk().hang(fault.lastsMillis());
    return "had a disk that hung for " + formatSeconds(fault.lastsMillis());
  }

  /** The node loses everything that it acknowledged after the copy. */
  private String restoreData(String node, RehearsedFault fault)
      throws IOException, InterruptedException {
    Path data = rehearsalTarget.dataDirectory(node);
    Path copy = data.resolveSibling("copy");
    rehearsalTarget.kill(node);
    FullDiskInjector.copy(data, copy);
    rehearsalTarget.start(node);
    if (!rehearsalTarget.awaitHealthy(RECOVERY_MILLIS)) {
      throw new IOException(node + " did not come back from being copied.");
    }
    Thread.sleep(fault.lastsMillis());
    rehearsalTarget.kill(node);
    FullDiskInjector.empty(data);
    FullDiskInjector.copy(copy, data);
    FullDiskInjector.empty(copy);
    Files.delete(copy);
    rehearsalTarget.start(node);
    return "was killed, and started on a copy of its directory that was made "
        + formatSeconds(fault.lastsMillis())
        + " of selling before";
  }

  private String loseData(String node, RehearsedFault fault)
      throws IOException, InterruptedException {
    rehearsalTarget.kill(node);
    FullDiskInjector.empty(rehearsalTarget.dataDirectory(node));
    Thread.sleep(fault.lastsMillis());
    rehearsalTarget.join(node);
    rehearsalTarget.start(node);
    return "was killed, lost its data directory, and was replaced by a new node (admin join)";
  }

  /** Every node is replaced once before any is replaced again. */
  private String replace(String node, RehearsedFault fault)
      throws IOException, InterruptedException {
    replaced.add(node);
    if (replaced.size() == rehearsalTarget.nodes().size()) {
      replaced.clear();
    }
    rehearsalTarget.kill(node);
    FullDiskInjector.empty(rehearsalTarget.dataDirectory(node));
    Thread.sleep(fault.lastsMillis());
    rehearsalTarget.enterAsNewNode(node);
    rehearsalTarget.start(node);
    return "got an empty machine, and entered as a new node (admin enter)";
  }

  /** Tears only an unacknowledged entry; see {@link TornWriteInjector}. */
  private String tearTail(String node, RehearsedFault fault)
      throws IOException, InterruptedException {
    rehearsalTarget.kill(node);
    Path data = rehearsalTarget.dataDirectory(node);
    Optional<TornWriteInjector.TornEntry> torn =
        TornWriteInjector.tear(data, new SplittableRandom(fault.choice()));
    Thread.sleep(fault.lastsMillis());
    rehearsalTarget.start(node);
    return torn.map(tail ->
            String.format(
                Locale.ROOT,
                "was killed while it wrote an entry, of whose %,d bytes %,d reached the disk",
                tail.length(),
                tail.written()))
        .orElse("was killed; its log had no end to tear");
  }

  static String formatSeconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }

  private static String formatDuration(Duration time) {
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    }
    return time.toHours() < 2 ? time.toMinutes() + " min" : time.toHours() + " h";
  }
}
