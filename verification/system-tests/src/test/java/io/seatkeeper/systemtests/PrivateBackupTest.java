package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.keys.SealingKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a signed and encrypted backup, with a $TMPDIR that does not exist. */
@Timeout(300)
@Tag("long")
class PrivateBackupTest {
  @TempDir private static Path root;
  @TempDir private Path folder;

  @BeforeAll
  static void backUp() throws Exception {
    KeyPair keys = new X25519KeyPairGenerator().generateKeyPair();
    Files.writeString(root.resolve("identity"), keys.getPrivate() + "\n");
    String settings =
        "data: '%s'\nbackup: {folder: '%s', every-seconds: 1, recipients: [%s]}\n"
            .formatted(
                root.resolve("data"),
                Files.createDirectory(root.resolve("continuous")),
                keys.getPublic());
    String config = Files.writeString(root.resolve("n1.yaml"), settings).toString();
    try (RunningNode node = RunningNode.start(root, Surroundings.NONE, "--config", config)) {
      admin(root, 0, "keys", "--config", config, "--rotate", "--end-old");
      node.createEvent("night", new GeneratedVenue(1, 10, 0, 0, 0));
      admin(root, 0, "backup", "--config", config, "--to", root.resolve("backups/full").toString());
    }
  }

  @Test
  void shouldRestoreInTheDataDirectoryAndCleanUpAKilledAttempt() throws Exception {
    Files.createDirectories(folder.resolve("data/seatkeeper-scratch-1/files/backup"));

    assertThat(read(0, "restore", "--config", config(folder), "--sealing-keys", ownKeys()))
        .contains("Founded cluster")
        .doesNotContain("could not be checked");
    assertThat(DurableFiles.list(folder.resolve("data")))
        .noneMatch(file -> file.toString().contains("scratch"));
  }

  @Test
  void shouldRejectOtherSealingKeysAndLeaveNoPlainText() throws Exception {
    Path other = Files.writeString(folder.resolve("other.keys"), SealingKeys.random().format());

    assertThat(read(3, "restore", "--config", config(folder), "--sealing-keys", other.toString()))
        .contains("is signed by an unknown sealing key");
    assertThat(folder.resolve("data")).isEmptyDirectory();
  }

  @Test
  void shouldRestoreWithoutSealingKeysAndReportThatNothingWasChecked() throws Exception {
    assertThat(read(0, "restore", "--config", config(folder)))
        .contains("Founded cluster", "signatures could not be checked");
  }

  @Test
  void shouldDrillInTheUsersOwnFolder() throws Exception {
    assertThat(read(0, "drill", "--sealing-keys", ownKeys())).contains("is intact: signatures,");
    assertThat(folder.resolve(".cache/seatkeeper")).isEmptyDirectory();
  }

  @Test
  void shouldVerifyAContinuousBackupWithOnlyTheKeyThatReplacedTheFirst() throws Exception {
    Path newest =
        Files.writeString(
            folder.resolve("newest.keys"), Files.readAllLines(Path.of(ownKeys())).getLast());
    String from = root.resolve("continuous").toString();
    String identity = root.resolve("identity").toString();

    assertThat(
            admin(
                folder,
                0,
                "drill",
                "--from",
                from,
                "--identity",
                identity,
                "--sealing-keys",
                newest.toString()))
        .contains(
            "is signed by an unknown sealing key, and is not used",
            "Events: 1.",
            "is intact: signatures,");
  }

  private static String ownKeys() {
    return root.resolve("data").resolve(SealingKeys.FILE).toString();
  }

  private static String config(Path home) throws IOException {
    return Files.writeString(home.resolve("n1.yaml"), "data: " + home.resolve("data")).toString();
  }

  private String read(int exitCode, String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--from", root.resolve("backups/full").toString()));
    all.addAll(List.of("--identity", root.resolve("identity").toString()));
    return admin(folder, exitCode, all.toArray(String[]::new));
  }

  private static String admin(Path home, int exitCode, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("env", "HOME=" + home, "TMPDIR=" + home.resolve("missing")));
    command.addAll(TestedProgram.command());
    command.add("admin");
    try (Program program = Program.run(command, home.resolve("admin"), arguments)) {
      program.awaitEnd(exitCode);
      return program.output() + program.errors();
    }
  }
}
