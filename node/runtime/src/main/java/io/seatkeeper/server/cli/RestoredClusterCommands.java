package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.EventChangeConflict;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.PendingEventChange;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.PendingSale;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.PendingSalePage;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.ReconciliationRequest;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.ReconciliationResult;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.RestoreStatus;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.SaleConflict;
import io.seatkeeper.server.restore.records.EventChange;
import io.seatkeeper.server.restore.records.LaterEventChanges.LaterCapacity;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands that follow a restore. They talk to the node that runs on this machine. */
final class RestoredClusterCommands {
  private static final String ROUTE = "/v1/restore";

  /** A hundred thousand orders take a while. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private RestoredClusterCommands() {}

  @Command(
      name = "reconcile",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {
        "Lists, applies or discards the orders, bookings and events that changed after the restore"
            + " point.",
        "Safe to repeat. Only an event's cancellation moves money."
      },
      exitCodeListHeading = "%nExit codes:%n",
      exitCodeList = {
        "0:listed, or all chosen items were decided",
        "1:some are in conflict, or the node does not respond",
        "2:invalid usage"
      })
  static final class Reconcile extends AdminCommand.Subcommand {
    @Option(names = "--apply", description = "Gives them their state at the end of the backup.")
    private boolean apply;

    @Option(
        names = "--discard",
        description = "Keeps the restored state, and releases their seats.")
    private boolean discard;

    @Option(
        names = "--event",
        paramLabel = "KEY",
        description = "Decides only those of this event.")
    private @Nullable String event;

    @Option(
        names = "--order",
        paramLabel = "REFERENCE",
        description = "Decides only this one; can be repeated.")
    private @Nullable List<String> orders;

    @Option(
        names = "--change",
        paramLabel = "CHANGE",
        description =
            "Decides only this change of events: date, venue, capacity, cancellation or deletion;"
                + " can be repeated.")
    private @Nullable List<String> changes;

    @Override
    public Integer call() throws InterruptedException {
      if (apply && discard) {
        throw new CommandException(ExitCode.USAGE, "--apply and --discard cannot be combined.");
      }
      if (!apply && !discard && isFiltered()) {
        throw new CommandException(
            ExitCode.USAGE, "--event, --order and --change require --apply or --discard.");
      }
      LocalNodeClient node = LocalNodeClient.forDataDirectory(nodeConfig().dataDirectory());
      return apply || discard ? applyOrDiscard(node) : listPendingSales(node);
    }

    private boolean isFiltered() {
      return event != null || orders != null || changes != null;
    }

    private int applyOrDiscard(LocalNodeClient node) throws InterruptedException {
      String request =
          Json.type(ReconciliationRequest.class)
              .toJson(
                  new ReconciliationRequest(apply ? "apply" : "discard", event, orders, changes));
      ReconciliationResult result =
          Json.type(ReconciliationResult.class)
              .fromJson(node.send("POST", ROUTE + "/reconciliations", request, TIMEOUT));
      for (SaleConflict conflict : result.conflicts()) {
        System.out.println(
            conflict.event() + " " + printable(conflict.order() + ": " + conflict.reason()));
      }
      List<EventChangeConflict> eventConflicts =
          Objects.requireNonNullElse(result.eventConflicts(), List.of());
      for (EventChangeConflict conflict : eventConflicts) {
        System.out.println(
            conflict.event() + " " + conflict.change() + ": " + printable(conflict.reason()));
      }
      boolean allDecided = result.conflicts().isEmpty() && eventConflicts.isEmpty();
      System.out.println(
          "%s: %d. Pending: %d."
              .formatted(apply ? "Applied" : "Discarded", result.decided(), result.pending()));
      if (result.decided() == 0 && allDecided && isFiltered()) {
        System.out.println("Nothing pending matches.");
      }
      return allDecided ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    }

    private static int listPendingSales(LocalNodeClient node) throws InterruptedException {
      String row = "%-24s %-20s %-12s %s%n";
      System.out.printf(Locale.ROOT, row, "EVENT", "ORDER", "CHANGE", "SEATS");
      String after = "";
      while (after != null) {
        String query = after.isEmpty() ? "" : "&after=" + URLEncoder.encode(after, UTF_8);
        PendingSalePage page =
            Json.type(PendingSalePage.class)
                .fromJson(node.send("GET", ROUTE + "/later-sales?limit=1000" + query, null));
        for (PendingEventChange change :
            Objects.requireNonNullElse(page.eventChanges(), List.<PendingEventChange>of())) {
          System.out.printf(
              Locale.ROOT, row, change.event(), "-", change.change(), printable(describe(change)));
        }
        for (PendingSale sale : page.items()) {
          String seats =
              Stream.concat(
                      sale.taken().stream().map(label -> "+" + label),
                      sale.returned().stream().map(label -> "-" + label))
                  .collect(Collectors.joining(", "));
          System.out.printf(
              Locale.ROOT,
              row,
              sale.event(),
              printable(sale.order()),
              sale.change(),
              printable(seats));
        }
        after = page.next();
      }
      return ExitCode.OK;
    }

    private static String describe(PendingEventChange change) {
      List<LaterCapacity> capacities = change.capacities();
      if (capacities != null) {
        return LaterCapacity.describe(capacities);
      }
      Show laterShow = change.later();
      return laterShow == null
          ? ""
          : EventChange.valueOf(change.change().toUpperCase(Locale.ROOT)).describe(laterShow);
    }

    /** Shops choose references, and a terminal would obey their control characters. */
    private static String printable(String text) {
      return text.replaceAll("\\p{Cc}", "?");
    }
  }

  @Command(
      name = "promote",
      mixinStandardHelpOptions = true,
      description = {
        "Ends the quarantine of a restored cluster: it sells, and contacts buyers, shops and the"
            + " payment provider.",
        "The cluster that was backed up must be stopped for good."
      })
  static final class Promote extends AdminCommand.Subcommand {
    @Override
    public Integer call() throws InterruptedException {
      RestoreStatus status =
          Json.type(RestoreStatus.class)
              .fromJson(
                  LocalNodeClient.forDataDirectory(nodeConfig().dataDirectory())
                      .send("POST", ROUTE + "/promotion", "{}"));
      System.out.println("The cluster is promoted: it sells, and contacts outside services.");
      if (status.pending() > 0) {
        System.out.println(
            "Later sales and changes of events still pending: %d. Their seats and events stay off sale until 'admin reconcile'."
                .formatted(status.pending()));
      }
      return ExitCode.OK;
    }
  }
}
