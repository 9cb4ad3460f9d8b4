package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of the first workspace reach somebody, though the first start may be cut short. */
@Tag("integration")
class FirstStartTest {
  @TempDir Path directory;

  @Test
  void shouldDeliverUndeliveredKeysAtTheNextStart() throws IOException {
    WorkspaceKeys keys;
    try (SeatkeeperServer cutShort = SeatkeeperServer.start(TestServer.config(directory))) {
      keys = cutShort.freshKeys();
      assertThat(keys).isNotNull();
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(untold())))
          .isEqualTo("rw-------");
    }

    try (SeatkeeperServer second = SeatkeeperServer.start(TestServer.config(directory))) {
      assertThat(second.freshKeys()).isEqualTo(keys);
      second.keysTold();
    }

    assertThat(untold()).doesNotExist();
    try (SeatkeeperServer third = SeatkeeperServer.start(TestServer.config(directory))) {
      assertThat(third.freshKeys()).isNull();
    }
  }

  @Test
  void shouldDiscardUndeliveredKeysOfAnUnknownWorkspace() throws IOException {
    try (SeatkeeperServer first = SeatkeeperServer.start(TestServer.config(directory))) {
      first.keysTold();
    }
    Files.writeString(untold(), "main\nTEST\nsk_test_nobodys\npk_test_nobodys\n");

    try (SeatkeeperServer second = SeatkeeperServer.start(TestServer.config(directory))) {
      assertThat(second.freshKeys()).isNull();
    }
    assertThat(untold()).doesNotExist();
  }

  @Test
  void shouldDeliverTheKeysBeforeListening() throws IOException {
    int port = FreePort.any();
    ServerConfig config = TestServer.config(directory).onPort(port);
    List<Boolean> listening = new ArrayList<>();

    SeatkeeperServer.start(
            config,
            PaymentSettings.builtIn(config.node().time()),
            IntegrationFileSettings.DEFAULT,
            _ -> listening.add(isListening(port)))
        .close();

    assertThat(listening).containsExactly(false);
    assertThat(untold()).doesNotExist();
  }

  private static boolean isListening(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private Path untold() {
    return directory.resolve("keys.untold");
  }
}
