package io.seatkeeper.server.cli;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.payment.stripe.StripeStatement;
import io.seatkeeper.server.payment.stripe.StripeStatement.ProviderPayment;
import io.seatkeeper.server.restore.laterchanges.LaterSalesReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the orders that a restore takes back, with their buyers. */
@Command(
    name = "later-sales",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the orders that were sold, paid, moved, cancelled or refunded after a point in time,"
          + " with their buyers, as CSV.",
      "Reads the backup and changes nothing."
    })
final class LaterSalesCommand implements Callable<Integer> {
  @Mixin private BackupInput backup = new BackupInput();
  @Mixin private BackupInput.ScratchOption scratchParent = new BackupInput.ScratchOption();

  @Option(
      names = "--after",
      paramLabel = "TIME",
      description =
          "With a continuous backup: the point in time, in the format of 'admin restore --until'"
              + " (default: the latest).")
  private @Nullable String after;

  @Option(
      names = "--stripe",
      description = "Also lists the payments and refunds that Stripe has and the backup lacks.")
  private boolean stripe;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "With --stripe: the node's configuration file, if that names the Stripe keys.")
  private @Nullable Path config;

  @Override
  public Integer call() throws InterruptedException {
    // The latest point would be the restored cluster's, long after the sales that were lost.
    if (after == null && backup.hasSeveralClusters()) {
      throw new CommandException(
          ExitCode.BROKEN,
          "The folder has the backups of several clusters. Add --after, or specify the subfolder of"
              + " the one that was restored.");
    }
    return backup.open(
        BackupInput.parseTime(after),
        backup.notContinuousError(ExitCode.BROKEN, "--after"),
        "The backup cannot be read",
        scratchParent,
        (source, _, _) -> {
          LaterSalesReport report = new LaterSalesReport(source);
          report.write(stripe ? fetchStripePayments(report) : List.of(), System.out);
          System.err.println(
              "The list is complete up to "
                  + BackupInput.formatTime(report.backupEnd().toEpochMilli())
                  + (stripe
                      ? ". After that it has only Stripe's payments: cash, bank transfers and your"
                          + " shop's own payments are unknown."
                      : ". For later sales, check the payment provider: add --stripe."));
          return ExitCode.OK;
        });
  }

  private List<ProviderPayment> fetchStripePayments(LaterSalesReport report)
      throws InterruptedException {
    Configuration configuration = Configuration.read(config);
    StripeSettings settings = configuration.stripe();
    StripeKeys keys = report.stripeKeys(backup.sealingKeys());
    if (settings == null && keys != null) {
      settings = StripeSettings.of(keys).withFake(configuration.integrations().stripeStandIn());
    }
    if (settings == null) {
      throw new CommandException(
          ExitCode.USAGE,
          "The backup has no Stripe keys that can be opened. Specify --sealing-keys FILE, or a"
              + " configuration file that names them: --config FILE.");
    }
    try {
      return StripeStatement.paymentsSince(settings, report.restorePoint(), RestoreCommand.TIME);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.NOT_VERIFIED,
          e.getMessage() + ". Check the key and try again, or omit --stripe.",
          e);
    }
  }
}
