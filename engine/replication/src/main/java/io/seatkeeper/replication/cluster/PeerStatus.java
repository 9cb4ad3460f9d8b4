package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/**
 * The status that a node reports to its peers.
 *
 * @param node its id
 * @param cluster its cluster's id
 * @param incarnation the history its logs tell
 * @param shards how many shards the cluster was founded with
 * @param name its name
 * @param region where it stands
 * @param address where its peers reach it
 * @param votes whether it may vote
 * @param draining whether it hands its work over, to be stopped
 * @param wallMillis its wall clock now
 * @param clocks how it measured the others' wall clocks
 * @param groups how its logs are
 * @param build what its program is
 * @param diskTrusted whether its disk may carry sales
 * @param ages how old data directories are
 * @param openMillis for how long it has been open for requests; 0 while it is not
 * @param profile the facts by which work is assigned to it
 */
public record PeerStatus(
    String node,
    String cluster,
    long incarnation,
    int shards,
    String name,
    String region,
    String address,
    boolean votes,
    boolean draining,
    long wallMillis,
    List<Clock> clocks,
    List<Log> groups,
    NodeBuildInfo build,
    boolean diskTrusted,
    Ages ages,
    long openMillis,
    Profile profile) {

  /** A node that has been open for less is still slow, because its code is being compiled. */
  public static final long WARM_MILLIS = 30_000;

  public PeerStatus {
    clocks = List.copyOf(clocks);
    groups = List.copyOf(groups);
  }

  /** The status of a healthy node that has long been open, and is assigned no work by peers. */
  public PeerStatus(
      String node,
      String cluster,
      long incarnation,
      int shards,
      String name,
      String region,
      String address,
      boolean votes,
      boolean draining,
      long wallMillis,
      List<Clock> clocks,
      List<Log> groups,
      NodeBuildInfo build) {
    this(
        node,
        cluster,
        incarnation,
        shards,
        name,
        region,
        address,
        votes,
        draining,
        wallMillis,
        clocks,
        groups,
        build,
        true,
        Ages.UNKNOWN,
        Long.MAX_VALUE,
        new Profile("", 0, 0, 0, "", CellDirectory.NONE));
  }

  /**
   * The facts by which work is assigned to a node.
   *
   * @param loadPermille the share of its processors that it has used recently
   * @param servedLogs how many sales logs it serves
   * @param heapBytes its maximum heap
   */
  public record Profile(
      String zone,
      long loadPermille,
      long servedLogs,
      long heapBytes,
      String cell,
      CellDirectory cells) {}

  public Locality locality() {
    return new Locality(region, profile.zone);
  }

  /** Its value of {@code node.cell}; empty if not set. */
  public String cell() {
    return profile.cell;
  }

  public CellDirectory cells() {
    return profile.cells;
  }

  /** Whether the node is open, and neither draining nor short of a working disk. */
  public boolean isAvailable() {
    return openMillis > 0 && !draining && diskTrusted;
  }

  /**
   * Ages of data directories; see {@link io.seatkeeper.replication.storage.DataDirectory#age}.
   *
   * @param own the node's own
   * @param requester the caller's, as the node last knew it; 0 if unknown
   */
  public record Ages(long own, long requester) {
    static final Ages UNKNOWN = new Ages(0, 0);
  }

  /**
   * The status of one log on a node.
   *
   * @param group its name
   * @param appliedIndex the entry applied last
   * @param stateHash of the state after it: nodes at the same entry have the same
   * @param logMillis the log's elapsed time as the node has it
   * @param leader the leader's id as the node knows it; empty for none
   * @param peers the members as the node knows them
   * @param featureVersion the state's feature version
   */
  public record Log(
      String group,
      ReplicaRole role,
      long term,
      long appliedIndex,
      long stateHash,
      long logMillis,
      String leader,
      List<Peer> peers,
      int featureVersion) {
    public Log {
      peers = List.copyOf(peers);
    }

    public boolean leads() {
      return role == ReplicaRole.LEADER;
    }

    private Log withFeatureVersion(int version) {
      return new Log(group, role, term, appliedIndex, stateHash, logMillis, leader, peers, version);
    }
  }

  /**
   * Another node's wall clock, measured.
   *
   * @param node the other node's name
   * @param offsetMillis how far its clock is ahead
   * @param errorMillis the maximum error, in either direction
   */
  public record Clock(String node, long offsetMillis, long errorMillis) {}

  /** A member of a log. */
  public record Peer(String id, String address, boolean voter) {}

  /** Whether the node has the same cluster and incarnation as an identity. */
  boolean isInClusterOf(NodeIdentity identity) {
    return cluster.equals(identity.cluster().toString()) && incarnation == identity.incarnation();
  }

  byte[] toBytes() {
    return new PeerWriter()
        .text(node)
        .text(cluster)
        .number(incarnation)
        .number(shards)
        .text(name)
        .text(region)
        .text(address)
        .bool(votes)
        .bool(draining)
        .number(wallMillis)
        .list(
            clocks,
            (to, clock) ->
                to.text(clock.node()).number(clock.offsetMillis()).number(clock.errorMillis()))
        .list(groups, PeerStatus::write)
        .text(build.version())
        .number(build.featureVersion())
        .list(groups, (to, log) -> to.number(log.featureVersion()))
        .bool(diskTrusted)
        .number(ages.own())
        .number(ages.requester())
        .number(openMillis)
        .text(profile.zone)
        .number(profile.loadPermille)
        .number(profile.servedLogs)
        .number(profile.heapBytes)
        .text(profile.cell)
        .text(profile.cells.toText())
        .toBytes();
  }

  private static void write(PeerWriter writer, Log log) {
    writer
        .text(log.group())
        .text(log.role().word())
        .number(log.term())
        .number(log.appliedIndex())
        .number(log.stateHash())
        .number(log.logMillis())
        .text(log.leader())
        .list(
            log.peers(), (to, peer) -> to.text(peer.id()).text(peer.address()).bool(peer.voter()));
  }

  /**
   * Decodes a status; fields that newer builds append are ignored.
   *
   * @throws PeerRejectedException when it is malformed, or its build is too old to work with
   */
  public static PeerStatus decode(byte[] message) {
    PeerReader reader = new PeerReader(message);
    PeerStatus head =
        new PeerStatus(
            reader.text(),
            reader.text(),
            reader.number(),
            (int) reader.number(),
            reader.text(),
            reader.text(),
            reader.text(),
            reader.bool(),
            reader.bool(),
            reader.number(),
            reader.list(from -> new Clock(from.text(), from.number(), from.number())),
            reader.list(PeerStatus::readLog),
            new NodeBuildInfo(reader.text(), (int) reader.number()));
    if (!head.build.supportsVersion(NodeBuildInfo.MINIMUM_VERSION)) {
      throw new PeerRejectedException(
          "%s (%s) supports feature versions only up to %d, and cannot run beside this build."
                  .formatted(head.name, head.address, head.build.featureVersion())
              + " Stop all nodes, install this build on each, and start them again.");
    }
    return head.readRest(reader);
  }

  private PeerStatus readRest(PeerReader reader) {
    List<Integer> featureVersions = reader.list(from -> (int) from.number());
    if (featureVersions.size() != groups.size()) {
      throw new PeerRejectedException(
          "The message cannot be read: it does not have one feature version per log.");
    }
    List<Log> logs = new ArrayList<>();
    for (int at = 0; at < featureVersions.size(); at++) {
      logs.add(groups.get(at).withFeatureVersion(featureVersions.get(at)));
    }
    return new PeerStatus(
        node,
        cluster,
        incarnation,
        shards,
        name,
        region,
        address,
        votes,
        draining,
        wallMillis,
        clocks,
        logs,
        build,
        reader.bool(),
        new Ages(reader.number(), reader.number()),
        reader.number(),
        new Profile(
            reader.text(),
            reader.number(),
            reader.number(),
            reader.number(),
            reader.text(),
            readCells(reader)));
  }

  /** The logs that any of the nodes has, in the order in which the nodes report them. */
  static List<String> logNames(List<PeerStatus> nodes) {
    return nodes.stream().flatMap(node -> node.groups.stream()).map(Log::group).distinct().toList();
  }

  private static ReplicaRole readRole(PeerReader reader) {
    String word = reader.text();
    return Stream.of(ReplicaRole.values())
        .filter(role -> role.word().equals(word))
        .findFirst()
        .orElseThrow(() -> new PeerRejectedException("A node has reported an unknown role."));
  }

  private static Log readLog(PeerReader reader) {
    return new Log(
        reader.text(),
        readRole(reader),
        reader.number(),
        reader.number(),
        reader.number(),
        reader.number(),
        reader.text(),
        reader.list(from -> new Peer(from.text(), from.text(), from.bool())),
        0);
  }

  private static CellDirectory readCells(PeerReader from) {
    try {
      return CellDirectory.parse(from.text());
    } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException _) {
      throw new PeerRejectedException(
          "The message cannot be read: its list of cells is malformed.");
    }
  }
}
