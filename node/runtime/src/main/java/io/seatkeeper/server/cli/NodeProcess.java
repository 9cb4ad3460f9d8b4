package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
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
  /** What {@code serve} prints, followed by its URL, when it answers. */
  public static final String READY = "Seatkeeper is ready on ";

  private static final long READY_MILLIS = 60_000;
  private static final long END_MILLIS = 15_000;
  private static final int LOG_TAIL = 5;

  /** What a node writes into its log when it ends itself, followed by why. */
  private static final String STOPS = "The node stops";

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
   * What a process is started in.
   *
   * @param prefix the command that runs the process and becomes it, such as {@code ip netns exec};
   *     empty for none
   * @param environment added to this process's own
   * @param classes folders and archives that come before the program's on the class path
   * @param program the class path of the build that is started; empty for this program's own
   */
  public record Surroundings(
      List<String> prefix, Map<String, String> environment, List<Path> classes, String program) {
    /** Nothing special. */
    public static final Surroundings NONE = new Surroundings(List.of(), Map.of());

    public Surroundings {
      prefix = List.copyOf(prefix);
      environment = Map.copyOf(environment);
      classes = List.copyOf(classes);
    }

    /** Surroundings with this program's own class path. */
    public Surroundings(List<String> prefix, Map<String, String> environment) {
      this(prefix, environment, List.of(), "");
    }

    /** Surroundings with classes that come before this program's own. */
    public Surroundings(List<String> prefix, Map<String, String> environment, List<Path> classes) {
      this(prefix, environment, classes, "");
    }

    /** The same for another build. */
    public Surroundings running(ProgramClasspath build) {
      return new Surroundings(prefix, environment, classes, build.classPath());
    }
  }

  /**
   * Starts a node and waits until it answers.
   *
   * @param log the file that gets the node's standard error, added to
   * @param options of {@code serve}
   * @throws IOException when it does not start; the message holds what it said last
   */
  public static NodeProcess start(Path log, List<String> options)
      throws IOException, InterruptedException {
    return start(log, Surroundings.NONE, options);
  }

  /** The same in other surroundings. */
  public static NodeProcess start(Path log, Surroundings surroundings, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(surroundings.prefix());
    command.addAll(javaCommand(surroundings.classes(), surroundings.program()));
    command.add("serve");
    command.add("--stop-with-parent");
    command.addAll(options);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(surroundings.environment());
    long logStartBytes = Files.exists(log) ? Files.size(log) : 0;
    Process process = builder.start();
    NodeProcess node = new NodeProcess(process, log, logStartBytes);
    try {
      node.ready.get(READY_MILLIS, TimeUnit.MILLISECONDS);
      return node;
    } catch (ExecutionException e) {
      process.waitFor(END_MILLIS, TimeUnit.MILLISECONDS);
      node.kill();
      throw new IOException("The node did not start. " + node.lastWords(), e);
    } catch (TimeoutException e) {
      node.kill();
      throw new IOException(
          "The node did not respond within " + READY_MILLIS / 1000 + " s. " + node.lastWords(), e);
    } catch (InterruptedException e) {
      node.kill();
      throw e;
    }
  }

  /** The command that runs this program in another process, without its arguments. */
  public static List<String> javaCommand() {
    return javaCommand(List.of(), "");
  }

  /** The command that runs a build. */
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
    command.add("-cp");
    String own = program.isEmpty() ? System.getProperty("java.class.path") : program;
    command.add(
        Stream.concat(first.stream().map(Path::toString), Stream.of(own))
            .collect(Collectors.joining(File.pathSeparator)));
    command.add(ProgramClasspath.MAIN);
    return command;
  }

  private void readOutput() {
    try (BufferedReader output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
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

  /** Where it answers. */
  public URI url() {
    return ready.join();
  }

  /** Its process id. */
  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public CompletableFuture<?> ended() {
    return process.onExit();
  }

  /** Whether it runs. */
  public boolean alive() {
    return process.isAlive();
  }

  /**
   * Why it ends itself, or else the last lines of its log on one line; with its exit code when it
   * has ended.
   */
  @Override
  public String lastWords() {
    String words;
    try (InputStream said = Files.newInputStream(log)) {
      said.skipNBytes(logStartBytes);
      words = lastWords(new String(said.readAllBytes(), UTF_8).lines().toList());
    } catch (IOException e) {
      words = "Its log " + log + " cannot be read: " + e.getMessage();
    }
    return process.isAlive() ? words : "Exit code " + process.exitValue() + ". " + words;
  }

  /** A node that ends itself answers for some seconds more, and may have much to say of that. */
  static String lastWords(List<String> log) {
    return log.stream()
        .filter(line -> line.contains(STOPS))
        .findFirst()
        .orElseGet(
            () -> String.join(" ", log.subList(Math.max(0, log.size() - LOG_TAIL), log.size())));
  }

  /** Ends it at once with SIGKILL, as a machine that dies would, and waits until it is gone. */
  @Override
  public void kill() {
    process.destroyForcibly();
    waitFor();
  }

  /** Ends it in order, or at once when that takes too long. */
  @Override
  public void close() {
    process.destroy();
    if (!waitFor()) {
      kill();
    }
  }

  private boolean waitFor() {
    boolean interrupted = Thread.interrupted();
    try {
      return process.waitFor(END_MILLIS, TimeUnit.MILLISECONDS);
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
