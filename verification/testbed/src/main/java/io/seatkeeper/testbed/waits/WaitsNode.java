package io.seatkeeper.testbed.waits;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.faults.SystemCommand;
import io.seatkeeper.testbed.harness.MessageSink;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.load.EventSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The measured node: default settings, a mail server and a webhook receiver. It can restart. */
final class WaitsNode {
  private final NodeLauncher launcher;
  private final MessageSink mails;
  private final MessageSink webhooks;
  private final Path config;
  private @Nullable NodeProcess process;
  private @Nullable BlockingApiClient client;

  WaitsNode(NodeLauncher launcher) throws IOException {
    this.launcher = launcher;
    this.mails = launcher.cleanup().add(MessageSink.ofMails());
    this.webhooks = launcher.cleanup().add(MessageSink.ofWebhooks());
    String settings =
        """
        data: '%s'
        port: %s
        keys-file: '%s'
        webhooks: {own-network: [127.0.0.1]}
        mail: {host: 127.0.0.1, port: %s, security: none, from: tickets@example.org, \
        pages: 'https://tickets.example.org'}
        """
            .formatted(folder().resolve("data"), FreePort.any(), launcher.keysFile(), mails.port());
    this.config = Files.writeString(folder().resolve("node.yaml"), settings);
  }

  /** Returns when lists and searches respond, too. */
  void start() throws IOException, InterruptedException {
    process =
        launcher.serve(folder().resolve("node.log"), List.of(), "", List.of("--config", config()));
    client = new BlockingApiClient(process.url(), KeysFile.secretKey(launcher.keysFile()));
    client.awaitReadModel();
  }

  void stop() {
    Objects.requireNonNull(process).close();
  }

  /** Empty before the first start. */
  List<Long> processes() {
    return process == null ? List.of() : List.of(process.pid());
  }

  BlockingApiClient client() {
    return Objects.requireNonNull(client);
  }

  EventSetup openSetup() {
    return new EventSetup(client().url(), client().secretKey());
  }

  MessageSink mails() {
    return mails;
  }

  MessageSink webhooks() {
    return webhooks;
  }

  Path folder() {
    return launcher.folder();
  }

  String config() {
    return config.toString();
  }

  /**
   * Runs this program in another process.
   *
   * @throws IOException if it fails
   */
  static void runCommand(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(NodeProcess.javaCommand());
    command.addAll(List.of(arguments));
    SystemCommand.output(command);
  }
}
