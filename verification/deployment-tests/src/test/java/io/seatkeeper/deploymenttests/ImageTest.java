package io.seatkeeper.deploymenttests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the image would run, run without an engine: a root file system of what the Dockerfile copies
 * and this machine's Java, read-only but for the two volumes, as the image's user, without any
 * right, the node as process 1.
 */
@Timeout(180)
class ImageTest {
  private static final Path TARGET = Repository.path("server/target");
  private static final Path HOME = Path.of("/opt/seatkeeper");
  private static final Path PROGRAMS = Path.of("/usr/local/bin");
  private static final Path DATA = Path.of("/var/lib/seatkeeper");
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String READ_ONLY = "Read-only file system";

  @TempDir private Path folder;

  private final int port = FreePort.any();
  private @Nullable Process process;

  @AfterEach
  void end() {
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  @Test
  void shouldUseExecFormForEveryCommand() throws IOException {
    ImageFile image = ImageFile.read();

    assertThat(image.list("ENTRYPOINT")).startsWith("java", "@" + HOME.resolve("jvm.options"));
    assertThat(image.list("CMD")).startsWith("serve");
    assertThat(image.all("RUN")).allMatch(run -> run.startsWith("["));
    assertThat(image.all("HEALTHCHECK")).allMatch(check -> check.contains("CMD ["));
  }

  @Test
  void shouldRunAsANumberedUserWithoutRights() throws IOException {
    ImageFile image = ImageFile.read();

    assertThat(image.all("USER").getLast()).matches("[1-9][0-9]*:[1-9][0-9]*");
    assertThat(image.instructions().getLast().word()).isEqualTo("CMD");
    assertThat(image.list("VOLUME")).containsExactly(DATA.toString(), "/tmp");
  }

  @Test
  void shouldCopyTheBuildOutput() throws IOException {
    for (String copy : ImageFile.read().all("COPY")) {
      assertThat(ImageFile.copied(copy).keySet())
          .allSatisfy(to ->
              assertThat(to.startsWith(HOME) || to.startsWith(PROGRAMS)).as("%s", to).isTrue());
    }
    assertThat(Files.readString(TARGET.resolve("jvm.options")))
        .contains("--enable-native-access=ALL-UNNAMED")
        .contains("--sun-misc-unsafe-memory-access=allow");
  }

  @Test
  void shouldSellAndStopInOrderOnAReadOnlyRoot() throws Exception {
    Path log = folder.resolve("log");
    prepareRoot();
    ImageFile image = ImageFile.read();
    List<String> command = sandbox(image);
    command.addAll(image.list("ENTRYPOINT"));
    command.addAll(image.list("CMD"));
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Process node = process;
    URI url = URI.create("http://127.0.0.1:" + port);

    try (HttpClient client = HttpClient.newHttpClient()) {
      Until.holds(
          "it is ready: " + log,
          TIMEOUT,
          () -> {
            assertThat(node.isAlive()).as(contentOf(log.toFile())).isTrue();
            return status(client, url.resolve("/health/ready")) == 200;
          });
    }
    assertThat(sell(url)).contains("\"status\":\"booked\"");
    ProcessHandle first = node.descendants().reduce((_, last) -> last).orElseThrow();
    assertThat(first.destroy()).isTrue();

    assertThat(node.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(node.exitValue()).as(contentOf(log.toFile())).isZero();
    assertThat(contentOf(log.toFile())).doesNotContain(READ_ONLY);
    assertThat(folder.resolve("data/data/node.id")).exists();
  }

  @Test
  void shouldHaveNothingElseThatCanBeWritten() throws Exception {
    prepareRoot();
    List<String> command = sandbox(ImageFile.read());
    command.addAll(
        List.of("sh", "-c", "touch /opt/seatkeeper/x /etc/seatkeeper/x /x; id -u; echo $$"));

    Ran ran = Ran.of(folder, Map.of(), command);

    assertThat(ran.errors().lines()).hasSize(3).allMatch(line -> line.endsWith(READ_ONLY));
    assertThat(ran.output().lines()).containsExactly(user(ImageFile.read()), "1");
  }

  @Test
  void shouldProvideTheRunbookCommandDespiteTheNodesJvmOptions() throws Exception {
    prepareRoot();
    List<String> command = sandbox(ImageFile.read());
    String nodes = "-XX:+UseZGC -Xms100g -Duser.language=xx";
    command.addAll(List.of("--setenv", "JDK_JAVA_OPTIONS", nodes));
    command.addAll(List.of("seatkeeper", "admin", "shards", "--help"));

    Ran ran = Ran.of(folder, Map.of(), command);

    assertThat(ran.exitCode()).as(ran.errors()).isZero();
    assertThat(ran.output()).contains("seatkeeper admin shards");
  }

  @Test
  void shouldLeaveRoomForTheClassCacheInASmallContainer() throws Exception {
    prepareRoot();
    ImageFile image = ImageFile.read();
    List<String> command = sandbox(image);
    String small = "-XX:ActiveProcessorCount=1 -XX:MaxRAM=256m -XX:+PrintFlagsFinal";
    command.addAll(List.of("--setenv", "JAVA_TOOL_OPTIONS", small));
    command.addAll(image.list("ENTRYPOINT"));
    command.add("--version");

    Ran ran = Ran.of(folder, Map.of(), command);

    assertThat(ran.exitCode()).as(ran.errors()).isZero();
    assertThat(ran.output()).containsPattern(" InitialHeapSize += " + 32 * 1024 * 1024);
  }

  /** The folders that the image and its volumes would be. */
  private void prepareRoot() throws IOException {
    Files.createDirectories(folder.resolve("etc"));
    for (String volume : List.of("data", "tmp")) {
      Files.createDirectories(folder.resolve(volume));
      Files.setPosixFilePermissions(
          folder.resolve(volume), PosixFilePermissions.fromString("rwxrwxrwx"));
    }
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(
        folder.resolve("etc/seatkeeper.yaml"),
        "data: /var/lib/seatkeeper/data\nkeys-file: /var/lib/seatkeeper/keys\nport: " + port + "\n",
        UTF_8);
  }

  /** What runs a command in the image's root, as its user. */
  private List<String> sandbox(ImageFile image) throws IOException {
    String java = Path.of(System.getProperty("java.home")).toRealPath().toString();
    List<String> command =
        new ArrayList<>(
            List.of(
                RequiredProgram.bubblewrap().path().toString(),
                "--unshare-user",
                "--unshare-pid",
                "--unshare-ipc",
                "--unshare-uts",
                "--as-pid-1",
                "--die-with-parent",
                "--cap-drop",
                "ALL"));
    command.addAll(List.of("--uid", user(image), "--gid", user(image)));
    for (String part : List.of("/usr", "/lib", "/lib64", "/bin")) {
      if (Files.exists(Path.of(part))) {
        command.addAll(List.of("--ro-bind", part, part));
      }
    }
    command.addAll(List.of("--ro-bind", java, "/opt/java"));
    // Nothing can be put into this machine's own folder, which is read-only.
    command.addAll(List.of("--tmpfs", PROGRAMS.toString()));
    for (String copy : image.all("COPY")) {
      ImageFile.copied(copy)
          .forEach(
              (to, from) -> command.addAll(List.of("--ro-bind", from.toString(), to.toString())));
    }
    command.addAll(List.of("--ro-bind", folder.resolve("etc").toString(), "/etc/seatkeeper"));
    command.addAll(List.of("--bind", folder.resolve("data").toString(), DATA.toString()));
    command.addAll(List.of("--bind", folder.resolve("tmp").toString(), "/tmp"));
    command.addAll(List.of("--remount-ro", PROGRAMS.toString()));
    command.addAll(List.of("--proc", "/proc", "--dev", "/dev", "--remount-ro", "/"));
    command.addAll(
        List.of("--clearenv", "--setenv", "PATH", "/opt/java/bin:/usr/local/bin:/usr/bin:/bin"));
    for (String variable : image.all("ENV")) {
      int end = variable.indexOf('=');
      command.addAll(
          List.of(
              "--setenv",
              variable.substring(0, end),
              variable.substring(end + 1).replace("\"", "")));
    }
    command.addAll(List.of("--chdir", image.all("WORKDIR").getLast()));
    return command;
  }

  private static String user(ImageFile image) {
    return image.all("USER").getLast().split(":", 2)[0];
  }

  /** Sells a seat; what the node then says of it. */
  private String sell(URI url) throws IOException {
    try (SoldSeat seat = new SoldSeat(url, Files.readString(folder.resolve("data/keys")))) {
      seat.sell();
      return seat.read();
    }
  }

  private static int status(HttpClient client, URI url) {
    return HttpCalls.status(
        client, HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(5)).build());
  }
}
