package io.seatkeeper.systemtests;

import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A project of the examples or the tests, copied out of the sources and installed by npm. */
record NpmProject(Path folder) {
  private static final Path ROOT = Repository.root();

  /**
   * Apart from the projects, because {@code npm install} there would add the checksums of our own
   * packages, which change with each build.
   */
  private static final Path LOCK_FILES = Path.of("src/test/resources/npm-locks");

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * Installs a project at its own path below a folder, where it finds the packed packages.
   *
   * @param project its path from the root of the sources
   */
  static NpmProject install(Path into, String project) throws IOException, InterruptedException {
    RequiredProgram.npm().path();
    NpmProject installed = new NpmProject(into.resolve(project));
    copy(ROOT.resolve(project), installed.folder);
    Path lock = LOCK_FILES.resolve(installed.folder.getFileName() + ".json");
    if (Files.exists(lock)) {
      Files.copy(
          lock, installed.folder.resolve("package-lock.json"), StandardCopyOption.REPLACE_EXISTING);
    }
    installed.run("npm ci --prefer-offline --ignore-scripts --no-audit --no-fund");
    return installed;
  }

  /** Puts a file that {@code mvn package} makes for shops at its own path below a folder. */
  static void bring(Path into, String file) throws IOException {
    Files.copy(built(file), Files.createDirectories(into.resolve("clients/target")).resolve(file));
  }

  /** A file that {@code mvn package} makes for shops. */
  static Path built(String file) {
    Path built = ROOT.resolve("clients/target").resolve(file);
    if (!Files.exists(built)) {
      throw RequiredProgram.npm().missing(built + " is not built: run mvn package");
    }
    return built;
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (!Files.isDirectory(file)) {
          Files.copy(file, to.resolve(name));
        } else if (!name.equals("node_modules")) {
          copy(file, to.resolve(name));
        }
      }
    }
  }

  /** Runs a command in it to a good end. */
  void run(String command, String... environment) throws IOException, InterruptedException {
    try (Program program = start(command, environment)) {
      program.awaitEnd(0, TIMEOUT);
    }
  }

  /** Starts a command in it, with variables such as {@code PORT=3000}. */
  Program start(String command, String... environment) throws IOException {
    List<String> whole = new ArrayList<>(List.of("env", "-C", folder.toString()));
    whole.addAll(List.of(environment));
    return Program.run(whole, Files.createTempDirectory(folder, ".said"), command.split(" "));
  }
}
