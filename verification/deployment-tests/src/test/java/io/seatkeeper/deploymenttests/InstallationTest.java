package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators install, installed as they do it, sells tickets. */
class InstallationTest {
  private static final Path MADE = Repository.path("distribution/target").toAbsolutePath();
  private static final String PLAIN_ARCHIVE = "(?<!64)[.]tar[.]gz";
  private static final String PROCESSOR = System.getProperty("os.arch").replace("aarch", "arm");
  private static final String SOLD = "\"doubleSold\":0,\"lostAcks\":0";

  /**
   * A layer above this machine's root takes what the package changes, and ends with the process.
   */
  private static final String ON_A_LAYER =
      """
      mount -t tmpfs none "$1"
      mkdir "$1/upper" "$1/work" "$1/root"
      mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$1/root"
      mount --rbind /dev "$1/root/dev"
      mount --rbind /proc "$1/root/proc"
      mount -t tmpfs none "$1/root/tmp"
      cp "$2" "$1/root/tmp/seatkeeper.deb"
      exec chroot "$1/root" /bin/sh -ec "$3"
      """;

  private static final String INSTALLED_AND_REMOVED =
      """
      cd /
      dpkg --install /tmp/seatkeeper.deb
      seatkeeper --version
      test -s /usr/share/seatkeeper/seatkeeper-*.aot
      # A small machine starts from that cache too.
      JAVA_TOOL_OPTIONS='-XX:ActiveProcessorCount=1 -XX:MaxRAM=256m -XX:AOTMode=on' \\
        seatkeeper serve --help
      runuser -u seatkeeper -- seatkeeper demo --exit-when-sold-out --fans 300 \\
        --chart /usr/share/doc/seatkeeper/examples/theatre.json
      test -f /usr/lib/systemd/system/seatkeeper@.service
      install -d -o seatkeeper -g seatkeeper /var/lib/seatkeeper/n1
      : >/var/lib/seatkeeper/n1/sales
      dpkg --remove seatkeeper
      test ! -e /usr/bin/seatkeeper
      test ! -e /usr/share/seatkeeper
      test -f /etc/seatkeeper/n1.yaml
      dpkg --purge seatkeeper
      test ! -e /etc/seatkeeper/n1.yaml
      test -f /var/lib/seatkeeper/n1/sales
      """;

  private static final String WITHOUT_JAVA = "rm -rf /usr/lib/jvm /opt/java /usr/bin/java\n";

  @TempDir private Path folder;

  @Test
  void shouldSellFromWhereverTheArchiveIsUnpacked() throws Exception {
    Path place = Files.createDirectories(folder.resolve("some place"));
    run(
        "tar",
        "-xzf",
        made(PLAIN_ARCHIVE).toString(),
        "-C",
        place.toString(),
        "--strip-components=1");

    Ran ran =
        run(
            place.resolve("bin/seatkeeper").toString(),
            "demo",
            "--exit-when-sold-out",
            "--fans=300",
            "--chart=" + place.resolve("examples/theatre.json"));

    assertThat(ran.output()).contains(SOLD);
  }

  @Test
  void shouldSellFromTheArchiveWithItsOwnJava() throws Exception {
    String archive = made("-linux-" + PROCESSOR + ".tar.gz").toString();
    run("tar", "-xzf", archive, "-C", folder.toString(), "--strip-components=1");

    Ran ran =
        run(
            "env",
            "JAVA_HOME=",
            "JDK_JAVA_OPTIONS=-XshowSettings:properties",
            folder.resolve("bin/seatkeeper").toString(),
            "demo",
            "--exit-when-sold-out",
            "--fans=300",
            "--chart=" + folder.resolve("examples/theatre.json"));

    assertThat(ran.errors()).contains("java.home = " + folder.toRealPath().resolve("java"));
    assertThat(ran.output()).contains(SOLD);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSellFromTheDebianPackageAndKeepSalesWhenItIsRemoved(boolean withJava)
      throws Exception {
    Path layer = Files.createDirectories(folder.resolve("layer"));
    List<String> unshare = List.of("unshare", "--mount", "--propagation=private");
    if (Ran.of(folder, Map.of(), Stream.concat(unshare.stream(), Stream.of("true")).toList())
            .exitCode()
        != 0) {
      throw RequiredProgram.mount().missing("this machine gives nobody a view of mounts");
    }

    Ran ran =
        run(
            Stream.concat(
                    unshare.stream(),
                    Stream.of(
                        "sh",
                        "-ec",
                        ON_A_LAYER,
                        "sh",
                        layer.toString(),
                        made("_" + (withJava ? PROCESSOR : "all") + ".deb").toString(),
                        (withJava ? WITHOUT_JAVA : "") + INSTALLED_AND_REMOVED))
                .toArray(String[]::new));

    assertThat(ran.output()).contains("Read /etc/seatkeeper/n1.yaml", SOLD);
  }

  private Ran run(String... command) throws Exception {
    Ran ran = Ran.of(folder, Map.of(), List.of(command));
    assertThat(ran.exitCode()).as(ran.output() + ran.errors()).isZero();
    return ran;
  }

  private static Path made(String ending) throws IOException {
    try (Stream<Path> files = Files.list(MADE)) {
      return files.filter(file -> file.toString().matches(".*" + ending)).findFirst().orElseThrow();
    }
  }
}
