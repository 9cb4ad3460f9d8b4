package io.seatkeeper.testbed.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs a short operating system command to completion. */
public final class SystemCommand {
  private static final String[] USUAL_FOLDERS = {"/usr/sbin", "/sbin", "/usr/bin", "/bin"};
  private static final long END_SECONDS = 20;

  private SystemCommand() {}

  /** A failed command. The message has its output. */
  static final class FailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FailedException(String message) {
      super(message);
    }
  }

  /** Locates a program, or fails with a message that names its Debian package. */
  static Path findExecutable(String program, String debianPackage)
      throws FaultUnavailableException {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Stream.concat(Stream.of(path.split(File.pathSeparator, -1)), Stream.of(USUAL_FOLDERS))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, program))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(() ->
            new FaultUnavailableException(
                "the program "
                    + program
                    + " is not installed (Debian package "
                    + debianPackage
                    + ")"));
  }

  /** Returns the command's output; empty if it fails. */
  static String runIgnoringFailure(String... command) {
    try {
      return run("", command);
    } catch (FailedException e) {
      return "";
    }
  }

  /**
   * Returns the command's output.
   *
   * @throws FailedException if it fails
   */
  static String run(String input, String... command) {
    try {
      return execute(input, List.of(command));
    } catch (IOException e) {
      throw new FailedException(String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FailedException("interrupted");
    }
  }

  /**
   * Returns what a command without input has printed to either stream.
   *
   * @throws IOException if it fails; the message has its output
   */
  public static String output(List<String> command) throws IOException, InterruptedException {
    return execute("", command);
  }

  private static String execute(String input, List<String> command)
      throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream stdin = process.getOutputStream()) {
      stdin.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new IOException(String.join(" ", command) + " does not end");
    }
    if (process.exitValue() != 0) {
      throw new IOException(String.join(" ", command) + ": " + output.strip());
    }
    return output;
  }
}
