package io.seatkeeper.server.upgrade;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The versions of the other cells. Cells exchange global data and events, so every build in the
 * cluster must support every cell's feature version.
 *
 * @param own the name of the cell that a command acts on
 * @param others empty without cells, and in a restored copy that is not attached
 */
public record CellVersions(String own, List<Other> others) {
  /**
   * Another cell.
   *
   * @param nodes those that respond
   */
  public record Other(String name, List<PeerStatus> nodes) {
    private Stream<PeerStatus.Log> logs() {
      return nodes.stream().flatMap(node -> node.groups().stream());
    }

    private boolean isFullyKnown() {
      List<String> responding = nodes.stream().map(PeerStatus::node).toList();
      return !nodes.isEmpty()
          && logs()
              .flatMap(log -> log.peers().stream())
              .allMatch(peer -> responding.contains(peer.id()));
    }

    private boolean supports(int version) {
      return nodes.stream().allMatch(node -> node.build().supportsVersion(version));
    }

    private String describe(NodeBuildInfo build, int version) {
      if (!isFullyKnown()) {
        return name + ": unknown, because not all of its nodes respond.";
      }
      List<String> builds =
          nodes.stream().map(node -> node.build().version()).distinct().sorted().toList();
      // The personal data log starts at an old version, even in a new cell.
      int minVersion =
          logs()
              .filter(log -> !log.group().equals(NodeIdentity.PEOPLE))
              .mapToInt(PeerStatus.Log::featureVersion)
              .min()
              .orElse(0);
      String state =
          "%s: build %s, feature version %d."
              .formatted(name, String.join(" and ", builds), minVersion);
      if (!supports(build.featureVersion())) {
        return state + " Upgrade it.";
      }
      if (!builds.equals(List.of(build.version()))) {
        return state + " This cell runs " + build.version() + ": upgrade the older one.";
      }
      return minVersion < version ? state + " Run 'admin behaviour --switch' there." : state;
    }
  }

  /**
   * Queries the other cells.
   *
   * @param localStatuses the nodes of the operator's cell
   */
  public static CellVersions fetch(ClusterSetup operator, List<PeerStatus> localStatuses) {
    CellDirectory cells = directoryOf(localStatuses);
    if (cells.find(UUID.fromString(localStatuses.getFirst().cluster())).isEmpty()) {
      return new CellVersions("", List.of());
    }
    return new CellVersions(
        cells.own().name(),
        cells.others().stream()
            .filter(Cell::active)
            .map(cell -> new Other(cell.name(), nodesOf(operator, cell)))
            .toList());
  }

  /** The fullest directory: a node that has just joined has none yet. */
  public static CellDirectory directoryOf(List<PeerStatus> nodes) {
    return nodes.stream()
        .map(PeerStatus::cells)
        .max(Comparator.comparingInt(cells -> cells.all().size()))
        .orElseThrow();
  }

  private static List<PeerStatus> nodesOf(ClusterSetup operator, Cell cell) {
    try {
      return operator.nodesOf(cell).stream()
          .filter(node -> node.cluster().equals(cell.cluster().toString()))
          .toList();
    } catch (PeerUnreachableException | PeerRejectedException _) {
      return List.of();
    }
  }

  /**
   * Checks that this cell may switch to a feature version.
   *
   * @throws PeerRejectedException naming a cell that may not support it
   */
  public void requireSupportFor(int version) {
    for (Other cell : others) {
      if (!cell.supports(version)) {
        throw new PeerRejectedException(
            "The cell %s does not support feature version %d, so nothing was switched. Upgrade it first."
                .formatted(cell.name, version));
      }
      if (!cell.isFullyKnown()) {
        throw new PeerRejectedException(
            "Not all nodes of the cell "
                + cell.name
                + " respond: their supported versions are unknown, so nothing was switched.");
      }
    }
  }

  /**
   * Checks that this cell may install a build. An unreachable cell is no obstacle, because the
   * build may be what repairs the link.
   *
   * @throws PeerRejectedException naming a cell whose feature version the build does not support
   */
  public void requireAtMost(int maxVersion) {
    for (Other cell : others) {
      if (cell.logs().anyMatch(log -> log.featureVersion() > maxVersion)) {
        throw new PeerRejectedException(
            "The cell %s is past feature version %d, the newest that this build supports. Use a newer build."
                .formatted(cell.name, maxVersion));
      }
    }
  }

  /** Lines that say what the other cells need to match this one's build and feature version. */
  public List<String> describe(NodeBuildInfo build, int version) {
    return others.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of("This applies only to the cell " + own + ". The other cells:"),
                others.stream().map(cell -> "  " + cell.describe(build, version)))
            .toList();
  }
}
