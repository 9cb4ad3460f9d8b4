package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Builds a release of the last commit twice, in different folders and environments. */
@Tag("long")
@Isolated
@Timeout(value = 50, unit = TimeUnit.MINUTES)
class ReproducibleReleaseTest {
  private static final String VERSION = "7.8.9-rc.2";
  private static final Duration BUILD = Duration.ofMinutes(25);

  @TempDir private Path folder;

  @Test
  void shouldBuildTheSameFilesWithTheGivenVersion() throws Exception {
    RequiredProgram.git().path();
    RequiredProgram.npm().path();

    Path first = release("first", "umask 022; export TZ=UTC");
    // CI keeps temporary files in memory, where folders list their files in another order.
    Path second = release("the second", "umask 077; export GZIP=-1 TZ=Asia/Tokyo TMPDIR=\"$1\"");

    assertThat(Files.readAllLines(second.resolve("SHA256SUMS")))
        .hasSize(11)
        .containsExactlyElementsOf(Files.readAllLines(first.resolve("SHA256SUMS")));
    String versions =
        shell(
            """
            cd "$2"
            sha256sum --check --quiet SHA256SUMS
            tar -xzf seatkeeper-*-linux-*.tar.gz -C "$1"
            "$1"/seatkeeper-*/bin/seatkeeper --version
            dpkg-deb --field seatkeeper_*_all.deb Version
            tar -xzOf seatkeeper-client-*.tgz package/package.json
            tar -xzOf seatkeeper-*-source.tar.gz --wildcards '*/Chart.yaml' '*/compose.yaml'
            """,
            first);
    assertThat(versions)
        .contains(
            "seatkeeper " + VERSION + "\n",
            "\n7.8.9~rc.2\n",
            "\"version\": \"" + VERSION + "\"",
            "appVersion: " + VERSION + "\n",
            "seatkeeper:" + VERSION + "}");
  }

  /** Returns the folder of the release's files. */
  private Path release(String name, String environment) throws Exception {
    Path clone = folder.resolve(name);
    shell("git clone --quiet \"$3\" \"$2\"; " + environment + "; \"$2\"/release " + VERSION, clone);
    return clone.resolve("target/release").resolve(VERSION);
  }

  /** The script gets the test's folder, the given path and the checkout. */
  private String shell(String script, Path path) throws Exception {
    try (Program shell =
        Program.run(
            List.of("sh", "-ec", script, "sh"),
            folder.resolve("output"),
            folder.toString(),
            path.toString(),
            Repository.root().toString())) {
      shell.awaitEnd(0, BUILD);
      return shell.output();
    }
  }
}
