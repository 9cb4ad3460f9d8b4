package io.seatkeeper.server.sales.codes;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.SignedPromoCodes;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.sales.codes.EventPromoCodes.KeptCode;
import io.seatkeeper.server.sales.codes.EventPromoCodes.KeptList;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.Code;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeList;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeTerms;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.Codes;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.NewCodeList;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import java.security.SecureRandom;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Endpoints that create, update, end and export an event's promo codes, and list them with their
 * usage.
 */
public final class PromoCodeEndpoints {
  static final int MAX_CODES = 200;
  static final int MAX_LISTS = 100;

  private static final String CODES = "/v1/events/{event}/codes";
  private static final String CODE = CODES + "/{code}";
  private static final String LIST = "/v1/events/{event}/code-lists/{list}";
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern LIST_KEY = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  private final EventDirectory events;
  private final PromoCodeStore store;
  private final PromoCodeTermsCheck check;
  private final PromoCodeExport export;
  private final SecureRandom random = new SecureRandom();

  public PromoCodeEndpoints(
      EventDirectory events,
      PromoCodeStore store,
      Providers providers,
      PromoCodeHolderStore codeHolderStore) {
    this.export = new PromoCodeExport(store, codeHolderStore);
    this.events = events;
    this.store = store;
    this.check = new PromoCodeTermsCheck(providers);
  }

  public List<Route> routes() {
    return List.of(
        Route.read(CODES, EVENT, SECRET)
            .allowing(BOX_OFFICE)
            .returning(200, Codes.class)
            .handle(this::read),
        Route.put(CODE, EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(CodeTerms.class)
            .returning(200, Codes.class)
            .handle(this::setCode),
        Route.delete(CODE, EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .returning(200, Codes.class)
            .handle(this::endCode),
        Route.put(LIST, EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(NewCodeList.class)
            .returning(200, Codes.class)
            .handle(this::setList),
        Route.delete(LIST, EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .returning(200, Codes.class)
            .handle(this::endList),
        Route.read(LIST + "/codes.csv", EVENT, SECRET)
            .allowing(BOX_OFFICE)
            .returning(200, Content.CSV)
            .handle(exchange -> export.exportList(exchange, events.find(exchange), new CsvTable())),
        Route.read(LIST + "/codes.xlsx", EVENT, SECRET)
            .allowing(BOX_OFFICE)
            .returning(200, Content.XLSX)
            .handle(exchange ->
                export.exportList(
                    exchange, events.find(exchange), new XlsxTable("Codes", ZoneOffset.UTC))));
  }

  private ApiResponse read(Exchange exchange) {
    return codesResponse(exchange, events.find(exchange));
  }

  // ---- codes with a text of the organiser's choice ----

  private ApiResponse setCode(Exchange exchange) throws InterruptedException {
    CodeTerms terms = exchange.body(CodeTerms.class);
    EventMetadata metadata = events.find(exchange);
    String text = exchange.param("code").strip();
    String plainCode = EventPromoCodes.normalise(text);
    if (plainCode.length() < CommonRequests.MIN_CODE || text.length() > CommonRequests.MAX_CODE) {
      throw Problems.invalidPathParameter(
          "code",
          "A promo code must have "
              + CommonRequests.MIN_CODE
              + " to "
              + CommonRequests.MAX_CODE
              + " characters, not counting spaces and hyphens.");
    }
    check.validate(metadata, terms, "");
    KeptList importedList = store.findImportedList(metadata, text);
    if (importedList != null && !importedList.ended()) {
      throw Problems.invalidPathParameter(
          "code",
          "The list "
              + importedList.name()
              + " already contains this code. Change it there, or choose another.");
    }
    return updateAndRespond(
        exchange,
        metadata,
        current -> {
          // Orders know the code by its first spelling.
          String first =
              current.codes().stream()
                  .filter(code -> code.plain().equals(plainCode))
                  .map(KeptCode::code)
                  .findFirst()
                  .orElse(text);
          requireSameNumbers(first, text);
          EventPromoCodes codes = current.with(new KeptCode(first, plainCode, terms, false));
          if (codes.codes().size() > MAX_CODES) {
            throw limitExceeded(
                "An event can have at most "
                    + MAX_CODES
                    + " promo codes. For more, create a list.");
          }
          return codes;
        });
  }

  /** Buyers may leave dashes out, so the members M-1-23 and M-12-3 would have one code. */
  private static void requireSameNumbers(String first, String text) {
    boolean hasParts = text.length() > EventPromoCodes.normalise(text).length();
    if (hasParts && !digitGroups(first).equals(digitGroups(text))) {
      throw Problems.invalidPathParameter(
          "code",
          "The event already has the promo code "
              + first
              + ", which is the same when spaces and hyphens are ignored. To change it, use"
              + " that spelling. To create another code, add a letter or zeros.");
    }
  }

  private static List<String> digitGroups(String code) {
    return NUMBER.matcher(NormalizedText.fold(code)).results().map(MatchResult::group).toList();
  }

  private ApiResponse endCode(Exchange exchange) throws InterruptedException {
    EventMetadata metadata = events.find(exchange);
    String plainCode = EventPromoCodes.normalise(exchange.param("code"));
    return updateAndRespond(
        exchange,
        metadata,
        current -> {
          for (KeptCode code : current.codes()) {
            if (code.plain().equals(plainCode)) {
              return current.with(new KeptCode(code.code(), plainCode, code.terms(), true));
            }
          }
          throw Problem.of(
                  ProblemCode.CODE_UNKNOWN,
                  "The event has no promo code "
                      + exchange.param("code")
                      + ". To end a code from a list, end the list.")
              .toException();
        });
  }

  // ---- lists ----

  private ApiResponse setList(Exchange exchange) throws InterruptedException {
    NewCodeList request = exchange.body(NewCodeList.class);
    EventMetadata metadata = events.find(exchange);
    String key = exchange.param("list");
    if (!LIST_KEY.matcher(key).matches()) {
      throw Problems.invalidPathParameter(
          "list", "A list key must be 1 to 64 letters, digits, hyphens and underscores.");
    }
    check.validate(metadata, request.terms(), "/terms");
    String signingKey = SignedPromoCodes.newKey(random);
    return updateAndRespond(
        exchange, metadata, current -> current.with(buildList(current, key, request, signingKey)));
  }

  /** Returns a new list, or the existing one with new terms and the same codes. */
  private static KeptList buildList(
      EventPromoCodes codes, String key, NewCodeList request, String signingKey) {
    int next = 0;
    for (KeptList list : codes.lists()) {
      if (list.list().equals(key)) {
        if (list.codes() != request.codes()) {
          throw Problems.invalidValue(
              "/codes",
              list.isImported()
                  ? "The codes of this list are imported. Set codes to 0."
                  : "This list has "
                      + list.codes()
                      + " codes, which cannot be changed. For other codes, create another"
                      + " list.");
        }
        return new KeptList(
            key, request.name(), list.first(), list.codes(), list.key(), request.terms(), false);
      }
      next = list.isImported() ? next : Math.max(next, list.first() + list.codes());
    }
    if (codes.lists().size() >= MAX_LISTS || next + request.codes() > SignedPromoCodes.MAX_CODES) {
      throw limitExceeded(
          "An event can have at most "
              + MAX_LISTS
              + " lists, with "
              + SignedPromoCodes.MAX_CODES
              + " codes in total.");
    }
    int first = request.codes() == 0 ? KeptList.IMPORTED : next;
    return new KeptList(
        key, request.name(), first, request.codes(), signingKey, request.terms(), false);
  }

  private static RuntimeException limitExceeded(String detail) {
    return Problem.of(ProblemCode.VALUE_INVALID, detail).toException();
  }

  private ApiResponse endList(Exchange exchange) throws InterruptedException {
    EventMetadata metadata = events.find(exchange);
    return updateAndRespond(
        exchange,
        metadata,
        current -> {
          KeptList list = PromoCodeExport.requireList(current, exchange);
          return current.with(
              new KeptList(
                  list.list(),
                  list.name(),
                  list.first(),
                  list.codes(),
                  list.key(),
                  list.terms(),
                  true));
        });
  }

  // ---- responses ----

  private ApiResponse updateAndRespond(
      Exchange exchange, EventMetadata metadata, UnaryOperator<EventPromoCodes> change)
      throws InterruptedException {
    Reply reply = store.update(metadata.workspace(), metadata.key(), change);
    return CommandDispatcher.withCausalToken(codesResponse(exchange, metadata), reply);
  }

  private ApiResponse codesResponse(Exchange exchange, EventMetadata metadata) {
    EventPromoCodes promoCodes = store.get(metadata);
    PromoCodeExport.UsageState usage = PromoCodeExport.readUsage(metadata);
    Map<String, PromoCodeUsage> ofCodes = new HashMap<>();
    Map<String, List<PromoCodeUsage>> ofLists = new HashMap<>();
    for (PromoCodeUsage use : usage.used()) {
      KeptList list =
          promoCodes.listContaining(
              SignedPromoCodes.parseNumber(EventPromoCodes.normalise(use.code())));
      list = list == null ? store.findImportedList(metadata, use.code()) : list;
      ofCodes.put(use.code(), use);
      if (list != null) {
        ofLists.computeIfAbsent(list.list(), _ -> new ArrayList<>()).add(use);
      }
    }
    return ApiResponse.json(
        200,
        new Codes(
            promoCodes.codes().stream()
                .map(code ->
                    describe(
                        code,
                        ofCodes.getOrDefault(code.code(), new PromoCodeUsage(code.code(), 0, 0)),
                        PromoCodeExport.linkWithCode(exchange, metadata, code.code())))
                .toList(),
            promoCodes.lists().stream()
                .map(list -> describe(metadata, list, ofLists.getOrDefault(list.list(), List.of())))
                .toList(),
            usage.prices().currency(),
            Currencies.decimals(usage.prices().currency())));
  }

  private static Code describe(KeptCode code, PromoCodeUsage use, String url) {
    return new Code(code.code(), code.terms(), code.ended(), use.orders(), use.saved(), url);
  }

  private CodeList describe(EventMetadata metadata, KeptList list, List<PromoCodeUsage> uses) {
    return new CodeList(
        list.list(),
        list.name(),
        list.isImported() ? store.importedCodes(metadata, list).codes().size() : list.codes(),
        list.isImported(),
        list.terms(),
        list.ended(),
        uses.size(),
        uses.stream().mapToInt(PromoCodeUsage::orders).sum(),
        uses.stream().mapToLong(PromoCodeUsage::saved).sum());
  }
}
