package io.seatkeeper.server.cli;

import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands that show and change where events and leaders are. */
final class PlacementCommands {
  private PlacementCommands() {}

  @Command(
      name = "shards",
      mixinStandardHelpOptions = true,
      description = {
        "Lists the logs of every node, with the last known status for unreachable nodes.",
        "Nodes at the same index of a shard have the same state hash."
      })
  static final class Shards extends AdminCommand.Subcommand {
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
      return runOnCluster(setup -> {
        System.out.println("Added " + String.join(", ", setup.addShards(count)) + ".");
        System.out.println("Quiet groups now move to even out the load; see 'admin groups'.");
        return ExitCode.OK;
      });
    }

    private int list() {
      return runOnCluster(setup -> {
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
  static final class Cells extends AdminCommand.Subcommand {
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
        names = "--accept-loss",
        description = "With --attach: gives up the cell's events that its backup lacked.")
    private boolean acceptLoss;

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
      return runOnCluster(setup -> {
        if (attach) {
          setup.attachCell(acceptLoss);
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
  static final class Groups extends AdminCommand.Subcommand {
    @Override
    public Integer call() {
      return runOnCluster(setup -> {
        System.out.printf(
            Locale.ROOT, "%-32s %-8s %-7s %s%n", "GROUP", "SHARD", "EPOCH", "MOVING TO");
        for (ShardPlacementView placement : setup.placements()) {
          String movingTo = placement.movingTo();
          System.out.printf(
              Locale.ROOT,
              "%-32s %-8s %-7d %s%n",
              placement.group(),
              placement.shard(),
              placement.epoch(),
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
  static final class Move extends AdminCommand.Subcommand {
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
      return runOnCluster(setup -> {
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
  static final class Transfer extends AdminCommand.Subcommand {
    @Option(
        names = "--shard",
        required = true,
        description = "The shard, as listed by 'admin shards'.")
    private String shard = "";

    @Option(names = "--to", required = true, paramLabel = "NODE", description = "The node's name.")
    private String target = "";

    @Override
    public Integer call() {
      return runOnCluster(setup -> {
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
  static final class Prefer extends AdminCommand.Subcommand {
    @Option(
        names = "--shard",
        required = true,
        description = "The shard, as listed by 'admin shards'.")
    private String shard = "";

    @Option(names = "--region", description = "The region. Omit it to remove the preference.")
    private String region = "";

    @Override
    public Integer call() {
      return runOnCluster(setup -> {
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
}
