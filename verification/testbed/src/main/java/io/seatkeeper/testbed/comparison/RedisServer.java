package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ExecutableFinder;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * Redis with seats stored in keys and changed by scripts. Each change is durable before its
 * response is sent.
 */
final class RedisServer {

  private static final int MAX_BYTES = 4 * 1024;

  private RedisServer() {}

  static BenchmarkedSystem start(int port, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    Path program =
        ExecutableFinder.find("redis-server")
            .orElseThrow(
                () -> new IOException(PortWaiter.notInstalledMessage("Redis", "redis-server")));
    TemporaryFolder folder = cleanup.add(TemporaryFolder.create("seatkeeper-redis-"));
    AttachedProcess server =
        AttachedProcess.start(command(program, port, folder), folder.path().resolve("log"));
    cleanup.add(server);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    PortWaiter.await("Redis", server, address, _ -> {});
    RedisBenchProtocol.Scripts scripts = loadScripts(address);
    return BenchmarkedSystem.ofServer(
        BenchmarkedSystemKind.REDIS,
        List.of(server),
        address,
        () -> new RedisBenchProtocol(scripts),
        Integer.MAX_VALUE);
  }

  private static List<String> command(Path program, int port, TemporaryFolder folder) {
    return List.of(
        program.toString(),
        "--port",
        String.valueOf(port),
        "--bind",
        "127.0.0.1",
        "--dir",
        folder.path().toString(),
        "--save",
        "",
        "--appendonly",
        "yes",
        "--appendfsync",
        "always",
        // Its log is rewritten by a second process, which would take a core meanwhile.
        "--auto-aof-rewrite-percentage",
        "0");
  }

  private static RedisBenchProtocol.Scripts loadScripts(InetSocketAddress address)
      throws IOException {
    try (SocketChannel channel = SocketChannel.open(address)) {
      return new RedisBenchProtocol.Scripts(
          loadScript(channel, RedisBenchProtocol.HOLD),
          loadScript(channel, RedisBenchProtocol.RELEASE));
    }
  }

  private static String loadScript(SocketChannel channel, String script) throws IOException {
    return sendCommand(channel, "SCRIPT", "LOAD", script).split("\r\n", -1)[1];
  }

  private static String sendCommand(
      SocketChannel channel, String command, String first, String... others) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(MAX_BYTES);
    RedisBenchProtocol.writeCommand(buffer, command, first, others);
    channel.write(buffer.flip());
    buffer.clear();
    // Answers are short, and come in one piece.
    int length = channel.read(buffer);
    String response = new String(buffer.array(), 0, Math.max(0, length), ISO_8859_1);
    if (response.isEmpty() || response.startsWith("-")) {
      throw new IOException("Redis could not be prepared: " + response.strip());
    }
    return response;
  }
}
