package io.seatkeeper.testbed.rehearsal;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Nodes that are none, of which the second leads. */
final class FakeStage implements RehearsalTarget {
  final List<String> calls = new ArrayList<>();
  final Map<String, String> lastWords = new HashMap<>();
  boolean whole = true;

  private final List<String> nodes;
  private final Path folder;
  private final Map<String, Integer> ends = new HashMap<>();

  FakeStage(List<String> nodes, Path folder) {
    this.nodes = nodes;
    this.folder = folder;
  }

  /** Has a node end by itself. */
  void end(String node, String words) {
    ends.merge(node, 1, Integer::sum);
    lastWords.put(node, words);
  }

  @Override
  public List<String> nodes() {
    return nodes;
  }

  @Override
  public List<URI> urls() {
    return List.of();
  }

  @Override
  public String secretKey() {
    return "";
  }

  @Override
  public Optional<String> leader() {
    return Optional.of(nodes.get(1));
  }

  @Override
  public void transferLeadership(String node) {
    calls.add("lead " + node);
  }

  @Override
  public long pid(String node) {
    return 1;
  }

  @Override
  public int unexpectedExitCount(String node) {
    return ends.getOrDefault(node, 0);
  }

  @Override
  public String lastOutput(String node) {
    return lastWords.getOrDefault(node, "");
  }

  @Override
  public void kill(String node) {
    calls.add("kill " + node);
  }

  @Override
  public void start(String node) {
    calls.add("start " + node);
  }

  @Override
  public Path dataDirectory(String node) {
    return folder.resolve(node);
  }

  @Override
  public void join(String node) {
    calls.add("join " + node);
  }

  @Override
  public void enterAsNewNode(String node) {
    calls.add("enter " + node);
  }

  @Override
  public boolean awaitReady(long millis) {
    calls.add("ready");
    return whole;
  }

  @Override
  public boolean awaitHealthy(long millis) {
    calls.add("whole");
    return whole;
  }

  @Override
  public String awaitAgreement(long millis) {
    return "";
  }

  @Override
  public String describeProblems() {
    return "";
  }

  @Override
  public void addNode() {
    calls.add("add node");
  }

  @Override
  public String addShard(String group) {
    calls.add("add shard");
    return "s1";
  }
}
