package io.seatkeeper.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.scheduling.Backoff;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real processes on this machine, each under a {@link ProcessSupervisor}, with HAProxy
 * in front if it is installed.
 *
 * <p>One directory holds all its state: a subdirectory per node, the keys and HAProxy's
 * configuration. Starting on a previously used directory resumes the same cluster.
 */
public final class LocalCluster implements ShutdownCleanup.Part {
  private static final long READY_MILLIS = 120_000;
  private static final long JOIN_MILLIS = 90_000;
  private static final long JOIN_AGAIN_MILLIS = 250;

  /** A short timeout, because the command is retried. */
  private static final List<String> ENTER = List.of("--seconds", "20");

  private final Options options;
  private final ClusterProcessFactory factory;
  private final Consumer<String> log;
  private final List<LocalNode> nodes;
  private final Map<String, ProcessSupervisor> supervisors = new LinkedHashMap<>();
  private final LocalClusterPoller poller;
  private final NodeBuildWatcher builds = new NodeBuildWatcher(this::supervisorOrNull);
  private @Nullable ProcessSupervisor balancer;
  private String alerts = "";
  private boolean closed;

  /**
   * The cluster's layout.
   *
   * @param shards ignored if the folder already has a cluster
   * @param front whether to run HAProxy in front, if it is installed
   * @param port HAProxy's port; the nodes use later ones
   * @param restarts the delay before an exited node is restarted
   */
  public record Options(
      int nodes, int shards, boolean front, int port, Path folder, Backoff restarts) {
    /** A cluster whose nodes are started again at once. */
    public Options(int nodes, int shards, boolean front, int port, Path folder) {
      this(nodes, shards, front, port, folder, Backoff.NODE);
    }
  }

  private LocalCluster(Options options, ClusterProcessFactory factory, Consumer<String> log)
      throws IOException {
    this.options = options;
    this.factory = factory;
    this.log = log;
    Files.createDirectories(options.folder());
    this.nodes =
        new CopyOnWriteArrayList<>(
            LocalNode.plan(options.folder(), options.nodes(), options.port(), factory::host));
    this.poller = LocalClusterPoller.start(nodes, this::supervisorOrNull);
  }

  /** Prepares a cluster, so that it can be registered for cleanup before {@link #start}. */
  public static LocalCluster prepare(Options options, Consumer<String> log) throws IOException {
    return prepare(options, ClusterProcessFactory.PROCESSES, log);
  }

  public static LocalCluster prepare(
      Options options, ClusterProcessFactory factory, Consumer<String> log) throws IOException {
    return new LocalCluster(options, factory, log);
  }

  /**
   * Starts all nodes, the first one first, founding the cluster and joining them where that was not
   * done before; returns when all are ready.
   *
   * @throws IOException when they do not become ready; the message says what the nodes said
   */
  public void start() throws IOException, InterruptedException {
    for (LocalNode node : nodes) {
      node.configure(nodes, factory.settings() + alerts);
      ProgramClasspath build = node.assignedBuild();
      if (!build.classPath().isEmpty()) {
        log.accept(
            node.name() + " runs " + build.displayName() + ": " + node.buildFile() + " says so.");
      }
    }
    LocalNode first = nodes.getFirst();
    if (!first.isMember()) {
      runAdminOrFail(first, "init", List.of("--shards", String.valueOf(options.shards())));
    }
    List<LocalNode> members = nodes.stream().filter(LocalNode::isMember).toList();
    for (LocalNode member : members) {
      supervise(member);
    }
    awaitReady(members);
    for (LocalNode node : nodes) {
      if (!members.contains(node)) {
        log.accept("Joining " + node.name() + " ...");
        join(node, "join", List.of());
        supervise(node);
        awaitReady(List.of(node));
      }
    }
    awaitReady(nodes);
    startBalancer();
  }

  /** Joins a stopped node with an emptied directory as a new member. */
  public void rejoin(String name) throws IOException, InterruptedException {
    join(node(name), "join", List.of());
  }

  /** Like {@link #rejoin}, but with {@code admin enter}, which platforms run before each start. */
  public void enterAsNewNode(String name) throws IOException, InterruptedException {
    join(node(name), "enter", ENTER);
  }

  /** Joins and starts one more node, with the first node's build. HAProxy does not learn of it. */
  public LocalNode addNode() throws IOException, InterruptedException {
    LocalNode node = nodes.getLast().planSibling("n" + (nodes.size() + 1), factory::host);
    node.configure(nodes, factory.settings() + alerts);
    node.assignBuild(nodes.getFirst().assignedBuild());
    join(node, "join", List.of());
    supervise(node);
    nodes.add(node);
    return node;
  }

  public LocalNode node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
  }

  private void join(LocalNode node, String verb, List<String> rest)
      throws IOException, InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(JOIN_MILLIS);
    while (true) {
      AdminCommandResult result = runAdmin(node, verb, rest);
      if (result.ok()) {
        return;
      }
      if (result.exitCode() != ExitCode.NOT_VERIFIED || System.nanoTime() - deadlineNanos > 0) {
        throw new IOException(node.name() + " could not join. " + result.lastOutput());
      }
      Thread.sleep(JOIN_AGAIN_MILLIS);
    }
  }

  private void runAdminOrFail(LocalNode node, String verb, List<String> rest)
      throws IOException, InterruptedException {
    AdminCommandResult result = runAdmin(node, verb, rest);
    if (!result.ok()) {
      throw new IOException(
          "'admin "
              + verb
              + "' failed with exit code "
              + result.exitCode()
              + ". "
              + result.lastOutput());
    }
  }

  private AdminCommandResult runAdmin(LocalNode node, String verb, List<String> rest)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(verb, "--config", node.config().toString()));
    arguments.addAll(rest);
    return factory.runAdmin(options.folder(), node.assignedBuild(), arguments);
  }

  private void supervise(LocalNode node) throws IOException {
    List<String> serve = new ArrayList<>(List.of("--config", node.config().toString()));
    if (node.equals(nodes.getFirst())) {
      serve.addAll(List.of("--keys-file", keysFile().toString()));
    }
    synchronized (this) {
      if (closed) {
        throw new IOException("The cluster was told to end while it started.");
      }
      supervisors.put(
          node.name(),
          ProcessSupervisor.start(
              node.name(),
              () -> factory.serve(node, builds.recordStartedBuild(node), serve),
              options.restarts()));
    }
    builds.watch(node);
  }

  /** Sets the build of all nodes. Call it before {@link #start}. */
  public void setBuild(ProgramClasspath build) throws IOException {
    for (LocalNode node : nodes) {
      node.assignBuild(build);
    }
  }

  /** Has the page of new nodes show the alerts of an Alertmanager; before {@link #start}. */
  public void showAlertsOf(URI alertmanager) {
    alerts = "monitoring:\n  alertmanager: " + alertmanager + "\n";
  }

  private void startBalancer() throws IOException {
    Optional<Path> haproxy = factory.findHaproxy();
    if (!options.front() || haproxy.isEmpty()) {
      return;
    }
    Path config = options.folder().resolve("haproxy.cfg");
    Files.writeString(config, HaproxyConfig.text(options.port(), nodes), UTF_8);
    Path log = options.folder().resolve("haproxy.log");
    synchronized (this) {
      if (!closed) {
        balancer =
            ProcessSupervisor.start(
                "haproxy", () -> HaproxyProcess.start(haproxy.get(), config, log), Backoff.NODE);
      }
    }
  }

  private void awaitReady(List<LocalNode> targets) throws IOException, InterruptedException {
    boolean ready =
        poller.await(
            READY_MILLIS,
            now ->
                targets.stream()
                    .allMatch(node ->
                        now.member(node.name()).filter(m -> m.health().ready()).isPresent()));
    if (!ready) {
      StringBuilder words = new StringBuilder();
      for (LocalClusterStatus.Member member : status().members()) {
        words.append(" ").append(member.name()).append(" is ").append(member.process().state());
        words.append(". ").append(member.process().lastOutput());
      }
      throw new IOException(
          "The cluster was not ready within " + READY_MILLIS / 1000 + " s." + words);
    }
  }

  /** Returns the last polled status. */
  public LocalClusterStatus status() {
    return poller.latestStatus();
  }

  /** Returns false on timeout. */
  public boolean await(long millis, Predicate<LocalClusterStatus> condition)
      throws InterruptedException {
    return poller.await(millis, condition);
  }

  public List<LocalNode> nodes() {
    return List.copyOf(nodes);
  }

  public List<URI> urls() {
    return nodes.stream().map(LocalNode::url).toList();
  }

  /** The nodes' process ids, as last polled. */
  public List<Long> processes() {
    return status().members().stream().map(member -> member.process().pid()).toList();
  }

  /** Returns HAProxy's URL, or else the first node's. */
  public URI frontUrl() {
    return hasLoadBalancer()
        ? URI.create("http://localhost:" + options.port())
        : nodes.getFirst().url();
  }

  public synchronized boolean hasLoadBalancer() {
    return balancer != null;
  }

  public ProcessSupervisor supervisor(String name) {
    ProcessSupervisor supervisor = supervisorOrNull(name);
    if (supervisor == null) {
      throw new IllegalArgumentException("there is no node " + name);
    }
    return supervisor;
  }

  private synchronized @Nullable ProcessSupervisor supervisorOrNull(String name) {
    return supervisors.get(name);
  }

  public void transferLeadership(String shard, String to) throws IOException, InterruptedException {
    runAdminOrFail(nodes.getFirst(), "transfer", List.of("--shard", shard, "--to", to));
  }

  /** The file with the keys that the first start made. */
  public Path keysFile() {
    return options.folder().resolve("keys");
  }

  /** The secret key of the cluster's first workspace. */
  public String secretKey() throws IOException {
    return KeysFile.secretKey(keysFile());
  }

  /** Stops HAProxy, then the nodes in reverse order. */
  @Override
  public void close() {
    List<ProcessSupervisor> ending = new ArrayList<>();
    synchronized (this) {
      closed = true;
      if (balancer != null) {
        ending.add(balancer);
      }
      ending.addAll(List.copyOf(supervisors.values()).reversed());
    }
    builds.close();
    poller.close();
    ending.forEach(ProcessSupervisor::close);
  }
}
