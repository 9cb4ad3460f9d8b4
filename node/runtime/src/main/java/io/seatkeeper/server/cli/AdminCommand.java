package io.seatkeeper.server.cli;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeSandboxCheck;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.warmup.WarmUpProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The operator's commands for managing a cluster. */
@Command(
    name = "admin",
    mixinStandardHelpOptions = true,
    description =
        "Bootstraps clusters, joins nodes to them, and shows and changes what runs where.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      AdminCommand.Init.class,
      AdminCommand.Join.class,
      ClusterAutoJoinCommand.class,
      DataDirectoryMovedCommand.class,
      DroppedLogEntriesCommand.class,
      AdminCommand.Members.class,
      PlacementCommands.Cells.class,
      PlacementCommands.Shards.class,
      PlacementCommands.Groups.class,
      PlacementCommands.Move.class,
      PlacementCommands.Transfer.class,
      PlacementCommands.Prefer.class,
      AdminCommand.Drain.class,
      AdminCommand.WarmUp.class,
      AdminCommand.TestStripe.class,
      UpgradeCommand.class,
      FeatureVersionCommand.class,
      KeysCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      RestoredClusterCommands.Reconcile.class,
      RestoredClusterCommands.Promote.class,
      RestoreCommand.Drill.class,
      RecoverCommand.class,
      ReplaceNodeCommand.class,
      RemoveNodeCommand.class,
      LaterSalesCommand.class
    })
public final class AdminCommand implements Runnable {
  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "a command is missing");
  }

  /** The base of subcommands that read a node's configuration file. */
  abstract static class Subcommand implements Callable<Integer> {
    @Option(
        names = "--config",
        required = true,
        paramLabel = "FILE",
        description = "The node's configuration file, with a section 'cluster'.")
    private @Nullable Path config;

    Configuration configuration() {
      return Configuration.read(config);
    }

    NodeConfig nodeConfig() {
      return configuration().node();
    }

    /** Runs an action against the cluster and maps its failures to exit codes. */
    int runOnCluster(ToIntFunction<ClusterSetup> action) {
      NodeConfig node = nodeConfig();
      if (node.cluster() == null) {
        throw new CommandException(
            ExitCode.USAGE,
            config
                + " has no section 'cluster': this node is standalone. To make it the first node of"
                + " a cluster, see docs/operators/cluster.md.");
      }
      try (ClusterSetup setup = new ClusterSetup(node)) {
        return action.applyAsInt(setup);
      } catch (PeerUnreachableException | PeerRejectedException e) {
        throw new CommandException(ExitCode.NOT_VERIFIED, String.valueOf(e.getMessage()), e);
      } catch (NodeStartException e) {
        throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
      } catch (StorageException e) {
        throw new CommandException(ExitCode.BROKEN, e.operatorMessage(true), e);
      }
    }
  }

  @Command(
      name = "init",
      mixinStandardHelpOptions = true,
      description = "Initialises an empty data directory as the first node of a new cluster.")
  static final class Init extends Subcommand {
    @Option(
        names = "--shards",
        defaultValue = "1",
        description =
            "Number of shards for events; 'admin shards --add' adds more (default:"
                + " ${DEFAULT-VALUE}).")
    private int shards;

    @Override
    public Integer call() {
      NumberBounds.check("--shards", shards, 1, NodeIdentity.MAX_SHARDS);
      return runOnCluster(setup -> {
        NodeIdentity identity = setup.init(shards);
        System.out.println("Founded cluster " + identity.cluster() + ".");
        System.out.println("Start its first node: seatkeeper serve --config FILE");
        return ExitCode.OK;
      });
    }
  }

  @Command(
      name = "join",
      mixinStandardHelpOptions = true,
      description = {
        "Initialises an empty data directory as an additional node of the seeds' cluster.",
        "Writes nothing if no seed responds."
      })
  static final class Join extends Subcommand {
    @Override
    public Integer call() {
      return runOnCluster(setup -> {
        NodeIdentity identity = setup.join();
        System.out.println("Joined cluster " + identity.cluster() + ".");
        if (identity.isFounder()) {
          System.out.println(
              "This is the first node of a new cell. Read the limits in docs/operators/cells.md"
                  + " before you start it.");
        }
        System.out.println("Start the node: seatkeeper serve --config FILE");
        return ExitCode.OK;
      });
    }
  }

  @Command(
      name = "members",
      mixinStandardHelpOptions = true,
      description = {
        "Lists the nodes, including unreachable ones, and which are voters.",
        "Also shows how many voters each log can lose."
      })
  static final class Members extends Subcommand {
    @Override
    public Integer call() {
      return runOnCluster(setup -> {
        ClusterStatusTableFormatter.formatMembers(ObservedCluster.of(setup))
            .forEach(System.out::println);
        return ExitCode.OK;
      });
    }
  }

  @Command(
      name = "drain",
      mixinStandardHelpOptions = true,
      description = {
        "Makes a node transfer its leaderships and report not ready, so that load balancers send it"
            + " no new requests.",
        "The node keeps serving requests. A restart or --end ends the drain."
      })
  static final class Drain extends Subcommand {
    @Option(
        names = "--node",
        paramLabel = "NODE",
        description = "The node's name (default: the node of the configuration file).")
    private @Nullable String node;

    @Option(names = "--end", description = "Ends the drain: the node accepts work again.")
    private boolean end;

    @Override
    public Integer call() {
      return runOnCluster(setup -> {
        String name = Objects.requireNonNullElse(node, setup.nodeName());
        setup.drain(name, !end);
        System.out.println(name + (end ? " is no longer drained." : " can be stopped."));
        return ExitCode.OK;
      });
    }
  }

  @Command(
      name = "warm-up",
      mixinStandardHelpOptions = true,
      description = "Warms up all nodes for a sale, and waits. Exits with 1 unless all are ready.")
  static final class WarmUp implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", description = "A local node's configuration.")
    private @Nullable Path config;

    @Option(names = "--data", paramLabel = "DIR", description = "Or its data (default: ./data).")
    private @Nullable Path data;

    @Override
    public Integer call() throws InterruptedException {
      NodeConfig node = Configuration.read(config, data, null, null, null).node();
      LocalNodeClient client = LocalNodeClient.forDataDirectory(node.dataDirectory());
      boolean ready =
          WarmUpProgress.startAndAwait(
              (method, path) -> client.send(method, path, null), node.time(), System.out::println);
      return ready ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    }
  }

  @Command(
      name = "test-stripe",
      mixinStandardHelpOptions = true,
      description = {
        "Pays and refunds in your Stripe sandbox with cards and each payment method.",
        "Needs no node. Exits with 1 if Stripe does not behave as Seatkeeper expects."
      })
  static final class TestStripe implements Callable<Integer> {
    private static final int MAX_WAIT_SECONDS = 3600;
    private static final String CARD = "card";

    @Spec private @Nullable CommandSpec spec;

    @Option(
        names = "--keys",
        required = true,
        paramLabel = "FILE",
        description = "A file with the lines 'secret: sk_test_...' and 'publishable: pk_test_...'.")
    private @Nullable Path keys;

    @Option(
        names = "--methods",
        split = ",",
        paramLabel = "METHOD",
        description = "Such as ideal,paypal, or only card (default: all that the account has).")
    private @Nullable List<String> methods;

    @Option(
        names = "--currency",
        defaultValue = "EUR",
        paramLabel = "CODE",
        description = "For cards, and each method that takes it (default: ${DEFAULT-VALUE}).")
    private String currency = "";

    @Option(
        names = "--wait-seconds",
        paramLabel = "N",
        description = "Prints each redirect's URL, and waits this long for you to approve it.")
    private int waitSeconds;

    @Option(
        names = "--stand-in",
        paramLabel = "URL",
        description = "A fake to call instead of Stripe.")
    private String standIn = "";

    @Override
    public Integer call() throws InterruptedException {
      NumberBounds.check("--wait-seconds", waitSeconds, 0, MAX_WAIT_SECONDS);
      String code = currency.toUpperCase(Locale.ROOT);
      if (Currencies.decimals(code) < 0) {
        throw new CommandException(
            ExitCode.USAGE, "--currency must be an ISO 4217 code, such as EUR.");
      }
      List<PaymentMethod> chosenMethods =
          methods == null
              ? null
              : methods.stream()
                  .filter(name -> !name.equals(CARD))
                  .distinct()
                  .map(TestStripe::parse)
                  .toList();
      return prepare().run(chosenMethods, code, Duration.ofSeconds(waitSeconds))
          ? ExitCode.OK
          : ExitCode.NOT_VERIFIED;
    }

    private static PaymentMethod parse(String name) {
      PaymentMethod method = PaymentMethod.fromApiName(name);
      if (method == null) {
        throw new CommandException(
            ExitCode.USAGE,
            "--methods takes card, " + PaymentMethod.apiNames() + "; not '" + name + "'.");
      }
      return method;
    }

    private StripeSandboxCheck prepare() {
      try {
        return new StripeSandboxCheck(
            StripeSettings.of(StripeKeys.read(Objects.requireNonNull(keys))).withFake(standIn),
            new Scheduler(TimeSource.SYSTEM),
            Objects.requireNonNull(spec).commandLine().getOut()::println);
      } catch (IOException e) {
        // The argument is not repeated, because it may be a key.
        throw new CommandException(
            ExitCode.USAGE, "--keys must name a readable file that contains the keys.", e);
      } catch (IllegalArgumentException e) {
        throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
      }
    }
  }
}
