package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.backup.BackupContents;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeStatement.ProviderPayment;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import io.seatkeeper.server.workspace.connections.RestoredConnections;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes a CSV of all orders that differ between a restore point, the end of the backup and the
 * payment provider, with their buyers.
 */
public final class LaterSalesReport {
  /** Scripts rely on the first nine. */
  private static final String[] HEAD = {
    "event",
    "order",
    "places",
    "total",
    "currency",
    "payment",
    "opened",
    "name",
    "mail",
    "change",
    "source",
    "state",
    "state_before",
    "returned",
    "paid",
    "refunded",
    "method"
  };

  private final BackupContents start;
  private final BackupContents end;
  private final BackupEvents restored;
  private final BackupEvents later;
  private final @Nullable PersonalDataView personalData;
  private final Map<String, BackupBuyerReader> buyers = new HashMap<>();

  /** Reads the backup. */
  public LaterSalesReport(BackupSource source) throws IOException, InterruptedException {
    this.start = source.contentsAtRestorePoint();
    this.end = Objects.requireNonNullElse(source.contentsAtEnd(), start);
    this.restored = new BackupEvents(start);
    this.later = new BackupEvents(end);
    this.personalData = source.personalData();
  }

  public Instant restorePoint() {
    return Instant.ofEpochMilli(start.wallMillis());
  }

  /** The time up to which the backup has all sales. */
  public Instant backupEnd() {
    return Instant.ofEpochMilli(end.wallMillis());
  }

  /** The latest Stripe keys that were entered in the box office, of the live workspace if any. */
  public @Nullable StripeKeys stripeKeys(SealingKeys sealingKeys) {
    List<WorkspaceView> workspaces = end.catalogue().workspaces();
    if (workspaces.isEmpty()) {
      return null;
    }
    String workspace = ApiKeyCache.primaryWorkspace(workspaces).workspace();
    StripeKeys latest = RestoredConnections.stripeKeys(end.catalogue(), workspace, sealingKeys);
    return latest == null
        ? RestoredConnections.stripeKeys(start.catalogue(), workspace, sealingKeys)
        : latest;
  }

  /**
   * Writes the table.
   *
   * @param payments what the provider has captured or refunded lately; only those that the backup
   *     does not know get a row
   */
  public void write(List<ProviderPayment> payments, OutputStream to) throws IOException {
    CsvTable table = new CsvTable().headerRow(HEAD);
    for (SaleDifference difference : SaleDifference.between(restored, later)) {
      addRow(table, difference);
      to.write(table.drainBytes());
    }
    Map<String, List<LocatedEvent>> events =
        later.all().stream()
            .collect(Collectors.groupingBy(locatedEvent -> locatedEvent.event().key()));
    for (ProviderPayment payment : payments) {
      addRow(table, payment, events.getOrDefault(payment.order().event(), List.of()));
      to.write(table.drainBytes());
    }
    to.write(table.finish());
    to.flush();
  }

  private void addRow(CsvTable table, SaleDifference difference) {
    OrderView order = difference.after();
    EventView event = difference.event();
    table
        .cell(event.key())
        .cell(difference.reference())
        .cell(placeLabels(difference, place -> place.after() - place.before()));
    if (order == null) {
      table.cell("").cell("").cell("").cell("");
    } else {
      table
          .amountCell(order.total(), Currencies.decimals(order.currency()))
          .cell(order.currency())
          .cell(order.payment())
          .timeCell(order.openedWallMillis());
    }
    addBuyer(table, event, difference.reference());
    table
        .cell(difference.changeKind())
        .cell("backup")
        .cell(stateName(order))
        .cell(stateName(difference.before()))
        .cell(placeLabels(difference, place -> place.before() - place.after()));
    if (order == null) {
      table.cell("").cell("").cell("").endRow();
    } else {
      int digits = Currencies.decimals(order.currency());
      PaymentMethod method = OrderPayment.methodOf(order);
      table
          .amountCell(order.totalPaid(), digits)
          .amountCell(order.refunded(), digits)
          .cell(method == null ? "" : method.apiName())
          .endRow();
    }
  }

  /**
   * @param events those that have or had the key which the payment names
   */
  private void addRow(CsvTable table, ProviderPayment payment, List<LocatedEvent> events) {
    String reference = payment.order().reference();
    LocatedEvent home =
        events.stream()
            .filter(locatedEvent ->
                locatedEvent.shard().order(locatedEvent.event().event(), reference) != null)
            .findFirst()
            .orElse(null);
    OrderView order = home == null ? null : home.shard().order(home.event().event(), reference);
    boolean recorded =
        order != null
            && ((order.wasCaptured() && order.payment().equals(payment.payment()))
                || order.extraPaymentAmount(payment.payment()) > 0);
    long refundSum =
        order == null
            ? 0
            : order.refunds().stream()
                .filter(refund -> refund.payment().equals(payment.payment()))
                .mapToLong(Movement::amount)
                .sum();
    if (recorded && refundSum >= payment.refunded()) {
      return;
    }
    int digits = Currencies.decimals(payment.currency());
    table
        .cell(payment.order().event())
        .cell(reference)
        .cell(order != null && order.state() == OrderState.OPEN ? heldLabels(order) : "")
        .amountCell(order == null ? payment.amount() : order.total(), digits)
        .cell(payment.currency())
        .cell(payment.payment())
        .timeCell(order == null ? payment.created().toEpochMilli() : order.openedWallMillis());
    addBuyer(table, home == null ? null : home.event(), reference);
    table
        .cell(payment.pending() ? "pending" : payment.refunded() > refundSum ? "refunded" : "paid")
        .cell("provider")
        .cell(stateName(order))
        .cell(stateName(order == null ? null : SaleDifference.findOrder(restored, order)))
        .cell("")
        .amountCell(payment.pending() ? 0 : payment.amount(), digits)
        .amountCell(payment.refunded(), digits)
        .cell(payment.method())
        .endRow();
  }

  private String heldLabels(OrderView order) {
    List<LaterPlace> places = new ArrayList<>();
    for (OrderLine line : order.lines()) {
      String label = later.get(line.event()).event().venue().object(line.object()).label();
      places.add(new LaterPlace(line.event(), line.object(), label, 0, line.quantity(), Map.of()));
    }
    return String.join("; ", LaterPlace.labels(places, LaterPlace::after));
  }

  private void addBuyer(CsvTable table, @Nullable EventView event, String reference) {
    Buyer buyer =
        event == null || personalData == null
            ? null
            : buyers
                .computeIfAbsent(
                    event.workspace(),
                    workspace ->
                        new BackupBuyerReader(
                            personalData.records(workspace, PersonalDataStore.ORDER.name(), "")))
                .find(event.group(), reference);
    table.cell(buyer == null ? "" : buyer.name()).cell(buyer == null ? "" : buyer.mail());
  }

  private static String placeLabels(SaleDifference difference, ToIntFunction<LaterPlace> quantity) {
    return String.join("; ", LaterPlace.labels(difference.places(), quantity));
  }

  private static String stateName(@Nullable OrderView order) {
    return order == null ? "" : ApiNames.of(order.state());
  }
}
