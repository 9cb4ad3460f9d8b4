package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.LocalClusterStatus;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.faults.PausedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A local cluster as the target of a rehearsal. */
final class RehearsedCluster implements RehearsalTarget, ShutdownCleanup.Part {
  private static final long MEMBERS_MILLIS = 30_000;
  private static final int MAX_VOTERS = 3;
  private static final long LOOK_MILLIS = 50;
  private static final long LEAD_MILLIS = 3_000;
  private static final String LAST_LINE = "seatkeeper: ";
  private static final int MAX_WORDS = 400;

  private final LocalCluster cluster;
  private final List<String> nodes;
  private final ClusterSetup operator;
  private final HttpClient client = NodeReadiness.newHttpClient();
  private String shard = "main";
  private volatile boolean closed;

  RehearsedCluster(LocalCluster cluster, List<String> nodes) {
    this.cluster = cluster;
    this.nodes = new CopyOnWriteArrayList<>(nodes);
    this.operator =
        new ClusterSetup(Configuration.read(cluster.node(nodes.getFirst()).config()).node());
  }

  @Override
  public List<String> nodes() {
    return nodes;
  }

  @Override
  public List<URI> urls() {
    return cluster.urls();
  }

  @Override
  public String secretKey() throws IOException {
    return cluster.secretKey();
  }

  @Override
  public Optional<String> leader() {
    return cluster.status().leader(shard).map(LocalClusterStatus.Member::name);
  }

  @Override
  public void transferLeadership(String node) throws InterruptedException {
    try {
      operator.transferLeadership(shard, node);
      await(LEAD_MILLIS, () -> leader().equals(Optional.of(node)));
    } catch (PeerUnreachableException | PeerRejectedException _) {
      // Then somebody else leads: the report says who.
    }
  }

  @Override
  public long pid(String node) {
    return cluster.supervisor(node).status().pid();
  }

  @Override
  public void kill(String node) throws IOException {
    if (cluster.supervisor(node).killAndHold() == 0) {
      throw new IOException(node + " has no process to kill: it ended itself.");
    }
  }

  @Override
  public void start(String node) {
    cluster.supervisor(node).resume();
  }

  @Override
  public Path dataDirectory(String node) {
    return cluster.node(node).data();
  }

  @Override
  public void join(String node) throws IOException, InterruptedException {
    checkOpen();
    cluster.rejoin(node);
  }

  @Override
  public void enterAsNewNode(String node) throws IOException, InterruptedException {
    checkOpen();
    cluster.enterAsNewNode(node);
  }

  @Override
  public void addNode() throws IOException, InterruptedException {
    checkOpen();
    nodes.add(cluster.addNode().name());
  }

  @Override
  public String addShard(String group) throws IOException, InterruptedException {
    // A replaced node's old identity stays a member for a few seconds, and every member must
    // respond.
    await(
        MEMBERS_MILLIS,
        () ->
            peerStatuses().stream()
                .flatMap(node -> node.groups().stream())
                .allMatch(log -> log.peers().size() == nodes.size()));
    try {
      String newShard = operator.addShards(1).getFirst();
      operator.move(group, newShard);
      shard = newShard;
      return newShard;
    } catch (PeerUnreachableException | PeerRejectedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void checkOpen() throws IOException {
    if (closed) {
      throw new IOException("The rehearsal was told to end.");
    }
  }

  @Override
  public boolean awaitReady(long millis) throws InterruptedException {
    return await(millis, this::ready);
  }

  @Override
  public boolean awaitHealthy(long millis) throws InterruptedException {
    return await(millis, () -> ready() && hasFullMembership());
  }

  @FunctionalInterface
  private interface Condition {
    boolean holds() throws InterruptedException;
  }

  private static boolean await(long millis, Condition question) throws InterruptedException {
    long startNanos = System.nanoTime();
    while (!question.holds()) {
      if (System.nanoTime() - startNanos > TimeUnit.MILLISECONDS.toNanos(millis)) {
        return false;
      }
      Thread.sleep(LOOK_MILLIS);
    }
    return true;
  }

  private boolean ready() throws InterruptedException {
    for (String node : nodes) {
      if (pid(node) == 0 || !NodeReadiness.fetch(client, cluster.node(node).url()).ready()) {
        return false;
      }
    }
    return true;
  }

  private boolean hasFullMembership() {
    List<PeerStatus> statuses = peerStatuses();
    return statuses.size() == nodes.size()
        && statuses.stream().allMatch(status -> hasFullMembership(status, statuses));
  }

  /** Whether a node is in every log, has as many voters there as there should be, and a leader. */
  private boolean hasFullMembership(PeerStatus node, List<PeerStatus> statuses) {
    Set<String> ids = statuses.stream().map(PeerStatus::node).collect(Collectors.toSet());
    return node.groups().stream()
        .allMatch(log -> {
          List<String> voters =
              log.peers().stream().filter(PeerStatus.Peer::voter).map(PeerStatus.Peer::id).toList();
          return voters.size() == Math.min(MAX_VOTERS, nodes.size())
              && ids.containsAll(voters)
              && log.peers().stream().anyMatch(peer -> peer.id().equals(node.node()))
              && statuses.stream().filter(status -> isLeader(status, log.group())).count() == 1;
        });
  }

  private static boolean isLeader(PeerStatus node, String group) {
    return node.groups().stream().anyMatch(log -> log.group().equals(group) && log.leads());
  }

  /** Returns the status of the nodes that respond. */
  private List<PeerStatus> peerStatuses() {
    try {
      return operator.hellos();
    } catch (PeerUnreachableException | PeerRejectedException _) {
      return List.of();
    }
  }

  @Override
  public String awaitAgreement(long millis) throws InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      List<PeerStatus> statuses = peerStatuses();
      String differences = describeDivergence(statuses);
      if (differences.isEmpty()
          || System.nanoTime() - startNanos > TimeUnit.MILLISECONDS.toNanos(millis)) {
        return differences;
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  /** Returns an empty string if all nodes have the same index and hash. */
  private String describeDivergence(List<PeerStatus> statuses) {
    if (statuses.size() != nodes.size()) {
      return "Only "
          + statuses.size()
          + " of "
          + nodes.size()
          + " nodes answer. "
          + describeProblems();
    }
    return statuses.getFirst().groups().stream()
        .map(log -> describeDivergence(log.group(), statuses))
        .filter(difference -> !difference.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private static String describeDivergence(String group, List<PeerStatus> statuses) {
    Set<String> states = new TreeSet<>();
    List<String> words = new ArrayList<>();
    for (PeerStatus status : statuses) {
      for (PeerStatus.Log log : status.groups()) {
        if (log.group().equals(group)) {
          String state = "%016x at entry %d".formatted(log.stateHash(), log.appliedIndex());
          states.add(state);
          words.add(status.name() + " has " + state);
        }
      }
    }
    return states.size() == 1
        ? ""
        : "The nodes' states of " + group + " differ: " + String.join(", ", words) + ".";
  }

  @Override
  public int unexpectedExitCount(String node) {
    return cluster.supervisor(node).status().failures();
  }

  /** The line that it ended with, where it has one; otherwise the last of what it logged. */
  @Override
  public String lastOutput(String node) {
    String words = cluster.supervisor(node).status().lastOutput();
    int line = words.lastIndexOf(LAST_LINE);
    String last = line < 0 ? words : words.substring(line + LAST_LINE.length());
    return last.substring(Math.max(0, last.length() - MAX_WORDS)).strip();
  }

  @Override
  public String describeProblems() {
    List<String> ill = new ArrayList<>();
    for (LocalClusterStatus.Member member : cluster.status().members()) {
      if (!member.health().ready()) {
        ill.add(member.name() + " is not ready (" + notReadyReason(member) + ")");
      }
    }
    List<PeerStatus> statuses = peerStatuses();
    statuses.stream()
        .filter(status -> !hasFullMembership(status, statuses))
        .forEach(status ->
            ill.add(
                status.name()
                    + " does not see as many voters that live, and one leader, as there"
                    + " should be"));
    return ill.isEmpty() ? "" : String.join("; ", ill) + ".";
  }

  /** Returns the node's own reason, or else its last output. */
  private String notReadyReason(LocalClusterStatus.Member member) {
    String reason = member.health().reason();
    String words = reason.isEmpty() ? lastOutput(member.name()) : reason;
    return member.process().state().toString().toLowerCase(Locale.ROOT)
        + (words.isEmpty() ? "" : ": " + words);
  }

  /** Resumes paused nodes, so that they can shut down cleanly. */
  @Override
  public void close() {
    closed = true;
    for (String node : nodes) {
      long pid = pid(node);
      if (pid != 0) {
        PausedProcess.resume(pid);
      }
    }
    operator.close();
    client.shutdownNow();
  }
}
