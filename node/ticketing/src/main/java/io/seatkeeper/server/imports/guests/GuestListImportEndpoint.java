package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.events.seatingcharts.ImportAnswerStore;
import io.seatkeeper.server.events.seatingcharts.ImportLimiter;
import io.seatkeeper.server.events.seatingcharts.ImportLimiter.Permit;
import io.seatkeeper.server.events.seatingcharts.SeatListQuery;
import io.seatkeeper.server.imports.columns.GuestImportMemory;
import io.seatkeeper.server.imports.columns.ListImportBodies.BroughtGuests;
import io.seatkeeper.server.imports.columns.ListImportBodies.ImportPreview;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.columns.UnpaidRule;
import io.seatkeeper.server.imports.columns.UploadedSheet;
import io.seatkeeper.server.imports.columns.UploadedSpreadsheetRows;
import io.seatkeeper.server.imports.guests.GuestBooker.PartyOrder;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.question.OpenQuestion;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.formats.TableFile;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.text.Languages;
import io.seatkeeper.server.tickets.checkin.ImportedBarcodeStore;
import io.seatkeeper.server.tickets.reissue.OrderReissuer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Imports a list of buyers and guests and books their seats. If any row has an error, or the orders
 * do not fit into the heap, nothing is booked.
 */
final class GuestListImportEndpoint {
  private static final String MAILS = "mails";
  private static final String LANGUAGE = "language";
  private static final String UPDATE = "update";
  private static final String BARCODES = "barcodes";

  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final Shard catalogue;
  private final PersonalDataStore personalData;
  private final EventDirectory events;
  private final ImportedBarcodeStore barcodes;
  private final GuestBooker booker;
  private final NotificationService notifications;
  private final ImportLimiter importLimiter;
  private final ImportAnswerStore answers;
  private final GuestRemovalStore removals;

  /** The imports that are being booked on this node, by workspace and event. */
  private final Map<String, CountDownLatch> running = new ConcurrentHashMap<>();

  GuestListImportEndpoint(
      Shard catalogue,
      PersonalDataStore personalData,
      EventDirectory events,
      CommandDispatcher dispatcher,
      TimeSource time,
      OrderService orders,
      OrderOperations operations,
      BuyerRetentionPolicy retention,
      NotificationService notifications,
      OrderReissuer reissuer,
      CheckoutGuard checkoutGuard,
      ImportedBarcodeStore barcodes,
      ImportLimiter importLimiter,
      ImportAnswerStore answers,
      GuestRemovalStore removals) {
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.events = events;
    this.notifications = notifications;
    this.barcodes = barcodes;
    this.importLimiter = importLimiter;
    this.answers = answers;
    this.removals = removals;
    this.booker =
        new GuestBooker(
            personalData,
            dispatcher,
            time,
            orders,
            operations,
            retention,
            notifications,
            reissuer,
            checkoutGuard);
  }

  Route route(String path) {
    return Route.postUnkeyed(path, EVENT, SECRET)
        .booleanQuery(UploadedSpreadsheetRows.CHECK, MAILS)
        .query(LANGUAGE, GuestShowFilter.OPTION)
        .booleanQuery(UPDATE, BARCODES)
        .query(UnpaidRule.OPTION, GuestListDifference.SIMILAR, ColumnReview.OPTION)
        .booleanQuery(SeatListQuery.ASK)
        .query(UploadedSheet.SHEET, UploadedSheet.ENCODING)
        .acceptingUpload(Content.binary("text/csv"), TableFile.MAX_BYTES)
        .returning(200, BroughtGuests.class)
        .handle(this::importList);
  }

  private record ValidatedList(
      GuestListDifference difference,
      Set<String> endedBarcodes,
      ImportPreview preview,
      @Nullable List<OpenQuestion> openQuestions,
      List<RememberedAnswers> answers) {}

  /**
   * Imports into one event take turns, so that the retry of a list that is still being booked finds
   * all of its orders.
   */
  private ApiResponse importList(Exchange exchange)
      throws InterruptedException, ExecutionException {
    EventMetadata event = events.find(exchange);
    if (SeatListQuery.parseFlag(exchange, UploadedSpreadsheetRows.CHECK, false)) {
      return importList(exchange, event, true);
    }
    String name = event.workspace() + "/" + event.key();
    CountDownLatch latch = new CountDownLatch(1);
    for (CountDownLatch other = running.putIfAbsent(name, latch);
        other != null;
        other = running.putIfAbsent(name, latch)) {
      other.await();
    }
    try {
      return importList(exchange, event, false);
    } finally {
      running.remove(name);
      latch.countDown();
    }
  }

  private ApiResponse importList(Exchange exchange, EventMetadata event, boolean checks)
      throws InterruptedException, ExecutionException {
    EventSettings settings = event.read((_, view) -> view.settings());
    GuestBooker.Options options =
        new GuestBooker.Options(
            SeatListQuery.parseFlag(exchange, MAILS, false),
            parseLanguage(exchange),
            settings.maxHoldMillis());
    if (options.mails()) {
      notifications.requireMailServer();
    }
    ShardReads.catchUp(List.of(event.shard(), catalogue), CATCH_UP);
    personalData.catchUp(event.workspace());
    ListImportReport report = new ListImportReport();
    try (Permit permit = importLimiter.acquireForTable(exchange.body().uncompressedSize())) {
      ValidatedList list =
          permit.parse(() -> validateList(exchange, event, settings, permit, report));
      GuestListDifference difference = list.difference;
      List<ImportedOrder> unsentOrders =
          difference.matchedOrders().stream()
              .filter(order -> options.mails() && awaitsTickets(difference, order))
              .toList();
      GuestImportRun run = new GuestImportRun(event, booker, difference);
      if (!checks) {
        apply(event, list, run, options, unsentOrders);
      }
      difference.addNotes(report);
      run.noteFailures(report);
      List<PartyOrder> orders = run.booked();
      long mailCount =
          orders.stream()
              .filter(order -> options.mails() && !order.party().mail().isEmpty())
              .count();
      return ApiResponse.json(
          200,
          new BroughtGuests(
              orders.size(),
              orders.stream().mapToInt(order -> order.party().quantity()).sum(),
              difference.matchedOrders().size(),
              (int) mailCount + unsentOrders.size(),
              run.failedCount(),
              report.notes(),
              run.changedCount(),
              difference.outdatedCount(),
              barcodesOf(difference, orders).size(),
              list.preview,
              list.openQuestions));
    }
  }

  private void apply(
      EventMetadata event,
      ValidatedList list,
      GuestImportRun run,
      GuestBooker.Options options,
      List<ImportedOrder> unsentOrders)
      throws InterruptedException {
    try {
      removals.store(
          event,
          list.difference.corrected.stream()
              .collect(
                  Collectors.toMap(
                      order -> order.order.reference(), ImportedOrder::removalsAfterCorrections)));
      run.changeAndBook(options);
      barcodes.update(event, barcodesOf(list.difference, run.booked()), list.endedBarcodes);
      run.sendTickets(unsentOrders);
    } catch (ExecutionException | ProblemException e) {
      throw run.interruptedBy(e);
    }
    answers.remember(event.workspace(), list.answers);
  }

  private static List<ImportedBarcodeStore.BarcodeRequest> barcodesOf(
      GuestListDifference difference, List<PartyOrder> bookedOrders) {
    List<ImportedBarcodeStore.BarcodeRequest> requests = new ArrayList<>(difference.barcodes);
    for (PartyOrder order : bookedOrders) {
      for (GuestParty.Place place : order.party().places()) {
        requests.addAll(GuestListDifference.barcodesOf(order.naming().reference(), place));
      }
    }
    return requests;
  }

  /** Whether an order keeps tickets that have not been sent to its address. */
  private boolean awaitsTickets(GuestListDifference difference, ImportedOrder order) {
    Buyer renamedBuyer = difference.renamed.get(order);
    return order.isBooked()
        && order.buyer != null
        && !Objects.requireNonNull(order.party).places().isEmpty()
        && !(difference.corrected.contains(order) && order.isUnclaimed())
        && NotificationService.areTicketsHeldBack(
            renamedBuyer == null ? order.buyer.buyer() : booker.updatedBuyer(order, renamedBuyer));
  }

  private ValidatedList validateList(
      Exchange exchange,
      EventMetadata event,
      EventSettings settings,
      Permit permit,
      ListImportReport report) {
    boolean keepsBarcodes = SeatListQuery.parseFlag(exchange, BARCODES, false);
    List<OrderView> earlierOrders = ImportedOrders.listOrders(event);
    GuestImportMemory memory = new GuestImportMemory(permit, earlierOrders.size());
    UploadedSpreadsheetRows list =
        new UploadedSpreadsheetRows(
            exchange,
            new UploadedSpreadsheetRows.Context(
                GuestListReader.FORM,
                new GuestColumnHints(event, keepsBarcodes),
                answers.of(event.workspace()),
                parseChoice(exchange, UnpaidRule.OPTION, UnpaidRule.BOOK, UnpaidRule.SKIP),
                memory::reserveForRows),
            report);
    ImportedOrders imports = new ImportedOrders(event, earlierOrders, personalData, removals);
    GuestListReader.Result result =
        new GuestListReader(
                list,
                event,
                new GuestListReader.Options(
                    SeatListQuery.queryOrEmpty(exchange, GuestShowFilter.OPTION),
                    keepsBarcodes,
                    memory::reserveForPlaces),
                report)
            .read(imports);
    int maxPerOrder = Math.min(Limits.OBJECTS_PER_COMMAND, settings.objectsPerToken());
    GuestListDifference difference =
        new GuestListDifference(
            event,
            booker,
            imports,
            new GuestListDifference.Options(
                SeatListQuery.parseFlag(exchange, UPDATE, false),
                parseChoice(exchange, GuestListDifference.SIMILAR, "same", "new"),
                maxPerOrder));
    difference.compare(result.parties(), list);
    Map<Integer, Integer> demand = new HashMap<>();
    difference.corrected.forEach(order ->
        order.unclaimed.forEach(
            line -> demand.merge(line.object(), -line.quantity(), Integer::sum)));
    difference.missing.stream()
        .filter(partyOrder -> partyOrder.state() == null)
        .flatMap(partyOrder -> partyOrder.party().places().stream())
        .forEach(place -> requireFree(event, place, demand, report));
    report.requireNoErrors();
    requireRoom(event, difference.missing, memory);
    ExampleCollector largeParties = new ExampleCollector();
    result.parties().stream()
        .filter(party -> party.quantity() > maxPerOrder)
        .forEach(party -> largeParties.add(() -> "line " + party.line()));
    largeParties.report(
        report::addNote,
        "An order for this event can have at most "
            + maxPerOrder
            + " people, so these are split into several orders");
    return new ValidatedList(
        difference,
        result.endedBarcodes(),
        list.preview(report),
        list.openQuestions(),
        list.toRemember(result.doubtfulStatuses()));
  }

  private static void requireRoom(
      EventMetadata event, List<PartyOrder> orders, GuestImportMemory memory) {
    if (event.shard().read(ShardView::orderCount) + orders.size() > Limits.ORDERS) {
      throw Problem.of(Rejection.TOO_MUCH_STATE, "orders").toException();
    }
    memory.reserveForOrders(
        orders.size(), orders.stream().mapToLong(order -> order.party().places().size()).sum());
  }

  private static String parseChoice(Exchange exchange, String option, String first, String other) {
    String value = SeatListQuery.queryOrEmpty(exchange, option);
    if (!List.of("", first, other).contains(value)) {
      throw Problems.invalidQuery(
          option, "Use %s=%s or %s=%s.".formatted(option, first, option, other));
    }
    return value;
  }

  private static String parseLanguage(Exchange exchange) {
    String value = SeatListQuery.queryOrEmpty(exchange, LANGUAGE);
    String language = GuestListReader.parseLanguage(value);
    if (language.isEmpty() && !value.isEmpty()) {
      throw Problems.invalidQuery(
          LANGUAGE, "The language must be one of " + String.join(", ", Languages.SUPPORTED) + ".");
    }
    return language;
  }

  /** Adds a place to the list's net demand, and reports an error if that is not available. */
  private static void requireFree(
      EventMetadata event,
      GuestParty.Place place,
      Map<Integer, Integer> demand,
      ListImportReport report) {
    int people = demand.merge(place.object(), place.quantity(), Integer::sum);
    String fault =
        people <= 0 ? "" : event.read((_, view) -> unavailableReason(view, place.object(), people));
    if (!fault.isEmpty()) {
      report.addError(
          place.line(),
          event.venue().object(place.object()).label(),
          ImportError.Code.PLACE_TAKEN,
          fault);
    }
  }

  /** Returns the reason that a quantity of an object is unavailable; empty if it is available. */
  private static String unavailableReason(EventView event, int object, int people) {
    if (!event.forSale(object) || !event.blockReason(object).isEmpty()) {
      return "This place is blocked or not for sale. Make it available first.";
    }
    if (event.venue().areaOf(object) >= 0) {
      int freeCount =
          event.venue().object(object).capacity()
              - event.areaHeld(object)
              - event.areaBooked(object);
      return people > freeCount
          ? "This area has room for "
              + freeCount
              + " more, and the list has "
              + people
              + " up to this row."
          : "";
    }
    return switch (event.statusCode(object)) {
      case EventView.FREE -> "";
      case EventView.HELD ->
          "Someone is holding this place right now. Pause the sale and try again in a few minutes.";
      default -> "This place is already booked. Choose another, or cancel that order.";
    };
  }
}
