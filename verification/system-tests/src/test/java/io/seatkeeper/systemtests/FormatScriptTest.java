package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code format} script in a repository of its own, with a Maven that only notes its
 * arguments.
 */
class FormatScriptTest {
  private static final String PRETENDED_MAVEN = "#!/bin/sh\necho \"$*\" >>maven-runs\n";

  @TempDir private Path folder;
  private Path project;

  @BeforeEach
  void commitSources() throws Exception {
    RequiredProgram.git().path();
    project = folder.resolve("a project");
    write("core/src/main/java/Kept.java");
    write("core/src/main/java/Edited.java");
    write("core/src/main/java/Gone.java");
    Path maven = folder.resolve("bin/mvn");
    Files.createDirectories(maven.resolveSibling("."));
    Files.writeString(maven, PRETENDED_MAVEN);
    assertThat(maven.toFile().setExecutable(true)).isTrue();
    Files.copy(Repository.path("format"), project.resolve("format"));
    run("git", "init", "--quiet");
    run("git", "add", "core");
    run("git", "-c", "user.name=a", "-c", "user.email=a@b.example", "commit", "--quiet", "-m", "a");
  }

  @Test
  void shouldFormatFilesChangedSinceTheLastCommit() throws Exception {
    Files.writeString(project.resolve("core/src/main/java/Edited.java"), "class Edited { int a; }");
    write("core/src/main/java/Staged.java");
    run("git", "add", "core");
    write("node/ticketing/src/test/java/New.java");
    Files.delete(project.resolve("core/src/main/java/Gone.java"));

    run("sh", "format");

    assertThat(mavenRuns())
        .singleElement()
        .asString()
        .contains(
            "-Dformat.files=core/src/main/java/Edited.java,core/src/main/java/Staged.java,"
                + "node/ticketing/src/test/java/New.java ");
  }

  @Test
  void shouldDoNothingWhenNothingDiffers() throws Exception {
    run("sh", "format");

    assertThat(project.resolve("maven-runs")).doesNotExist();
  }

  @Test
  void shouldFormatAllFilesOnRequest() throws Exception {
    run("sh", "format", "--all");

    assertThat(mavenRuns()).singleElement().asString().doesNotContain("format.files");
  }

  private List<String> mavenRuns() throws IOException {
    return Files.readAllLines(project.resolve("maven-runs"));
  }

  private void write(String source) throws IOException {
    Path file = project.resolve(source);
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, "class Some {}\n");
  }

  private void run(String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.directory(project.toFile()).redirectErrorStream(true);
    builder.redirectOutput(folder.resolve("out").toFile());
    builder
        .environment()
        .merge("PATH", folder.resolve("bin").toString(), (path, first) -> first + ":" + path);
    Process process = builder.start();
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as(() -> String.join(" ", command) + ": " + out()).isZero();
  }

  private String out() {
    try {
      return Files.readString(folder.resolve("out"), UTF_8);
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
