package io.seatkeeper.testbed.years;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.testbed.http.BlockingApiClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The measured process: a server with default settings and adjustable time. It takes one
 * instruction per line of standard input, and stops when that ends.
 */
final class YearsNode {
  /** Followed by a plan. Its result is the clock's offset at the end of the history. */
  static final String WRITE = "write ";

  /** Its result is the number of events with open returns. */
  static final String RETURNS = "returns";

  /** Followed by a duration. */
  static final String ADVANCE = "advance ";

  /** Its result is the heap's size in bytes after a full collection. */
  static final String HEAP = "heap";

  /** Begins the line that ends the start, or an instruction. Other lines report progress. */
  static final String RESULT = "result ";

  /** The file in the node's folder with its secret key. */
  static final String KEY_FILE = "secret-key";

  private YearsNode() {}

  /** Takes the node's folder, and how far its time is ahead of the machine's. */
  public static void main(String[] arguments) {
    try {
      serve(Path.of(arguments[0]), Duration.parse(arguments[1]));
      System.exit(ExitCode.OK);
    } catch (Exception e) {
      fail(e.toString(), e);
    }
  }

  private static void serve(Path folder, Duration offset)
      throws IOException, InterruptedException, ExecutionException, ReflectiveOperationException {
    AdjustableTime time = new AdjustableTime();
    time.advance(offset);
    ServerConfig defaults =
        ServerConfig.in(folder.resolve("data"), (stop, cause) -> fail(stop.line(), cause));
    ServerConfig config = defaults.onPort(0).withNode(defaults.node().withTime(time));
    YearsClock clock = new YearsClock(time, config.node().scheduler());
    // Not closed after a failure, which would wait for whatever has failed.
    SeatkeeperServer server = SeatkeeperServer.start(config);
    WorkspaceKeys keys = server.freshKeys();
    if (keys != null) {
      Files.writeString(folder.resolve(KEY_FILE), keys.secretKey());
      server.keysTold();
    }
    URI url = URI.create("http://" + config.host() + ":" + server.port());
    System.out.println(RESULT + url);
    BlockingApiClient client =
        new BlockingApiClient(url, Files.readString(folder.resolve(KEY_FILE)));
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.startsWith(WRITE)) {

        HistoryPlan plan = HistoryPlan.decode(line.substring(WRITE.length()));
        new HistoryWriter(nodeOf(server), clock, client, plan, System.out::println).write();
        System.out.println(RESULT + clock.offset());
      } else if (line.startsWith(ADVANCE)) {
        clock.advanceAndRunTasks(Duration.parse(line.substring(ADVANCE.length())));
        System.out.println(RESULT);
      } else if (line.equals(RETURNS)) {
        System.out.println(RESULT + nodeOf(server).shard().read(YearsNode::countEventsWithReturns));
      } else if (line.equals(HEAP)) {
        System.out.println(RESULT + liveHeapBytes());
      } else {
        throw new IOException("Unknown instruction: " + line);
      }
    }
    server.close();
  }

  /** The server does not publish its logs, and a benchmark is no reason to change that. */
  private static Node nodeOf(SeatkeeperServer server) throws ReflectiveOperationException {
    Method accessor = SeatkeeperServer.class.getDeclaredMethod("node");
    accessor.setAccessible(true);
    return (Node) accessor.invoke(server);
  }

  /** Read from the collection itself: current usage also counts new allocation buffers. */
  private static long liveHeapBytes() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }

  private static void fail(String reason, @Nullable Throwable cause) {
    if (cause != null) {
      cause.printStackTrace(System.err);
    }
    System.out.println(reason);
    Runtime.getRuntime().halt(ExitCode.BROKEN);
  }

  private static long countEventsWithReturns(ShardView view) {
    return view.residentEvents().stream().filter(event -> !event.returnOffers().isEmpty()).count();
  }
}
