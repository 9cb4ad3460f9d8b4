package io.seatkeeper.testbed.years;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.OrderKeys.OrderIds;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.disputes.DisputeBodies.KeptDispute;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.server.tickets.checkin.ScanChunk;
import io.seatkeeper.testbed.years.HistoryPlan.PlannedEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * The part of a history that is too large for HTTP: orders, buyers, scans, returns and disputes. It
 * submits the commands that the API would, straight to the logs.
 */
final class AudienceCommands {
  private static final String WORKSPACE = ServerConfig.WORKSPACE;

  /** Well below the capacity of a log's queue. */
  private static final int IN_FLIGHT = 4_000;

  private static final int DISPUTES_A_ROUND = 5;
  private static final int SHEETS_A_PHONE = 16;
  private static final long HOLD_MILLIS = Duration.ofMinutes(5).toMillis();
  private static final Duration DEFAULT_RETENTION = Duration.ofDays(30);
  private static final List<String> NAMES =
      List.of("Ada Gruber", "Björn Okafor", "Céline Huber", "Dario Wagner", "Elif Pichler");

  private final Shard shard;
  private final PersonalDataLog personalData;
  private final HistoryPlan plan;
  private final OrderKeys orderKeys;
  private final SplittableRandom random = new SplittableRandom(1);

  /** The rounds that are sold and not scanned yet, oldest first. */
  private final Deque<List<Purchase>> awaitingEntry = new ArrayDeque<>();

  /**
   * @param position counts the event's orders from 0
   */
  private record Purchase(
      PlannedEvent event, int position, Selection seats, long token, String reference) {}

  private record NamedPurchase(Purchase purchase, RequestKey key, String idempotencyId) {}

  AudienceCommands(Node node, HistoryPlan plan) {
    this.shard = node.shard();
    this.personalData = node.personalData();
    this.plan = plan;
    // Only names the orders. The node derives their keys with its own signing key.
    this.orderKeys = new OrderKeys(SigningKeys.of(new byte[32]));
  }

  /** The email address of an order's buyer. No address contains another. */
  static String emailAddress(PlannedEvent event, int position) {
    return String.format(Locale.ROOT, "guest.%05d.%04d@example.org", event.number(), position);
  }

  /** Sells a round's events. */
  void buy(int round) throws IOException, InterruptedException, ExecutionException {
    List<NamedPurchase> purchases = new ArrayList<>();
    Set<String> references = new HashSet<>();
    for (PlannedEvent event : plan.events(round)) {
      addPurchases(event, references, purchases);
    }
    // Step by step, because a log does not keep the order of commands that are queued together.
    for (List<NamedPurchase> batch : batches(purchases)) {
      submit(batch, item -> shard.submit(new Request(hold(item.purchase()), newKey())));
      submit(batch, item -> shard.submit(new Request(openOrder(item), item.key())));
      submit(batch, item -> shard.submit(Request.unkeyed(confirm(item.purchase()))));
      submit(batch, item -> shard.submit(new Request(pay(item.purchase()), newKey())));
      submit(batch, item -> personalData.submitChanges(List.of(storeBuyer(item.purchase()))));
    }
    awaitingEntry.add(purchases.stream().map(NamedPurchase::purchase).toList());
  }

  /** Offers one ticket of each event of the latest round for return. */
  void offerReturns() throws IOException, InterruptedException, ExecutionException {
    submit(
        awaitingEntry.getLast().stream().filter(item -> item.position() == 0).toList(),
        item -> shard.submit(Request.unkeyed(offerReturn(item))));
  }

  /** Disputes payments of the latest round, except the sellers', whose offers that would end. */
  void disputePayments() throws IOException, InterruptedException, ExecutionException {
    submit(
        awaitingEntry.getLast().stream()
            .filter(item -> item.position() > 0)
            .limit(DISPUTES_A_ROUND)
            .toList(),
        item -> shard.submit(Request.unkeyed(storeDispute(item))));
  }

  private static Command offerReturn(Purchase purchase) {
    return new OrderCommand.ChangeTicket(
        purchase.seats().event(),
        purchase.reference(),
        TicketAction.OFFER_RETURN,
        purchase.seats().object(0),
        0,
        "adult",
        0,
        0);
  }

  private static Command storeDispute(Purchase purchase) {
    PlannedEvent event = purchase.event();
    return DocumentStore.replaceCommand(
        WORKSPACE,
        DisputeStore.KIND.prefix() + paymentId(purchase),
        KeptDispute.class,
        new KeptDispute(
            event.key(),
            purchase.reference(),
            paymentId(purchase),
            Dispute.State.ANSWERED,
            "fraudulent",
            4_320,
            "EUR",
            event.starts().toString(),
            null,
            null,
            null,
            Dispute.Kind.CHARGEBACK));
  }

  /** Scans every ticket of the oldest round that has no scans yet. */
  void scanTickets() throws IOException, InterruptedException, ExecutionException {
    List<Command> sheets = new ArrayList<>();
    awaitingEntry.remove().stream()
        .gather(Gatherers.windowFixed(plan.rate().orders()))
        .forEach(ofEvent -> addScanSheets(ofEvent, sheets));
    for (List<Command> batch : batches(sheets)) {
      submit(batch, sheet -> shard.submit(Request.unkeyed(sheet)));
    }
  }

  private void addPurchases(
      PlannedEvent event, Set<String> references, List<NamedPurchase> result) {
    BusinessRate rate = plan.rate();
    // One selection of all sold seats, since a view must not outlive the read.
    Selection selection =
        shard.read(view -> {
          EventView eventView = Objects.requireNonNull(view.eventByKey(event.key()));
          return Selection.of(
              eventView.event(),
              IntStream.range(0, rate.tickets())
                  .map(seat -> eventView.venue().indexOf(OrganiserRequests.seatLabel(seat)))
                  .toArray());
        });
    for (int position = 0; position < rate.orders(); position++) {
      RequestKey key;
      OrderIds ids;
      do {
        key = newKey();
        ids = orderKeys.deriveIds(event.group(), key, 0);
      } while (!references.add(ids.reference()));
      int[] seats =
          IntStream.range(rate.firstSeat(position), rate.firstSeat(position + 1))
              .map(selection::object)
              .toArray();
      Purchase purchase =
          new Purchase(
              event,
              position,
              Selection.of(selection.event(), seats),
              random.nextLong(1, Long.MAX_VALUE),
              ids.reference());
      result.add(new NamedPurchase(purchase, key, ids.idempotencyId()));
    }
  }

  private Command hold(Purchase purchase) {
    String buyer = TokenLease.UNNAMED + HexFormat.of().toHexDigits(purchase.token());
    return new HoldObjects(
        new TokenLease(purchase.token(), WORKSPACE, shard.logMillis() + HOLD_MILLIS, buyer),
        List.of(purchase.seats()),
        ChannelAccess.GENERAL);
  }

  private Command openOrder(NamedPurchase namedPurchase) {
    Purchase purchase = namedPurchase.purchase();
    return new OpenOrder(
        purchase.seats().event(),
        purchase.reference(),
        purchase.token(),
        List.of(),
        shard.logMillis() + HOLD_MILLIS,
        namedPurchase.idempotencyId(),
        Caller.ORGANISER);
  }

  private static Command confirm(Purchase purchase) {
    return new ConfirmOrder(purchase.seats().event(), purchase.reference(), paymentId(purchase));
  }

  private static Command pay(Purchase purchase) {
    return new RecordPayment(
        purchase.seats().event(), purchase.reference(), paymentId(purchase), true);
  }

  private static String paymentId(Purchase purchase) {
    return "payment_" + HexFormat.of().toHexDigits(purchase.token());
  }

  /** Named as {@code PersonalDataStore} would; the benchmark's search checks that. */
  private static PersonalDataChange storeBuyer(Purchase purchase) {
    PlannedEvent event = purchase.event();
    Buyer buyer =
        Buyer.ofPaidOrder(
            event.key(),
            purchase.reference(),
            NAMES.get(purchase.position() % NAMES.size()),
            emailAddress(event, purchase.position()),
            "de");
    return PersonalDataChange.store(
        WORKSPACE,
        "order",
        purchase.reference() + "/" + event.group(),
        0,
        event.starts().plus(DEFAULT_RETENTION).toEpochMilli(),
        Json.type(Buyer.class).toJsonBytes(buyer));
  }

  /** Named as {@code ScanStore} would; the benchmark's check-in figures check that. */
  private static void addScanSheets(List<Purchase> ofEvent, List<Command> sheets) {
    PlannedEvent event = ofEvent.getFirst().event();
    long seconds = event.starts().getEpochSecond();
    List<Scan> scans = new ArrayList<>();
    for (Purchase purchase : ofEvent) {
      long order = TicketCode.orderNumber(purchase.reference());
      for (int i = 0; i < purchase.seats().size(); i++) {
        scans.add(
            new Scan(purchase.seats().object(i), 0, order, seconds, Scan.Step.IN, false, false));
      }
    }
    int number = 0;
    for (List<Scan> sheet :
        scans.stream().gather(Gatherers.windowFixed(ScanChunk.MAX_SCANS)).toList()) {
      String name =
          String.format(
              Locale.ROOT,
              "scan/%s.P%012x.%04d",
              event.key(),
              number / SHEETS_A_PHONE,
              number % SHEETS_A_PHONE);
      sheets.add(
          new StoreDocument(
              WORKSPACE, name, 0, Bytes.copyOf(new ScanChunk("Main", sheet).write())));
      number++;
    }
  }

  private RequestKey newKey() {
    return new RequestKey(
        random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
  }

  private static <T> List<List<T>> batches(List<T> items) {
    return items.stream().gather(Gatherers.windowFixed(IN_FLIGHT)).toList();
  }

  private static <T> void submit(List<T> batch, Function<T, CompletableFuture<Reply>> submission)
      throws IOException, InterruptedException, ExecutionException {
    for (CompletableFuture<Reply> reply : batch.stream().map(submission).toList()) {
      if (reply.get().outcome() instanceof Rejected rejection) {
        throw new IOException("A command was rejected: " + rejection.explanation());
      }
    }
  }
}
