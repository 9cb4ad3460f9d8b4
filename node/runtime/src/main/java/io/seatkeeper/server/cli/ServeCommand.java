package io.seatkeeper.server.cli;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.raft.ListenCheck;
import io.seatkeeper.replication.raft.ListenException;
import io.seatkeeper.replication.storage.ScratchFolder;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.cli.exit.FatalExit;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.gateway.GatewayConfig;
import io.seatkeeper.server.gateway.GatewayServer;
import io.seatkeeper.server.http.RollbackCheck;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.keys.PrivateFile;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.systemd.SystemdNotifier;
import io.seatkeeper.server.telemetry.LogFormat;
import io.seatkeeper.server.warmup.WarmUpTask;
import java.io.Console;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a node until it is told to stop. */
@Command(
    name = "serve",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs a node. The first start on a data directory creates a workspace and prints its keys,"
          + " once. Live keys are printed only to a terminal, and otherwise written to a file.",
      "SIGTERM and Ctrl-C shut it down gracefully: it completes the requests in progress and closes"
          + " its log.",
      "Options override the configuration file, which docs/operators/configuration.md describes."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:shut down gracefully",
      "2:a setting is invalid, or a port cannot be bound",
      "3:the data directory cannot be opened, the disk failed, or a peer certificate is invalid",
      "4:the log closed unexpectedly, or has an entry that this build cannot apply",
      "5:the node made no progress",
      "6:the state differed from the log's checkpoint",
      "7:as 6, and there is no other node to copy the state from: an operator must decide"
    })
public final class ServeCommand implements Callable<Integer> {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The node's data directory (default: ./data).")
  private @Nullable Path data;

  @Option(names = "--port", description = "The HTTP port (default: 8080); 0 for any free port.")
  private @Nullable Integer port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description = "The address it listens on (default: 127.0.0.1, this machine only).")
  private @Nullable String host;

  @Option(names = "--config", paramLabel = "FILE", description = "The configuration file.")
  private @Nullable Path config;

  @Option(
      names = "--keys-file",
      paramLabel = "FILE",
      description =
          "Writes the first start's keys to a file that only you can read, and does not print"
              + " them.")
  private @Nullable Path keysFile;

  @Option(
      names = "--check",
      description =
          "Validates the configuration and every file that it names, reports errors, and exits."
              + " Opens and changes nothing; uses the exit codes below.")
  private boolean check;

  @Option(
      names = "--stop-with-parent",
      hidden = true,
      description = "Stops when standard input ends: for programs that start nodes.")
  private boolean stopWithParent;

  @Option(
      names = "--pages",
      paramLabel = "FOLDER",
      hidden = true,
      description = "Serves the pages from this folder, for developers who edit them.")
  private @Nullable Path pages;

  @Override
  public Integer call() throws InterruptedException {
    Configuration configuration = Configuration.read(config, data, host, port, keysFile);
    if (check) {
      ConfigurationCheck.check(configuration);
      System.out.println("The configuration is valid.");
      return ExitCode.OK;
    }
    if (pages != null
        && (configuration.gateway() != null || !Files.isDirectory(pages.resolve("shop")))) {
      throw new CommandException(
          ExitCode.USAGE,
          "--pages requires a data node, and must name the pages' source folder:"
              + " web/pages/src/main/resources/page.");
    }
    configuration.logFormat().activate(configuration.telemetry().node());
    requirePorts(configuration);
    return configuration.gateway() == null
        ? serveDataNode(configuration)
        : serveGateway(configuration, configuration.gateway());
  }

  /** Runs before the log is opened, so that an unreachable node never becomes leader. */
  private static void requirePorts(Configuration configuration) {
    ClusterConfig cluster = configuration.node().cluster();
    try (ListenCheck check = new ListenCheck()) {
      check.reserve(configuration.host(), configuration.port(), "'host' or 'port'");
      if (configuration.https() != null) {
        check.reserve(configuration.host(), configuration.https().port(), "'http.tls.port'");
      }
      InetSocketAddress metrics = configuration.metricsAddress().configured();
      if (metrics != null) {
        check.reserve(metrics.getHostString(), metrics.getPort(), "'metrics.address'");
      }
      if (cluster != null && configuration.gateway() == null) {
        check.reserve(
            cluster.listenHost(), cluster.port(), "'cluster.address' or 'cluster.listen'");
        check.reserve(
            cluster.listenHost(),
            configuration.gatewayPort(),
            "'cluster.gateway-port' or 'cluster.listen'");
      }
    } catch (ListenException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private int serveDataNode(Configuration configuration) throws InterruptedException {
    SystemdNotifier systemd = systemdNotifier();
    FatalExit fatalExit = createFatalExit(configuration, systemd);
    SeatkeeperServer server = start(configuration, fatalExit);
    WarmUpTask warmUp = WarmUpTask.start(server, configuration.warmUp());
    addShutdownHook(
        () -> {
          try (warmUp) {
            warmUp.cancel();
            server.close();
          }
        },
        fatalExit,
        systemd);
    configuration.metricsAddress().open(server.metricsPort(), configuration.port());
    if (configuration.backup() != null) {
      server.startBackup(configuration.backup(), configuration.telemetry().node());
    }
    if (pages != null) {
      server.watchPageSources(pages);
    }
    systemd.notifyReady(server::isLive, server::statusLine);
    return serveUntilStopped(configuration.host(), server.port());
  }

  private static FatalExit createFatalExit(Configuration configuration, SystemdNotifier systemd) {
    return new FatalExit(
        configuration.exitDelayMillis(), configuration.logFormat() == LogFormat.TEXT, systemd);
  }

  private static SystemdNotifier systemdNotifier() {
    return SystemdNotifier.of(System.getenv(), ProcessHandle.current().pid());
  }

  private int serveGateway(Configuration configuration, GatewayConfig config)
      throws InterruptedException {
    GatewayServer server;
    try {
      server = GatewayServer.start(config);
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    SystemdNotifier systemd = systemdNotifier();
    addShutdownHook(server::close, createFatalExit(configuration, systemd), systemd);
    configuration.metricsAddress().open(server.metricsPort(), configuration.port());
    systemd.notifyReady(() -> true, server::statusLine);
    return serveUntilStopped(configuration.host(), server.port());
  }

  private int serveUntilStopped(String listening, int itsPort) throws InterruptedException {
    CountDownLatch stopSignal = new CountDownLatch(1);
    System.out.println(NodeProcess.READY + "http://" + displayHost(listening) + ":" + itsPort);
    if (stopWithParent) {
      Thread.ofPlatform().name("parent watch").daemon().start(() -> awaitEndOfInput(stopSignal));
    }
    stopSignal.await();
    return ExitCode.OK;
  }

  private static SeatkeeperServer start(Configuration configuration, FatalExit fatalExit)
      throws InterruptedException {
    try {
      // A restore may have been killed just before its end.
      ScratchFolder.deleteAbandoned(configuration.node().dataDirectory());
      if (configuration.backup() != null) {
        new RollbackCheck(configuration.node(), configuration.backup().folder()).run();
      }
      return SeatkeeperServer.start(
          new ServerConfig(
              configuration.node(),
              configuration.host(),
              configuration.port(),
              configuration.workspace(),
              configuration.mode(),
              configuration.http(),
              configuration.limits(),
              configuration.origins(),
              configuration.retries(),
              configuration.telemetry(),
              fatalExit,
              configuration.gatewayPort(),
              configuration.https(),
              configuration.mail()),
          StripeProvider.settings(configuration.stripe(), configuration.node().scheduler()),
          configuration.integrations(),
          keys -> outputKeys(keys, keysFileFor(keys, configuration)));
    } catch (NodeStartException e) {
      throw new CommandException(exitCodeOf(e), String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private static int exitCodeOf(NodeStartException failure) {
    if (failure.getCause() instanceof ListenException) {
      return ExitCode.USAGE;
    }
    return failure.isPermanent() ? ExitCode.NEEDS_OPERATOR : ExitCode.of(failure.reason());
  }

  private static void addShutdownHook(
      Runnable closer, FatalExit fatalExit, SystemdNotifier systemd) {
    Runtime.getRuntime()
        .addShutdownHook(
            Thread.ofPlatform()
                .name("orderly end")
                .unstarted(() -> {
                  systemd.notifyStopping("shutting down");
                  Runtime.getRuntime().halt(close(closer, fatalExit));
                }));
  }

  private static int close(Runnable closer, FatalExit fatalExit) {
    try {
      closer.run();
      return fatalExit.exitCode();
    } catch (RuntimeException e) {
      System.err.println("seatkeeper: the node did not shut down cleanly: " + e);
      return ExitCode.BROKEN;
    }
  }

  /**
   * The file for a new workspace's keys; null to print them. Redirected output may end up in
   * shipped logs, so it gets only test keys, which scripts read there. The journal gets none.
   */
  private static @Nullable Path keysFileFor(WorkspaceKeys keys, Configuration configuration) {
    boolean isTerminal =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    boolean mayPrint =
        isTerminal
            || (keys.mode() == Mode.TEST && !SystemdNotifier.isOutputJournal(System.getenv()));
    return configuration.keysFile() != null || mayPrint
        ? configuration.keysFile()
        : configuration.node().dataDirectory().toAbsolutePath().resolve("keys");
  }

  /** Outputs a new workspace's keys; on failure returns false, and the next start retries. */
  private static boolean outputKeys(WorkspaceKeys keys, @Nullable Path file) {
    if (file == null) {
      System.out.println("The keys of this node, shown this once:");
      System.out.println("  secret key  " + keys.secretKey() + "  (everything; for your servers)");
      System.out.println("  public key  " + keys.publicKey() + "  (look and hold; for browsers)");
      return true;
    }
    try {
      writePrivately(file, "secret: " + keys.secretKey() + "\npublic: " + keys.publicKey() + "\n");
      System.out.println("The keys of this node are in " + file + ".");
      return true;
    } catch (IOException e) {
      System.err.println(
          "seatkeeper: the keys cannot be written to "
              + (file + ": " + e.getMessage())
              + ". Correct keys-file and start again: the next start writes them.");
      return false;
    }
  }

  private static void writePrivately(Path file, String text) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("it is a directory");
    }
    PrivateFile.write(file, text);
  }

  private static String displayHost(String host) {
    return switch (host) {
      case "127.0.0.1", "0.0.0.0", "::", "::1" -> "localhost";
      default -> host.indexOf(':') < 0 ? host : "[" + host + "]";
    };
  }

  private static void awaitEndOfInput(CountDownLatch stopSignal) {
    try {
      while (System.in.read() >= 0) {
        // What the parent says does not matter, only that it is there.
      }
    } catch (IOException _) {
      // The parent is gone just as well.
    }
    stopSignal.countDown();
  }
}
