package io.seatkeeper.server.api.imports;

import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.api.charts.ImportLimiter;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.export.SeatListQuery;
import io.seatkeeper.server.api.imports.GuestBooker.Listed;
import io.seatkeeper.server.api.imports.ListImportBodies.BroughtGuests;
import io.seatkeeper.server.api.mails.NotificationService;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.charts.ImportError;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sheets.TableFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Imports a list of buyers and guests and books their seats. If any row has an error, nothing is
 * booked.
 */
final class GuestListImportEndpoint {
  private static final String MAILS = "mails";
  private static final String LANGUAGE = "language";

  /** So many orders are on their way at once: the log takes them in one entry. */
  private static final int AT_ONCE = 256;

  private final EventDirectory events;
  private final GuestBooker booker;
  private final NotificationService service;
  private final ImportLimiter importLimiter;

  GuestListImportEndpoint(
      ApiContext context,
      OrdersFeature orders,
      NotificationService service,
      ImportLimiter importLimiter) {
    this.events = context.events();
    this.booker = new GuestBooker(context, orders, service);
    this.service = service;
    this.importLimiter = importLimiter;
  }

  Route route() {
    return Route.ask(
            "/v1/events/{event}/guest-lists", RouteAccess.SECRET, Endpoint.blocking(this::take))
        .withLongBody(TableFile.MAX_BYTES)
        .taking(
            UploadedSpreadsheetRows.CHECK,
            MAILS,
            LANGUAGE,
            GuestListReader.WHICH_SHOW,
            UploadedSpreadsheetRows.SHEET,
            UploadedSpreadsheetRows.ENCODING);
  }

  private ApiResponse take(Exchange exchange) throws InterruptedException, ExecutionException {
    EventMetadata event = events.find(exchange);
    boolean checks = SeatListQuery.flag(exchange, UploadedSpreadsheetRows.CHECK, false);
    boolean mails = SeatListQuery.flag(exchange, MAILS, false);
    if (mails) {
      service.requireServer();
    }
    ListImportReport report = new ListImportReport();
    EventSettings settings = read(event, EventView::settings);
    List<Listed> all =
        importLimiter.readTable(
            exchange.body().bytes(), () -> listed(exchange, event, settings, report));
    List<Listed> missing = all.stream().filter(Listed::isMissing).toList();
    List<Listed> unsent =
        all.stream().filter(each -> mails && booker.awaitsTickets(event, each)).toList();
    Map<Listed, Problem> failed = Collections.synchronizedMap(new IdentityHashMap<>());
    if (!checks) {
      together(
          missing,
          each -> {
            Problem refused = booker.book(event, each, mails, settings.maxHoldMillis());
            if (refused != null) {
              failed.put(each, refused);
            }
          });
      together(unsent, each -> booker.sendTickets(event, each));
    }
    tell(all, failed, report);
    List<GuestParty> booked =
        missing.stream().filter(each -> !failed.containsKey(each)).map(Listed::party).toList();
    long mailed = booked.stream().filter(party -> mails && !party.mail().isEmpty()).count();
    return ApiResponse.json(
        200,
        Json.type(BroughtGuests.class),
        new BroughtGuests(
            booked.size(),
            booked.stream().mapToInt(GuestParty::people).sum(),
            all.size() - missing.size(),
            (int) mailed + unsent.size(),
            failed.size(),
            report.notes()));
  }

  private List<Listed> listed(
      Exchange exchange, EventMetadata event, EventSettings settings, ListImportReport report) {
    UploadedSpreadsheetRows list =
        UploadedSpreadsheetRows.of(exchange, GuestListReader.FORM, report);
    List<GuestParty> parties =
        new GuestListReader(list, event, language(exchange), report)
            .read(SeatListQuery.given(exchange, GuestListReader.WHICH_SHOW));
    int most = Math.min(Limits.OBJECTS_PER_COMMAND, settings.objectsPerToken());
    List<Listed> all = new ArrayList<>();
    Map<Integer, Integer> wanted = new HashMap<>();
    ExampleCollector large = new ExampleCollector();
    for (GuestParty party : parties) {
      Map<Set<Integer>, Integer> twins = new HashMap<>();
      for (GuestParty part : party.inParts(most)) {
        all.add(
            booker.look(event, part, twins.merge(part.peopleByObject().keySet(), 1, Integer::sum)));
        if (all.getLast().state() == null) {
          part.places().forEach(place -> requireFree(event, place, wanted, report));
        }
      }
      if (party.people() > most) {
        large.add(() -> "line " + party.line());
      }
    }
    report.requireNoFault();
    large.note(
        report::note,
        "An order for this event can have at most "
            + most
            + " people, so these are split into several orders");
    return all;
  }

  private static String language(Exchange exchange) {
    String said = SeatListQuery.given(exchange, LANGUAGE);
    String language = GuestListReader.languageIn(said);
    if (language.isEmpty() && !said.isEmpty()) {
      throw Problem.of(ProblemCode.QUERY_INVALID, "The language must be en, de, fr, es or it.")
          .about(LANGUAGE)
          .thrown();
    }
    return language;
  }

  /** Looks at a place, and counts it among those that the list wants. */
  private static void requireFree(
      EventMetadata event,
      GuestParty.Place place,
      Map<Integer, Integer> wanted,
      ListImportReport report) {
    int people = wanted.merge(place.object(), place.quantity(), Integer::sum);
    String fault = read(event, seen -> faultOf(seen, place.object(), people));
    if (!fault.isEmpty()) {
      report.fault(
          place.line(),
          event.venue().object(place.object()).label(),
          ImportError.Code.PLACE_TAKEN,
          fault);
    }
  }

  /** Why so many people cannot have an object; empty when they can. */
  private static String faultOf(EventView event, int object, int people) {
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

  private static <T> T read(EventMetadata event, Function<EventView, T> reading) {
    T found =
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen == null ? null : reading.apply(seen);
                });
    if (found == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return found;
  }

  private static void tell(List<Listed> all, Map<Listed, Problem> failed, ListImportReport report) {
    ExampleCollector cancelled = new ExampleCollector();
    ExampleCollector refused = new ExampleCollector();
    ExampleCollector other = new ExampleCollector();
    for (Listed each : all) {
      OrderState state = each.state();
      Problem why = failed.get(each);
      if (why != null) {
        refused.add(() -> "line " + each.party().line() + " (" + why.title() + ")");
      } else if (state != null && !each.isMissing() && !state.isBooked()) {
        cancelled.add(() -> "line " + each.party().line());
      } else if (state != null && each.people() != each.party().people()) {
        other.add(() -> "line " + each.party().line());
      }
    }
    other.note(
        report::note,
        "These orders already exist with a different number of people and were not changed");
    cancelled.note(report::note, "These orders were cancelled here and are not booked again");
    refused.note(report::note, "These orders were not booked; import the list again to see why");
  }

  @FunctionalInterface
  private interface Step {
    void take(Listed listed) throws InterruptedException;
  }

  /** Takes a step for many parties, in the name of who has asked. The first failure ends all. */
  private static void together(List<Listed> all, Step step)
      throws InterruptedException, ExecutionException {
    String acting = CurrentApiKey.name();
    Queue<Listed> left = new ConcurrentLinkedQueue<>(all);
    Callable<Boolean> worker =
        () -> {
          try {
            for (Listed next = left.poll(); next != null; next = left.poll()) {
              step.take(next);
            }
            return true;
          } finally {
            left.clear();
          }
        };
    List<FutureTask<Boolean>> tasks =
        Stream.generate(() -> new FutureTask<>(worker))
            .limit(Math.min(AT_ONCE, all.size()))
            .toList();
    tasks.forEach(task -> Thread.startVirtualThread(() -> CurrentApiKey.run(acting, task)));
    for (FutureTask<Boolean> task : tasks) {
      task.get();
    }
  }
}
