package io.seatkeeper.deploymenttests;

import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Podman with images, containers and volumes of its own, which end with it. */
final class Podman {
  /** For containers where nobody may raise a limit or make a network. */
  private static final List<String> MODEST =
      List.of("--network=host", "--ulimit=nofile=1024:4096", "--ulimit=nproc=4096:4096");

  private final Path program = RequiredProgram.podman().path();
  private final Path folder;

  /**
   * A new one.
   *
   * @param folder an empty one, for all that it keeps
   */
  Podman(Path folder) {
    this.folder = folder;
  }

  /**
   * Makes an image of a file system, and ends the test where no container of it can be run.
   *
   * @param path where its programs are
   */
  void makeBase(String name, Path tar, String path) throws IOException, InterruptedException {
    well("import", "--change", "ENV PATH=" + path, tar.toString(), name);
    Ran ran = start("--rm", name, "true");
    if (ran.exitCode() != 0) {
      throw RequiredProgram.podman().missing("podman runs no container here: " + ran.errors());
    }
  }

  /** Starts a container. */
  Ran start(String... arguments) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("run"));
    all.addAll(MODEST);
    all.addAll(List.of(arguments));
    return run(all);
  }

  /** What an order says that goes well. */
  String well(String... arguments) throws IOException, InterruptedException {
    Ran ran = run(List.of(arguments));
    if (ran.exitCode() != 0) {
      throw new AssertionError(String.join(" ", arguments) + ": " + ran.output() + ran.errors());
    }
    return ran.output().strip();
  }

  /** Carries an order out. */
  Ran run(List<String> arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--root=" + folder.resolve("root"),
                "--runroot=" + folder.resolve("run"),
                "--tmpdir=" + folder.resolve("tmp"),
                // What stays mounted cannot be deleted.
                "--storage-opt=overlay.skip_mount_home=true",
                "--cgroup-manager=cgroupfs",
                "--events-backend=file"));
    command.addAll(arguments);
    // Tests ask for the checks that systemd's timers would ask for.
    return Ran.of(folder, Map.of("DISABLE_HC_SYSTEMD", "true"), command);
  }

  /** Ends its containers, and waits for what still tidies up after them. */
  void end() throws IOException, InterruptedException {
    well("rm", "--all", "--force", "--time=0", "--volumes");
    well("rmi", "--all", "--force");
    Until.holds(
        "nobody uses " + folder,
        Duration.ofSeconds(30),
        () ->
            ProcessHandle.allProcesses()
                .noneMatch(process ->
                    process.info().commandLine().orElse("").contains(folder.toString())));
  }
}
