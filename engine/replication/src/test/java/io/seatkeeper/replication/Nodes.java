package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.testsupport.NodeFiles;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.ratis.server.raftlog.segmented.HangingDisk;

/** What the tests of nodes share. */
public final class Nodes {
  /** Only what never comes about takes so long, however busy the machine is. */
  public static final long TIMEOUT_SECONDS = 60;

  /** Snapshots and checkpoints only where a test asks for them. */
  public static final Maintenance RARE_MAINTENANCE =
      new Maintenance(1_000_000, 1L << 40, 1_000_000, 1_000_000, 1000, 100);

  /** Those of one test: others run at the same time, on other threads. */
  private static final ThreadLocal<List<String>> BROKEN =
      ThreadLocal.withInitial(CopyOnWriteArrayList::new);

  static {
    // With it, a node closes without waiting a second for the Raft library.
    HangingDisk.watch();
  }

  private Nodes() {}

  /** Opens a node over ledgers that must not break. */
  public static Node open(Path directory) {
    return open(config(directory));
  }

  static Node open(NodeConfig config) {
    List<String> broken = BROKEN.get();
    return Node.open(config, (stop, cause) -> broken.add(stop.line()), LedgerState.FACTORY);
  }

  /** Fails when a node that was opened here, on this thread, has broken since the last call. */
  public static void assertNoFatalErrors() {
    List<String> broken = BROKEN.get();
    BROKEN.remove();
    assertThat(broken).isEmpty();
  }

  static NodeConfig config(Path directory) {
    return NodeConfig.in(directory).withMaintenance(RARE_MAINTENANCE);
  }

  public static Request book(String order) {
    return Request.unkeyed(
        new BookObjects(0, order, "", List.of(Selection.of(1, 1)), ChannelAccess.GENERAL));
  }

  static Request hold(long token, long deadlineLogMillis) {
    return Request.unkeyed(
        new HoldObjects(
            new TokenLease(token, "arena", deadlineLogMillis, "buyer"),
            List.of(Selection.of(1, 1)),
            ChannelAccess.GENERAL));
  }

  public static Reply submit(Node node, Request request) {
    return get(node.shard().submit(request));
  }

  /** Books {@code count} orders, one after the other. */
  static void bookAll(Node node, String prefix, int count) {
    for (int order = 0; order < count; order++) {
      submit(node, book(prefix + order));
    }
  }

  public static Map<String, Long> orders(Node node) {
    return node.shard().read(LedgerView::orders);
  }

  public static <T> T get(CompletableFuture<T> future) {
    try {
      return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError("no answer", e);
    }
  }

  /** Polls until a condition holds. */
  public static void await(String what, BooleanSupplier condition) {
    Until.holds(what, Duration.ofSeconds(TIMEOUT_SECONDS), condition);
  }

  /**
   * Sells an order. On a busy machine a leader may be missed at any time: who hears so is to ask
   * again.
   */
  static void sell(Shard shard, String order) {
    await(order + " is sold in " + shard.name(), () -> isSold(shard, order));
  }

  private static boolean isSold(Shard shard, String order) {
    try {
      get(shard.submit(Cluster.book(order)));
      return true;
    } catch (AssertionError e) {
      if (NodeHealth.rootCause(e) instanceof ShardUnavailableException) {
        return false;
      }
      throw e;
    }
  }

  /** Waits until a node says that it waits for no vote, and that one more machine can be lost. */
  static void awaitVotes(Node node, String what) {
    await(
        "one more can be lost: " + what,
        () ->
            node.quorumStatuses().stream()
                .allMatch(log ->
                    log.hasLeader() && log.voteAwaited() == null && log.tolerableFailures() == 1));
  }

  /** Copies a data directory as a crash would leave it. A node that runs may rename files in it. */
  public static Path crashImage(Path directory, Path target) {
    try {
      while (!isCopied(directory, target)) {
        DurableFiles.deleteTree(target);
      }
      return target;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isCopied(Path directory, Path target) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        Path copy = target.resolve(directory.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
      return true;
    } catch (NoSuchFileException | UncheckedIOException e) {
      return false;
    }
  }

  /** The files under a directory whose names match a regular expression, in order. */
  public static List<Path> files(Path directory, String name) {
    return NodeFiles.named(directory, name);
  }

  /** Changes one byte of a file. */
  static void flip(Path file, long position, int bits) {
    try {
      byte[] bytes = Files.readAllBytes(file);
      bytes[(int) position] ^= (byte) bits;
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
