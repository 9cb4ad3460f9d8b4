package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The units as systemd itself reads them, in a root with nothing but them, the program and a shell.
 */
class SystemdUnitsTest {
  private static final Path UNITS = Repository.path("deploy/systemd");
  private static final String NODE = "seatkeeper@.service";
  private static final String GATEWAY = "seatkeeper-gateway@.service";
  private static final String BACKUP = "seatkeeper-backup@.service";
  private static final String BACKUP_TIMER = "seatkeeper-backup@.timer";
  private static final String DRILL = "seatkeeper-drill@.service";
  private static final String DRILL_TIMER = "seatkeeper-drill@.timer";

  /** The exposure that systemd counts, in tenths: 0 for none, 100 for a unit without hardening. */
  private static final int MAX_EXPOSURE = 20;

  @TempDir private Path folder;

  private Path program = Path.of("");

  @BeforeEach
  void putPrograms() throws IOException {
    program = put("opt/seatkeeper/current/bin/seatkeeper");
    put("usr/bin/sh");
  }

  private Path put(String name) throws IOException {
    Path file = folder.resolve("root").resolve(name);
    Files.createDirectories(file.getParent());
    return Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
  }

  @ParameterizedTest
  @ValueSource(strings = {NODE, GATEWAY, BACKUP, BACKUP_TIMER, DRILL, DRILL_TIMER})
  void shouldPassSystemdVerification(String unit) throws Exception {
    Ran ran = verify(unit, text(unit));

    assertThat(ran.exitCode()).as(ran.errors()).isZero();
    assertThat(ran.errors()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {NODE, GATEWAY})
  void shouldRunTheBuildThatUpgradesExchange(String unit) throws Exception {
    assertThat(text(unit).lines().filter(line -> line.startsWith("ExecStart=")))
        .singleElement()
        .asString()
        .startsWith("ExecStart=/opt/seatkeeper/current/bin/seatkeeper serve ");
  }

  @Test
  void shouldNotKillANodeThatCatchesUp() throws Exception {
    assertThat(text(NODE).lines()).contains("TimeoutStartSec=infinity");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          WatchdogSec=30          | WatchdogSecs=30         | Unknown key
          WatchdogSec=30          | WatchdogSec=soon        | Failed to parse sec value
          Type=notify             | Type=notfy              | Failed to parse service type
          ProtectSystem=strict    | ProtectSystem=very      | Failed to parse
          LimitNOFILE=131072      | LimitNOFILE=many        | Failed to parse
          RestartPreventExitStatus=2 7 | RestartPreventExitStatus=two | Failed to parse
          [Install]               | [Instal]                | Unknown section
          """)
  void shouldFailVerificationWhenCorrupted(String good, String bad, String saying)
      throws Exception {
    String text = text(NODE);
    assertThat(text).contains(good);

    Ran ran = verify(NODE, text.replace(good, bad));

    assertThat(ran.errors()).contains(saying);
    assertThat(ran.exitCode()).isNotZero();
  }

  @Test
  void shouldFailVerificationWithoutTheProgram() throws Exception {
    Files.delete(program);

    assertThat(verify(NODE, text(NODE)).errors()).contains("is not executable");
  }

  @ParameterizedTest
  @ValueSource(strings = {NODE, GATEWAY, BACKUP, DRILL})
  void shouldBeHardened(String unit) throws Exception {
    Ran ran =
        analyze(
            "security",
            "--offline=true",
            "--threshold=" + MAX_EXPOSURE,
            UNITS.resolve(unit).toString());

    assertThat(ran.exitCode()).as(ran.output()).isZero();
  }

  @Test
  void shouldNotPassAsHardenedWithoutProtection() throws Exception {
    Path bare =
        Files.writeString(folder.resolve("bare.service"), "[Service]\nExecStart=/bin/true\n");

    Ran ran = analyze("security", "--offline=true", "--threshold=" + MAX_EXPOSURE, bare.toString());

    assertThat(ran.exitCode()).isNotZero();
  }

  private Ran verify(String unit, String text) throws IOException, InterruptedException {
    Path file = folder.resolve("root/etc/systemd/system").resolve(unit);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return analyze(
        "verify",
        "--man=no",
        "--recursive-errors=no",
        "--root=" + folder.resolve("root"),
        file.toString());
  }

  private Ran analyze(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(RequiredProgram.systemdAnalyze().path().toString());
    command.addAll(List.of(arguments));
    return Ran.of(folder, Map.of("LC_ALL", "C"), command);
  }

  private static String text(String unit) throws IOException {
    return Files.readString(UNITS.resolve(unit));
  }
}
