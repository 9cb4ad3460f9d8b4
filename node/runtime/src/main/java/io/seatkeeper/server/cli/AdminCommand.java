package io.seatkeeper.server.cli;

import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.server.warmup.WarmUpProgress;
import java.nio.file.Path;
import java.util.Collections;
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
      AdminCommand.Cells.class,
      AdminCommand.Shards.class,
      AdminCommand.Groups.class,
      AdminCommand.Move.class,
      AdminCommand.Transfer.class,
      AdminCommand.Prefer.class,
      AdminCommand.Drain.class,
      AdminCommand.WarmUp.class,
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
      } catch (PeerUnreachableException | PeerRefusedException e) {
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
      return runOnCluster(
          setup -> {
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
      return runOnCluster(
          setup -> {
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
      return runOnCluster(
          setup -> {
            ClusterStatusTableFormatter.formatMembers(ObservedCluster.of(setup))
                .forEach(System.out::println);
            return ExitCode.OK;
          });
    }
  }

  @Command(
      name = "shards",
      mixinStandardHelpOptions = true,
      description = {
        "Lists the logs of every node, with the last known status for unreachable nodes.",
        "Nodes at the same index of a shard have the same state hash."
      })
  static final class Shards extends Subcommand {
    @Option(
        names = "--add",
        arity = "0..1",
        fallbackValue = "1",
        paramLabel = "NUMBER",
        description =
            "Adds one shard, or this many, while sales continue. Shards cannot be removed.")
    private @Nullable Integer add;

    @Override
    public Integer call() {
      return add == null ? list() : add(add);
    }

    private int add(int count) {
      NumberBounds.check("--add", count, 1, NodeIdentity.MAX_SHARDS - 1);
      return runOnCluster(
          setup -> {
            System.out.println("Added " + String.join(", ", setup.addShards(count)) + ".");
            System.out.println("Quiet groups now move to even out the load; see 'admin groups'.");
            return ExitCode.OK;
          });
    }

    private int list() {
      return runOnCluster(
          setup -> {
            ObservedCluster cluster = ObservedCluster.of(setup);
            ClusterStatusTableFormatter.formatShards(cluster).forEach(System.out::println);
            setup.pendingShards(cluster.nodes().getFirst()).forEach(System.out::println);
            return ExitCode.OK;
          });
    }
  }

  @Command(
      name = "cells",
      mixinStandardHelpOptions = true,
      description =
          "Lists the cluster's cells, retires or removes one, or attaches a restored one.")
  static final class Cells extends Subcommand {
    private static final String ROW = "%-16s %-7s %-8s %-20s %s%n";

    @Option(
        names = "--remove",
        paramLabel = "CELL",
        description = "Removes a cell that has no events. Retire it or stop its nodes first.")
    private @Nullable String removed;

    @Option(names = "--force", description = "With --remove: gives up the cell's events for good.")
    private boolean force;

    @Option(
        names = "--attach",
        description = "Reconnects this cell to the others after a restore or a recovery.")
    private boolean attach;

    @Option(
        names = "--retire",
        paramLabel = "CELL",
        description = "Moves a cell's events to others in its region, and shows the progress.")
    private @Nullable String retired;

    @Option(names = "--cancel", description = "With --retire: lets the cell take events again.")
    private boolean cancel;

    @Override
    public Integer call() {
      if (Collections.frequency(List.of(attach, removed != null, retired != null), true) > 1
          || (cancel && retired == null)) {
        throw new CommandException(
            ExitCode.USAGE, "Use one of --attach, --remove and --retire. --cancel needs --retire.");
      }
      return runOnCluster(
          setup -> {
            if (attach) {
              setup.attachCell();
              System.out.println("The cell is attached.");
            } else if (retired != null) {
              System.out.println(setup.retireCell(retired, !cancel));
            } else if (removed == null) {
              print(setup.hellos().getFirst().cells());
            } else {
              setup.removeCell(removed, force);
              System.out.println("Removed the cell " + removed + ".");
            }
            return ExitCode.OK;
          });
    }

    private static void print(CellDirectory cells) {
      if (cells.isEmpty()) {
        System.out.println("The cluster is one cell. To add another, see docs/operators/cells.md.");
        return;
      }
      System.out.printf(Locale.ROOT, ROW, "CELL", "NUMBER", "STATE", "REGIONS", "NODES");
      for (Cell cell : cells.all()) {
        String state =
            cell.number() == Cell.PRIMARY ? "primary" : cell.active() ? "active" : "joining";
        System.out.printf(
            Locale.ROOT,
            ROW,
            cell.name(),
            cell.number(),
            state,
            String.join(",", cell.regions()),
            String.join(",", cell.addresses()));
      }
    }
  }

  @Command(
      name = "groups",
      mixinStandardHelpOptions = true,
      description = "Lists which placement group is on which shard, and which are moving.")
  static final class Groups extends Subcommand {
    @Override
    public Integer call() {
      return runOnCluster(
          setup -> {
            System.out.printf(
                Locale.ROOT, "%-32s %-8s %-7s %s%n", "GROUP", "SHARD", "EPOCH", "MOVING TO");
            for (ShardPlacementView each : setup.placements()) {
              String movingTo = each.movingTo();
              System.out.printf(
                  Locale.ROOT,
                  "%-32s %-8s %-7d %s%n",
                  each.group(),
                  each.shard(),
                  each.epoch(),
                  movingTo == null ? "-" : movingTo);
            }
            return ExitCode.OK;
          });
    }
  }

  @Command(
      name = "move",
      mixinStandardHelpOptions = true,
      description = {
        "Moves a placement group to another shard or cell while sales continue, and waits for the"
            + " move to finish.",
        "Buyers wait briefly; nothing is lost. An event's group is the part of its key before the"
            + " dot, or the whole key."
      })
  static final class Move extends Subcommand {
    @Option(
        names = "--group",
        required = true,
        description = "The group, as listed by 'admin groups'.")
    private String group = "";

    @Option(names = "--to", paramLabel = "SHARD", description = "The target shard.")
    private String target = "";

    @Option(names = "--to-cell", paramLabel = "CELL", description = "The target cell, instead.")
    private String cell = "";

    @Override
    public Integer call() {
      if (target.isEmpty() == cell.isEmpty()) {
        throw new CommandException(ExitCode.USAGE, "Use either --to SHARD or --to-cell CELL.");
      }
      return runOnCluster(
          setup -> {
            if (cell.isEmpty()) {
              setup.move(group, target);
              System.out.println("Group " + group + " is on " + target + " now.");
            } else {
              System.out.println("Moving. If this is interrupted, repeat it to learn the outcome.");
              setup.moveToCell(group, cell);
              System.out.println("Group " + group + " is in the cell " + cell + " now.");
            }
            return ExitCode.OK;
          });
    }
  }

  @Command(
      name = "transfer",
      mixinStandardHelpOptions = true,
      description = "Transfers the leadership of a shard to another node.")
  static final class Transfer extends Subcommand {
    @Option(
        names = "--shard",
        required = true,
        description = "The shard, as listed by 'admin shards'.")
    private String shard = "";

    @Option(names = "--to", required = true, paramLabel = "NODE", description = "The node's name.")
    private String target = "";

    @Override
    public Integer call() {
      return runOnCluster(
          setup -> {
            setup.transferLeadership(shard, target);
            System.out.println(target + " leads " + shard + " now.");
            return ExitCode.OK;
          });
    }
  }

  @Command(
      name = "prefer",
      mixinStandardHelpOptions = true,
      description = "Keeps the leader of a shard in a region, whenever a node there is available.")
  static final class Prefer extends Subcommand {
    @Option(
        names = "--shard",
        required = true,
        description = "The shard, as listed by 'admin shards'.")
    private String shard = "";

    @Option(names = "--region", description = "The region. Omit it to remove the preference.")
    private String region = "";

    @Override
    public Integer call() {
      return runOnCluster(
          setup -> {
            setup.preferRegion(shard, region);
            System.out.println(
                shard
                    + (region.isEmpty()
                        ? " has no preferred leader region."
                        : " prefers a leader in " + region + "."));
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
      return runOnCluster(
          setup -> {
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
      NodeConfig node = Configuration.read(config).overriddenBy(data, null, null, null).node();
      LocalNodeClient client = LocalNodeClient.forDataDirectory(node.dataDirectory());
      boolean ready =
          WarmUpProgress.startAndAwait(
              (method, path) -> client.send(method, path, null), node.time(), System.out::println);
      return ready ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    }
  }
}
