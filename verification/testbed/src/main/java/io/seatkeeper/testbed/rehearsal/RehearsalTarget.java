package io.seatkeeper.testbed.rehearsal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The cluster under test in a rehearsal: its processes, and the status and actions available to an
 * operator.
 */
public interface RehearsalTarget {
  /** The nodes' names, in order. */
  List<String> nodes();

  List<URI> urls();

  /** The secret key of the cluster's test workspace. */
  String secretKey() throws IOException;

  /** The last known leader of the event's shard. */
  Optional<String> leader();

  /** Has a node lead, if the cluster can do that now. */
  void transferLeadership(String node) throws InterruptedException;

  /** A node's process; 0 while it has none that works. */
  long pid(String node);

  /**
   * Ends a node with SIGKILL; it stays away until {@link #start}.
   *
   * @throws IOException when it has no process: it ended itself
   */
  void kill(String node) throws IOException;

  /** Lets a node that was killed start again; does not wait for it. */
  void start(String node);

  /** Returns the number of exits and failed starts that were not injected. */
  int unexpectedExitCount(String node);

  /** Returns the output of the node's last exit. */
  String lastOutput(String node);

  Path dataDirectory(String node);

  /**
   * Makes a node's emptied data directory a new node's of the cluster, as {@code admin join} does.
   *
   * @throws IOException when that does not work; the message says why
   */
  void join(String node) throws IOException, InterruptedException;

  /**
   * Brings a node with an emptied data directory into the cluster as a new one, as {@code admin
   * enter} does before each start that nobody watches.
   *
   * @throws IOException when that does not work; the message says why
   */
  void enterAsNewNode(String node) throws IOException, InterruptedException;

  /** Joins and starts one more node; does not wait for it. */
  void addNode() throws IOException, InterruptedException;

  /** Adds a shard, moves a group to it, and returns the shard's name. */
  String addShard(String group) throws IOException, InterruptedException;

  /** Waits until every node says that it is ready; false when it takes longer. */
  boolean awaitReady(long millis) throws InterruptedException;

  /** Waits until every node is ready and has its place in every log; false when it takes longer. */
  boolean awaitHealthy(long millis) throws InterruptedException;

  /**
   * Waits until every node is at the same entry of every log, with the same state hash.
   *
   * @return what differs; empty when nothing does
   */
  String awaitAgreement(long millis) throws InterruptedException;

  String describeProblems();
}
