package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.api.admin.restore.RestoreBodies.PendingSale;
import io.seatkeeper.server.api.admin.restore.RestoreBodies.PendingSalePage;
import io.seatkeeper.server.api.admin.restore.RestoreBodies.ReconciliationRequest;
import io.seatkeeper.server.api.admin.restore.RestoreBodies.ReconciliationResult;
import io.seatkeeper.server.api.admin.restore.RestoreBodies.RestoreStatus;
import io.seatkeeper.server.api.admin.restore.RestoreBodies.SaleConflict;
import io.seatkeeper.server.json.Json;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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
        "Lists, applies or discards the orders and bookings that changed after the restore point.",
        "Safe to repeat. Moves no money."
      },
      exitCodeListHeading = "%nExit codes:%n",
      exitCodeList = {
        "0:listed, or all chosen sales were decided",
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

    @Override
    public Integer call() throws InterruptedException {
      if (apply && discard) {
        throw new CommandException(ExitCode.USAGE, "--apply and --discard cannot be combined.");
      }
      if (!apply && !discard && (event != null || orders != null)) {
        throw new CommandException(
            ExitCode.USAGE, "--event and --order require --apply or --discard.");
      }
      LocalNodeClient node = LocalNodeClient.forDataDirectory(nodeConfig().dataDirectory());
      return apply || discard ? applyOrDiscard(node) : listPendingSales(node);
    }

    private int applyOrDiscard(LocalNodeClient node) throws InterruptedException {
      String request =
          Json.type(ReconciliationRequest.class)
              .toJson(new ReconciliationRequest(apply ? "apply" : "discard", event, orders));
      ReconciliationResult result =
          Json.type(ReconciliationResult.class)
              .fromJson(node.send("POST", ROUTE + "/reconciliations", request, TIMEOUT));
      for (SaleConflict conflict : result.conflicts()) {
        System.out.println(
            conflict.event() + " " + printable(conflict.order() + ": " + conflict.reason()));
      }
      System.out.println(
          "%s: %d. Pending: %d."
              .formatted(apply ? "Applied" : "Discarded", result.decided(), result.pending()));
      if (result.decided() == 0
          && result.conflicts().isEmpty()
          && (event != null || orders != null)) {
        System.out.println("No pending sale matches.");
      }
      return result.conflicts().isEmpty() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    }

    private static int listPendingSales(LocalNodeClient node) throws InterruptedException {
      String row = "%-24s %-20s %-10s %s%n";
      System.out.printf(Locale.ROOT, row, "EVENT", "ORDER", "CHANGE", "SEATS");
      String after = "";
      while (after != null) {
        String query = after.isEmpty() ? "" : "&after=" + URLEncoder.encode(after, UTF_8);
        PendingSalePage page =
            Json.type(PendingSalePage.class)
                .fromJson(node.send("GET", ROUTE + "/later-sales?limit=1000" + query, null));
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
            "Later sales still pending: %d. Their seats stay off sale until 'admin reconcile'."
                .formatted(status.pending()));
      }
      return ExitCode.OK;
    }
  }
}
