package io.seatkeeper.server.http;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.workspace.golive.NewWorkspace;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;

/** A node that stays at an earlier feature version until a test switches it. */
public final class UnswitchedServer {
  private UnswitchedServer() {}

  public static TestServer start(Path data, int featureVersion) throws IOException {
    ServerConfig config = TestServer.config(data);
    WorkspaceKeys keys = WorkspaceKeys.random("main", Mode.TEST, new SecureRandom());
    try (Node node = Node.open(config.node(), config.fatal())) {
      node.shard().submit(Request.unkeyed(new SwitchFeatureVersion(featureVersion))).join();
      node.shard().submit(Request.unkeyed(NewWorkspace.createCommand(keys, false))).join();
    }
    // A node switches only after a backup, for which this sparse file leaves no room.
    Path filler = Files.createDirectories(data.resolve("audit")).resolve("filler");
    try (RandomAccessFile sparse = new RandomAccessFile(filler.toFile(), "rw")) {
      sparse.setLength(Files.getFileStore(data).getUsableSpace());
    }
    TestServer server =
        TestServer.reopen(config, PaymentSettings.builtIn(config.node().time()), keys);
    Files.delete(filler);
    server.awaitPersonalData();
    return server;
  }
}
