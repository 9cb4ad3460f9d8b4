package io.seatkeeper.server.api.admin.imports;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.imports.GuestBooker.PartyOrder;
import io.seatkeeper.server.api.admin.imports.ImportedOrders.ImportedOrder;
import io.seatkeeper.server.api.admin.lists.ListImportBodies.BroughtGuests;
import io.seatkeeper.server.api.admin.lists.ListImportBodies.ImportPreview;
import io.seatkeeper.server.api.admin.lists.ListImportReport;
import io.seatkeeper.server.api.admin.lists.UnpaidRule;
import io.seatkeeper.server.api.admin.lists.UploadedSheet;
import io.seatkeeper.server.api.admin.lists.UploadedSpreadsheetRows;
import io.seatkeeper.server.api.inventory.charts.ImportAnswerStore;
import io.seatkeeper.server.api.inventory.charts.ImportLimiter;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.CommandVersionGuard;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.export.SeatListQuery;
import io.seatkeeper.server.api.shop.buyers.OrderReissuer;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.tickets.ImportedBarcodeStore;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.charts.ImportError;
import io.seatkeeper.server.columns.ColumnReview;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.question.OpenQuestion;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.sheets.TableFile;
import io.seatkeeper.server.text.Languages;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Imports a list of buyers and guests and books their seats. If any row has an error, nothing is
 * booked.
 */
final class GuestListImportEndpoint {
  private static final String MAILS = "mails";
  private static final String LANGUAGE = "language";
  private static final String UPDATE = "update";
  private static final String BARCODES = "barcodes";

  /** The number of orders in flight, so that the log can batch them into one entry. */
  private static final int MAX_IN_FLIGHT = 256;

  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final Shard catalogue;
  private final PersonalDataStore personalData;
  private final EventDirectory events;
  private final ImportedBarcodeStore barcodes;
  private final GuestBooker booker;
  private final NotificationService notifications;
  private final ImportLimiter importLimiter;
  private final ImportAnswerStore answers;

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
      ImportedBarcodeStore barcodes,
      ImportLimiter importLimiter,
      ImportAnswerStore answers) {
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.events = events;
    this.notifications = notifications;
    this.barcodes = barcodes;
    this.importLimiter = importLimiter;
    this.answers = answers;
    this.booker =
        new GuestBooker(
            personalData, dispatcher, time, orders, operations, retention, notifications, reissuer);
  }

  Route route(String path) {
    return Route.postUnkeyed(path, EVENT, SECRET)
        .booleanQuery(UploadedSpreadsheetRows.CHECK, MAILS)
        .query(LANGUAGE, GuestShowFilter.OPTION)
        .booleanQuery(UPDATE, BARCODES)
        .query(UnpaidRule.OPTION, GuestListDifference.SIMILAR, ColumnReview.OPTION)
        .booleanQuery(UploadedSpreadsheetRows.ASK)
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

  private ApiResponse importList(Exchange exchange)
      throws InterruptedException, ExecutionException {
    EventMetadata event = events.find(exchange);
    boolean checks = SeatListQuery.parseFlag(exchange, UploadedSpreadsheetRows.CHECK, false);
    boolean mails = SeatListQuery.parseFlag(exchange, MAILS, false);
    if (mails) {
      notifications.requireMailServer();
    }
    CommandDispatcher.catchUp(List.of(event.shard(), catalogue), CATCH_UP);
    personalData.catchUp(event.workspace());
    ListImportReport report = new ListImportReport();
    EventSettings settings = event.read((_, seen) -> seen.settings());
    ValidatedList checked =
        importLimiter.readTable(
            exchange.body().uncompressedSize(),
            () -> validateList(exchange, event, settings, report));
    GuestListDifference difference = checked.difference;
    List<ImportedOrder> unsent =
        difference.matchedOrders().stream()
            .filter(each -> mails && awaitsTickets(difference, each))
            .toList();
    Map<PartyOrder, Problem> failed = Collections.synchronizedMap(new IdentityHashMap<>());
    if (!checks) {
      runConcurrently(difference.reduced, each -> booker.removeUnlistedPlaces(event, each));
      runConcurrently(
          List.copyOf(difference.renamed.entrySet()),
          each -> booker.updateBuyer(event, each.getKey(), each.getValue()));
      runConcurrently(
          difference.missing,
          each -> {
            Problem refused = booker.book(event, each, mails, settings.maxHoldMillis());
            if (refused != null) {
              failed.put(each, refused);
            }
          });
    }
    List<PartyOrder> booked =
        difference.missing.stream().filter(each -> !failed.containsKey(each)).toList();
    List<ImportedBarcodeStore.BarcodeRequest> wanted = new ArrayList<>(difference.barcodes);
    booked.forEach(
        each ->
            each.party()
                .places()
                .forEach(
                    place ->
                        wanted.addAll(
                            GuestListDifference.barcodesOf(each.naming().reference(), place))));
    if (!checks) {
      barcodes.update(event, wanted, checked.endedBarcodes);
      runConcurrently(unsent, each -> booker.sendTickets(event, each));
      answers.remember(event.workspace(), checked.answers);
    }
    difference.addNotes(report);
    ExampleCollector refused = new ExampleCollector();
    difference.missing.stream()
        .filter(failed::containsKey)
        .forEach(
            each ->
                refused.add(
                    () ->
                        "line "
                            + each.party().line()
                            + " ("
                            + Objects.requireNonNull(failed.get(each)).title()
                            + ")"));
    refused.report(
        report::addNote, "These orders were not booked; import the list again to see why");
    long mailed = booked.stream().filter(each -> mails && !each.party().mail().isEmpty()).count();
    return ApiResponse.json(
        200,
        new BroughtGuests(
            booked.size(),
            booked.stream().mapToInt(each -> each.party().quantity()).sum(),
            difference.matchedOrders().size(),
            (int) mailed + unsent.size(),
            failed.size(),
            report.notes(),
            difference.changedCount(),
            difference.outdatedCount(),
            wanted.size(),
            checked.preview,
            checked.openQuestions));
  }

  /** Whether an order keeps tickets that have not been sent to its address. */
  private boolean awaitsTickets(GuestListDifference difference, ImportedOrder order) {
    Buyer renamed = difference.renamed.get(order);
    return order.isBooked()
        && order.buyer != null
        && !Objects.requireNonNull(order.party).places().isEmpty()
        && !(difference.reduced.contains(order) && order.isUnclaimed())
        && NotificationService.areTicketsHeldBack(
            renamed == null ? order.buyer.buyer() : booker.updatedBuyer(order, renamed));
  }

  private ValidatedList validateList(
      Exchange exchange, EventMetadata event, EventSettings settings, ListImportReport report) {
    boolean keepsBarcodes = SeatListQuery.parseFlag(exchange, BARCODES, false);
    if (keepsBarcodes) {
      CommandVersionGuard.requireFeature(catalogue, VersionedFeature.IMPORTED_BARCODES);
    }
    UploadedSpreadsheetRows list =
        new UploadedSpreadsheetRows(
            exchange,
            new UploadedSpreadsheetRows.Context(
                GuestListReader.FORM,
                new GuestColumnHints(event, keepsBarcodes),
                answers.of(event.workspace()),
                parseChoice(exchange, UnpaidRule.OPTION, UnpaidRule.BOOK, UnpaidRule.SKIP)),
            report);
    GuestListReader.Result read =
        new GuestListReader(
                list,
                event,
                new GuestListReader.Options(
                    SeatListQuery.queryOrEmpty(exchange, GuestShowFilter.OPTION),
                    parseLanguage(exchange),
                    keepsBarcodes),
                report)
            .read();
    int maxPerOrder = Math.min(Limits.OBJECTS_PER_COMMAND, settings.objectsPerToken());
    GuestListDifference difference =
        new GuestListDifference(
            event,
            booker,
            new ImportedOrders(event, personalData),
            new GuestListDifference.Options(
                SeatListQuery.parseFlag(exchange, UPDATE, false),
                parseChoice(exchange, GuestListDifference.SIMILAR, "same", "new"),
                maxPerOrder));
    difference.compare(read.parties(), list);
    Map<Integer, Integer> wanted = new HashMap<>();
    difference.reduced.forEach(
        order ->
            order.unclaimed.forEach(
                (object, people) -> wanted.merge(object, -people, Integer::sum)));
    difference.missing.stream()
        .filter(each -> each.state() == null)
        .flatMap(each -> each.party().places().stream())
        .forEach(place -> requireFree(event, place, wanted, report));
    report.requireNoErrors();
    ExampleCollector large = new ExampleCollector();
    read.parties().stream()
        .filter(party -> party.quantity() > maxPerOrder)
        .forEach(party -> large.add(() -> "line " + party.line()));
    large.report(
        report::addNote,
        "An order for this event can have at most "
            + maxPerOrder
            + " people, so these are split into several orders");
    return new ValidatedList(
        difference,
        read.endedBarcodes(),
        list.preview(report),
        list.openQuestions(),
        list.toRemember(read.doubtfulStatuses()));
  }

  private static String parseChoice(Exchange exchange, String option, String one, String other) {
    String given = SeatListQuery.queryOrEmpty(exchange, option);
    if (!List.of("", one, other).contains(given)) {
      throw Problems.invalidQuery(
          option, "Use %s=%s or %s=%s.".formatted(option, one, option, other));
    }
    return given;
  }

  private static String parseLanguage(Exchange exchange) {
    String given = SeatListQuery.queryOrEmpty(exchange, LANGUAGE);
    String language = GuestListReader.parseLanguage(given);
    if (language.isEmpty() && !given.isEmpty()) {
      throw Problems.invalidQuery(
          LANGUAGE, "The language must be one of " + String.join(", ", Languages.SUPPORTED) + ".");
    }
    return language;
  }

  /** Adds a place to the list's net demand, and reports an error if that is not available. */
  private static void requireFree(
      EventMetadata event,
      GuestParty.Place place,
      Map<Integer, Integer> wanted,
      ListImportReport report) {
    int people = wanted.merge(place.object(), place.quantity(), Integer::sum);
    String fault =
        people <= 0 ? "" : event.read((_, seen) -> unavailableReason(seen, place.object(), people));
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
      int free =
          event.venue().object(object).capacity()
              - event.areaHeld(object)
              - event.areaBooked(object);
      return people > free
          ? "This area has room for "
              + free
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

  @FunctionalInterface
  private interface Step<T> {
    void run(T item) throws InterruptedException;
  }

  /** Runs the steps under the caller's API key. The first failure stops the rest. */
  private static <T> void runConcurrently(Collection<T> all, Step<T> step)
      throws InterruptedException, ExecutionException {
    String acting = CurrentApiKey.name();
    Queue<T> left = new ConcurrentLinkedQueue<>(all);
    Callable<Boolean> worker =
        () -> {
          try {
            for (T next = left.poll(); next != null; next = left.poll()) {
              step.run(next);
            }
            return true;
          } finally {
            left.clear();
          }
        };
    List<FutureTask<Boolean>> tasks =
        Stream.generate(() -> new FutureTask<>(worker))
            .limit(Math.min(MAX_IN_FLIGHT, all.size()))
            .toList();
    tasks.forEach(task -> Thread.startVirtualThread(() -> CurrentApiKey.runAs(acting, task)));
    for (FutureTask<Boolean> task : tasks) {
      task.get();
    }
  }
}
