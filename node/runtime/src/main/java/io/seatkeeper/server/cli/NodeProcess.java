package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.config.Configuration;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node in a child process: this program's {@code serve}, on the same Java and class path.
 *
 * <p>The child exits with its parent, however the parent ends: it stops at the end of its standard
 * input, a pipe that the parent holds.
 */
public final class NodeProcess implements ProcessSupervisor.Child {
  /** The prefix of the line with which {@code serve} announces its URL. */
  public static final String READY = "Seatkeeper is ready on ";

  private static final long READY_MILLIS = 60_000;
  private static final long EXIT_MILLIS = 15_000;
  private static final int LOG_TAIL = 5;

  /** Precedes the reason for a fatal error in a node's log. */
  private static final String FATAL_MARKER = "The node stops";

  private final Process process;
  private final Path log;
  private final long logStartBytes;
  private final CompletableFuture<URI> ready = new CompletableFuture<>();

  private NodeProcess(Process process, Path log, long logStartBytes) {
    this.process = process;
    this.log = log;
    this.logStartBytes = logStartBytes;
    Thread.ofPlatform().name("node output").daemon().start(this::readOutput);
  }

  /**
   * The launch options of a process.
   *
   * @param prefix a wrapper that execs the process, such as {@code ip netns exec}; may be empty
   * @param environment variables added to those of this process
   * @param classes entries prepended to the class path
   * @param program the class path of the build to start; empty for the running one
   */
  public record Surroundings(
      List<String> prefix, Map<String, String> environment, List<Path> classes, String program) {
    public static final Surroundings NONE = new Surroundings(List.of(), Map.of());

    public Surroundings {
      prefix = List.copyOf(prefix);
      environment = Map.copyOf(environment);
      classes = List.copyOf(classes);
    }

    public Surroundings(List<String> prefix, Map<String, String> environment) {
      this(prefix, environment, List.of(), "");
    }

    public Surroundings(List<String> prefix, Map<String, String> environment, List<Path> classes) {
      this(prefix, environment, classes, "");
    }

    public Surroundings running(ProgramClasspath build) {
      return new Surroundings(prefix, environment, classes, build.classPath());
    }
  }

  /**
   * Starts a node and waits until it is ready.
   *
   * @param log the file that its standard error is appended to
   * @param options the options of {@code serve}
   * @throws IOException if it does not start; the message includes its last output
   */
  public static NodeProcess start(Path log, List<String> options)
      throws IOException, InterruptedException {
    return start(log, Surroundings.NONE, options);
  }

  public static NodeProcess start(Path log, Surroundings launchOptions, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(launchOptions.prefix());
    command.addAll(javaCommand(launchOptions.classes(), launchOptions.program()));
    command.add("serve");
    command.add("--stop-with-parent");
    command.addAll(options);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    // Demos, rehearsals and tests share one machine with their nodes.
    builder.environment().putIfAbsent(Configuration.WARM_UP_VARIABLE, "false");
    builder.environment().putAll(launchOptions.environment());
    long logStartBytes = Files.exists(log) ? Files.size(log) : 0;
    Process process = builder.start();
    NodeProcess node = new NodeProcess(process, log, logStartBytes);
    try {
      node.ready.get(READY_MILLIS, TimeUnit.MILLISECONDS);
      return node;
    } catch (ExecutionException e) {
      process.waitFor(EXIT_MILLIS, TimeUnit.MILLISECONDS);
      node.kill();
      throw new IOException("The node did not start. " + node.lastOutput(), e);
    } catch (TimeoutException e) {
      node.kill();
      throw new IOException(
          "The node did not respond within " + READY_MILLIS / 1000 + " s. " + node.lastOutput(), e);
    } catch (InterruptedException e) {
      node.kill();
      throw e;
    }
  }

  /** The command that runs this program in another process, without its arguments. */
  public static List<String> javaCommand() {
    return javaCommand(List.of(), "");
  }

  public static List<String> javaCommand(ProgramClasspath build) {
    return javaCommand(List.of(), build.classPath());
  }

  private static List<String> javaCommand(List<Path> first, String program) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      // What watches the parent (debuggers, agents) and what sizes it is not meant for the child.
      // What the JDK has kept of this build's classes is nothing to another build.
      boolean ofThisBuild = option.startsWith("-XX:AOT") && !program.isEmpty();
      if ((option.startsWith("--") || option.startsWith("-XX:")) && !ofThisBuild) {
        command.add(option);
      }
    }
    // Another build runs with its own defaults. Of several such files, the JVM reads the last.
    Path defaults = Path.of(program.split(File.pathSeparator, 2)[0]).resolveSibling("jvm.defaults");
    if (!program.isEmpty() && Files.isRegularFile(defaults)) {
      command.add("-XX:Flags=" + defaults);
    }
    command.add("-cp");
    String classPath = program.isEmpty() ? System.getProperty("java.class.path") : program;
    command.add(
        Stream.concat(first.stream().map(Path::toString), Stream.of(classPath))
            .collect(Collectors.joining(File.pathSeparator)));
    command.add(ProgramClasspath.MAIN);
    return command;
  }

  private void readOutput() {
    try (BufferedReader output = process.inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(READY)) {
          ready.complete(URI.create(line.substring(READY.length()).strip()));
        }
      }
    } catch (IOException _) {
      // The process has ended, which the next line says.
    }
    ready.completeExceptionally(new IOException("the node has exited"));
  }

  public URI url() {
    return ready.join();
  }

  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public CompletableFuture<?> onExit() {
    return process.onExit();
  }

  public boolean alive() {
    return process.isAlive();
  }

  /** The fatal error, or else the log's tail, on one line; includes any exit code. */
  @Override
  public String lastOutput() {
    String words;
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(logStartBytes);
      words = summariseLog(new String(in.readAllBytes(), UTF_8).lines().toList());
    } catch (IOException e) {
      words = "Its log " + log + " cannot be read: " + e.getMessage();
    }
    return process.isAlive() ? words : "Exit code " + process.exitValue() + ". " + words;
  }

  /** A node keeps logging for seconds after a fatal error, so the tail may lack the cause. */
  static String summariseLog(List<String> log) {
    return log.stream()
        .filter(line -> line.contains(FATAL_MARKER))
        .findFirst()
        .orElseGet(
            () -> String.join(" ", log.subList(Math.max(0, log.size() - LOG_TAIL), log.size())));
  }

  /** Sends SIGKILL and waits for the process to exit. */
  @Override
  public void kill() {
    process.destroyForcibly();
    awaitExit();
  }

  /** Shuts down gracefully, or kills the process after a timeout. */
  @Override
  public void close() {
    process.destroy();
    if (!awaitExit()) {
      kill();
    }
  }

  private boolean awaitExit() {
    boolean interrupted = Thread.interrupted();
    try {
      return process.waitFor(EXIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      interrupted = true;
      return false;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
