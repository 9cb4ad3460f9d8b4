package io.seatkeeper.replication.node;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.state.LogReplay;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.OfflineDataDirectory;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Bootstraps a new cluster from the surviving data directories of one that has permanently lost its
 * majority. For each log it takes the most complete copy, up to its last entry.
 */
public final class QuorumLossRecovery implements AutoCloseable {
  private final Path dataDirectory;
  private final @Nullable OfflineDataDirectory own;
  private final List<OfflineDataDirectory> survivors;
  private final ReplicatedState.Factory states;
  private final Map<String, List<Copy>> copies = new LinkedHashMap<>();

  /**
   * A copy of a log.
   *
   * @param directory the data directory that has it
   * @param chosen whether the new cluster continues from it
   */
  public record Copy(Path directory, LogReplay.Extent extent, boolean chosen) {}

  private QuorumLossRecovery(
      Path dataDirectory,
      @Nullable OfflineDataDirectory own,
      List<OfflineDataDirectory> survivors,
      ReplicatedState.Factory states) {
    this.dataDirectory = dataDirectory;
    this.own = own;
    this.survivors = survivors;
    this.states = states;
  }

  /**
   * Compares the surviving copies. Changes nothing.
   *
   * @param setup of the node that begins the new cluster; what its directory has counts, too
   * @param others the data directories of other nodes
   * @throws PeerRejectedException when a node of the lost cluster runs
   * @throws StorageException when the directories are not of one cluster, or cannot be read
   */
  public static QuorumLossRecovery open(ClusterSetup setup, List<Path> others) throws IOException {
    return open(setup, others, SeatEngineStateMachine.FACTORY);
  }

  public static QuorumLossRecovery open(
      ClusterSetup setup, List<Path> others, ReplicatedState.Factory states) throws IOException {
    Path place = setup.dataDirectory();
    List<OfflineDataDirectory> survivors = new ArrayList<>();
    try {
      OfflineDataDirectory directory = null;
      if (DataDirectory.isInitialised(place)) {
        directory = OfflineDataDirectory.open(place);
        survivors.add(directory);
      }
      for (Path other : others) {
        survivors.add(OfflineDataDirectory.open(other));
      }
      if (survivors.isEmpty()) {
        throw new StorageException(
            place + " is empty. Specify the data directory of a surviving node.");
      }
      requireOneCluster(survivors);
      requireClusterStopped(setup, survivors.getFirst().identity());
      QuorumLossRecovery recovery = new QuorumLossRecovery(place, directory, survivors, states);
      recovery.compareCopies();
      return recovery;
    } catch (IOException | RuntimeException e) {
      survivors.forEach(OfflineDataDirectory::close);
      throw e;
    }
  }

  private static void requireOneCluster(List<OfflineDataDirectory> survivors) {
    OfflineDataDirectory first = survivors.getFirst();
    for (OfflineDataDirectory other : survivors) {
      if (!other.identity().cluster().equals(first.identity().cluster())
          || other.identity().incarnation() != first.identity().incarnation()) {
        throw new StorageException(
            first.root()
                + " and "
                + other.root()
                + " belong to different clusters. Specify directories of one cluster only.");
      }
    }
  }

  /** Two clusters with the same seats would sell them twice. */
  private static void requireClusterStopped(ClusterSetup setup, NodeIdentity oldIdentity) {
    List<PeerStatus> nodes;
    try {
      nodes = setup.hellos();
    } catch (PeerUnreachableException _) {
      return;
    }
    for (PeerStatus node : nodes) {
      if (node.cluster().equals(oldIdentity.cluster().toString())) {
        boolean sells = node.groups().stream().anyMatch(log -> !log.leader().isEmpty());
        throw new PeerRejectedException(
            "Node %s of this cluster is running at %s. ".formatted(node.name(), node.address())
                + (sells
                    ? "It has a leader, so nothing is lost: start this node and it will catch up."
                    : "Stop it and specify its data directory too: it may have more entries than"
                        + " this one."));
      }
    }
  }

  private List<String> logs() {
    return lostIdentity()
        .logs(log -> survivors.stream().anyMatch(survivor -> survivor.logs().contains(log)));
  }

  private void compareCopies() throws IOException {
    for (String log : logs()) {
      List<LogReplay.Extent> extents = new ArrayList<>();
      for (OfflineDataDirectory survivor : survivors) {
        extents.add(replay(survivor, log).extent());
      }
      int bestIndex = 0;
      for (int i = 1; i < extents.size(); i++) {
        bestIndex = extents.get(i).compareTo(extents.get(bestIndex)) > 0 ? i : bestIndex;
      }
      List<Copy> result = new ArrayList<>();
      for (int i = 0; i < extents.size(); i++) {
        result.add(new Copy(survivors.get(i).root(), extents.get(i), i == bestIndex));
      }
      if (extents.get(bestIndex).last().index() >= 0) {
        copies.put(log, result);
      }
    }
  }

  private LogReplay replay(OfflineDataDirectory survivor, String log) {
    return new LogReplay(
        survivor.group(log),
        survivor.identity().incarnation(),
        NodeLogs.stateFactoryOf(log, states));
  }

  /** The copies of each log that is there, the catalogue's first. */
  public Map<String, List<Copy>> copies() {
    return copies;
  }

  /** The cluster that is lost. */
  public NodeIdentity lostIdentity() {
    return survivors.getFirst().identity();
  }

  /** The directory in which the new cluster begins. */
  public Path dataDirectory() {
    return dataDirectory;
  }

  /** The surviving directory whose catalogue the new cluster continues. */
  public Path catalogueSource() {
    return copies.getOrDefault(DataDirectory.MAIN, List.of()).stream()
        .filter(Copy::chosen)
        .map(Copy::directory)
        .findFirst()
        .orElseThrow(
            () -> new StorageException("No directory has the catalogue. Restore a backup."));
  }

  /**
   * Initialises the data directory as the first node of a new cluster, with a new incarnation. Its
   * previous contents are set aside.
   */
  public NodeIdentity bootstrapCluster() {
    return bootstrapCluster(_ -> {});
  }

  /** The same with a last step, without which the directory stays as it was. */
  public NodeIdentity bootstrapCluster(DataDirectory.Populator finish) {
    NodeIdentity next = NodeIdentity.recovered(lostIdentity());
    DataDirectory.Populator populator =
        directory -> {
          for (String log : logs()) {
            directory.createGroup(log);
          }
          for (Map.Entry<String, List<Copy>> log : copies.entrySet()) {
            for (int i = 0; i < survivors.size(); i++) {
              if (log.getValue().get(i).chosen()) {
                replay(survivors.get(i), log.getKey()).writeTo(directory.group(log.getKey()), next);
              }
            }
          }
          finish.fill(directory);
        };
    if (own == null) {
      DataDirectory.initialise(dataDirectory, next, populator);
    } else {
      Objects.requireNonNull(own).replace(next, populator);
    }
    return next;
  }

  @Override
  public void close() {
    survivors.forEach(OfflineDataDirectory::close);
  }
}
