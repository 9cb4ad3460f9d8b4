package io.seatkeeper.server.upgrade;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The cluster being upgraded: the status that an operator can read and the actions they can take.
 */
public interface UpgradeTarget {
  /** The nodes' names, in order. */
  List<String> nodes();

  /** Which build a node was told to run last. */
  String build(String node);

  /** What people call a build. */
  String words(String build);

  /**
   * Has a node's process ended in order and started with a build; does not wait for it.
   *
   * @throws IOException when that cannot be ordered
   */
  void install(String node, String build) throws IOException, InterruptedException;

  /**
   * Why the cluster cannot spare a node now, in a sentence that says what to do; empty when it can:
   * every node answers and is ready, three voters or more live, each log has a leader, no group
   * moves, no node is drained.
   */
  String whatIsWrong() throws InterruptedException;

  /** Whether a node leads a log, as far as is known. */
  boolean leads(String node) throws InterruptedException;

  /**
   * Has a node hand its leaderships over and take nothing new, or take work again.
   *
   * @throws IOException when it does not
   */
  void drain(String node, boolean draining) throws IOException, InterruptedException;

  /** Whether a node says that it is ready: it has caught up, too. */
  boolean isReady(String node) throws InterruptedException;

  /** A node's figures; empty when it does not answer. */
  Optional<RequestCounts> figures(String node) throws InterruptedException;

  /** What a node's process said when it ended last, or says now. */
  String lastWords(String node);

  /** Lets time pass. */
  void pause(long millis) throws InterruptedException;

  /** The time, in milliseconds since some moment. */
  long clockMillis();
}
