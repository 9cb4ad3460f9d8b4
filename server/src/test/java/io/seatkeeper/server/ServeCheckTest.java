package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code serve --check} says what a start would say, and does nothing. */
final class ServeCheckTest {
  @TempDir private Path folder;

  private final StringWriter errors = new StringWriter();

  @Test
  void shouldAcceptAValidConfigurationAndChangeNothing() throws IOException {
    assertThat(check("")).isEqualTo(ExitCode.OK);

    assertThat(errors.toString()).isEmpty();
    assertThat(folder.resolve("data")).doesNotExist();
  }

  @Test
  void shouldNameTheLineOfAnUnknownSetting() throws IOException {
    assertThat(check("prot: 8080\n")).isEqualTo(ExitCode.USAGE);

    assertThat(errors.toString()).contains("line 2").contains("prot");
  }

  @Test
  void shouldReadTheCertificateForBrowsers() throws IOException {
    Path pem = Files.writeString(folder.resolve("own.pem"), "no certificate");

    assertThat(check("http: {tls: {certificate: '%s', key: '%s'}}\n".formatted(pem, pem)))
        .isEqualTo(ExitCode.USAGE);

    assertThat(errors.toString()).contains("own.pem");
  }

  @Test
  void shouldReadTheCertificatesBetweenNodes() throws IOException {
    assertThat(
            check(
                """
                cluster:
                  address: 127.0.0.1:7101
                  seeds: ["127.0.0.1:7101"]
                  tls: {certificate: absent.pem, key: absent.key, authorities: ca.pem}
                """))
        .isEqualTo(ExitCode.BROKEN);

    assertThat(errors.toString()).contains("absent.pem");
  }

  @Test
  void shouldRejectAFileAsTheDataDirectory() throws IOException {
    Files.createFile(folder.resolve("data"));

    assertThat(check("")).isEqualTo(ExitCode.BROKEN);
  }

  private int check(String settings) throws IOException {
    Path yaml =
        Files.writeString(
            folder.resolve("n1.yaml"), "data: '%s'\n".formatted(folder.resolve("data")) + settings);
    CommandLine commandLine = CommandLineFactory.seatkeeper();
    commandLine.setErr(new PrintWriter(errors, true));
    return commandLine.execute("serve", "--check", "--config", yaml.toString());
  }
}
