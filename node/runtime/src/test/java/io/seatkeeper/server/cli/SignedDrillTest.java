package io.seatkeeper.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What a drill with sealing keys says about continuous backups that nobody has forged. */
@Tag("integration")
class SignedDrillTest {
  @TempDir private Path root;
  private BackupSettings settings;
  @AutoClose private TestServer server;

  @BeforeEach
  void start() throws IOException {
    Path folder = Files.createDirectory(root.resolve("backup"));
    settings = new BackupSettings(folder, 20, BackupSettings.KEEP_MILLIS);
    server = TestServer.start(TestServer.config(root.resolve("data")));
    server.awaitPersonalData();
  }

  @Test
  void shouldPassOnceTheNodeHasRewrittenWhatAPowerCutZeroed() throws Exception {
    Path signatures = backUpSeveralBatches();
    Path entries = Path.of(signatures.toString().replace("/signatures/", "/"));
    int start = Integer.parseInt(Files.readAllLines(signatures).getLast().split(" ", -1)[0]);
    byte[] bytes = Files.readAllBytes(entries);
    Arrays.fill(bytes, start, bytes.length, (byte) 0);
    Files.write(entries, bytes);

    server = server.joinedBy(TestServer.config(root.resolve("data")));
    server.awaitPersonalData();
    server.server().startBackup(settings, "n1");
    server.closeWithBackup();

    assertThat(drill()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldReportThatTheEndIsNotSignedIfTheSignaturesAreABatchBehind() throws Exception {
    Path signatures = backUpSeveralBatches();
    List<String> lines = Files.readAllLines(signatures);
    Files.write(signatures, lines.subList(0, lines.size() - 1));

    assertThatThrownBy(this::drill).hasMessageContainingAll("end is not signed", "--accept-loss");
  }

  @Test
  void shouldExplainHowToReachATimeInAnOmittedFolder() throws Exception {
    ContinuousBackup.start(server.server().node(), settings, "n1").close();
    backUpSeveralBatches();

    assertThatThrownBy(() -> drill("--until", "2020-01-01T00:00:00Z"))
        .hasMessageContainingAll("does not cover", "add the old line", "omit --sealing-keys");
  }

  /** Returns the signatures of the catalogue's newest entries. */
  private Path backUpSeveralBatches() throws IOException {
    ContinuousBackup backup =
        ContinuousBackup.start(
            server.server().node(), settings, "n1", () -> true, SavedKeys.of(server)::backupKeys);
    try (backup) {
      Until.holds("the first batch is written", () -> backup.copiedWallMillis() > 0);
      TestShop.open(server, "gala").buy("Stalls-A-1");
    }
    server.close();
    try (Stream<Path> files = Files.walk(settings.folder())) {
      return files
          .filter(file -> file.toString().contains("/main/signatures/entries-"))
          .sorted()
          .toList()
          .getLast();
    }
  }

  private int drill(String... more) throws InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(more));
    arguments.add("--from=" + settings.folder());
    arguments.add("--sealing-keys=" + root.resolve("data").resolve(SealingKeys.FILE));
    arguments.add("--scratch=" + root.resolve("scratch"));
    return CommandLine.populateCommand(new RestoreCommand.Drill(), arguments.toArray(String[]::new))
        .call();
  }
}
