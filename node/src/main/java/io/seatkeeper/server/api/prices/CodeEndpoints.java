package io.seatkeeper.server.api.prices;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.state.CodeUse;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.table.Csv;
import io.seatkeeper.server.api.table.Spreadsheet;
import io.seatkeeper.server.api.terms.CodeBook;
import io.seatkeeper.server.api.terms.CodeRequests.Code;
import io.seatkeeper.server.api.terms.CodeRequests.CodeList;
import io.seatkeeper.server.api.terms.CodeRequests.CodeTerms;
import io.seatkeeper.server.api.terms.CodeRequests.Codes;
import io.seatkeeper.server.api.terms.CodeRequests.NewCodeList;
import io.seatkeeper.server.api.terms.KeptCodes;
import io.seatkeeper.server.api.terms.KeptCodes.KeptCode;
import io.seatkeeper.server.api.terms.KeptCodes.KeptList;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.api.terms.SaleRequests;
import io.seatkeeper.server.auth.ListCodes;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.people.CodeHolders;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.text.TypedText;
import java.security.SecureRandom;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The codes of an event: made, changed, ended, listed with their uses, handed out as tables. */
public final class CodeEndpoints {
  static final int MOST_CODES = 200;
  static final int MOST_LISTS = 100;

  private static final String CODES = "/v1/events/{event}/codes";
  private static final String CODE = CODES + "/{code}";
  private static final String LIST = "/v1/events/{event}/code-lists/{list}";
  private static final JsonBody<CodeTerms> TERMS = JsonBody.of(CodeTerms.class);
  private static final JsonBody<NewCodeList> NEW_LIST = JsonBody.of(NewCodeList.class);
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern LIST_KEY = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  private final EventDirectory events;
  private final CodeBook book;
  private final CodeTermsCheck check;
  private final CodeDownload table;
  private final SecureRandom random = new SecureRandom();

  public CodeEndpoints(
      EventDirectory events, CodeBook book, Providers providers, CodeHolders holders) {
    this.table = new CodeDownload(book, holders);
    this.events = events;
    this.book = book;
    this.check = new CodeTermsCheck(providers);
  }

  public List<Route> routes() {
    return List.of(
        Route.read(CODES, Access.SECRET, Endpoint.blocking(this::read)).allowing(BOX_OFFICE),
        Route.put(CODE, Access.SECRET, Endpoint.blocking(this::set)),
        Route.delete(CODE, Access.SECRET, Endpoint.blocking(this::end)),
        Route.put(LIST, Access.SECRET, Endpoint.blocking(this::setList)),
        Route.delete(LIST, Access.SECRET, Endpoint.blocking(this::endList)),
        Route.read(
                LIST + "/codes.csv",
                Access.SECRET,
                Endpoint.blocking(exchange -> table.answer(exchange, event(exchange), new Csv())))
            .allowing(BOX_OFFICE),
        Route.read(
                LIST + "/codes.xlsx",
                Access.SECRET,
                Endpoint.blocking(
                    exchange ->
                        table.answer(
                            exchange, event(exchange), new Spreadsheet("Codes", ZoneOffset.UTC))))
            .allowing(BOX_OFFICE));
  }

  private KnownEvent event(Exchange exchange) {
    KnownEvent event = events.find(exchange);
    return event;
  }

  private Answer read(Exchange exchange) {
    return shown(exchange, event(exchange));
  }

  // ---- codes with a text of the organiser's choice ----

  private Answer set(Exchange exchange) throws InterruptedException {
    CodeTerms terms = exchange.body(TERMS);
    KnownEvent event = event(exchange);
    String text = exchange.param("code").strip();
    String plain = KeptCodes.plain(text);
    if (plain.length() < SaleRequests.LEAST_CODE || text.length() > SaleRequests.CODE) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "A code has "
                  + SaleRequests.LEAST_CODE
                  + " to "
                  + SaleRequests.CODE
                  + " characters, without blanks and dashes.")
          .about("code")
          .thrown();
    }
    check.require(event, terms, "");
    KeptList brought = book.ownListOf(event, text);
    if (brought != null && !brought.ended()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The list " + brought.name() + " has this code. Change it there, or choose another.")
          .about("code")
          .thrown();
    }
    return changed(
        exchange,
        event,
        kept -> {
          // Orders know the code by its first spelling.
          String first =
              kept.codes().stream()
                  .filter(code -> code.plain().equals(plain))
                  .map(KeptCode::code)
                  .findFirst()
                  .orElse(text);
          requireSameNumbers(first, text);
          KeptCodes codes = kept.with(new KeptCode(first, plain, terms, false));
          if (codes.codes().size() > MOST_CODES) {
            throw full("An event has " + MOST_CODES + " codes at most. For more, make a list.");
          }
          return codes;
        });
  }

  /** Buyers may leave dashes out, so the members M-1-23 and M-12-3 would have one code. */
  private static void requireSameNumbers(String first, String text) {
    boolean hasParts = text.length() > KeptCodes.plain(text).length();
    if (hasParts && !numbers(first).equals(numbers(text))) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The event has the code "
                  + first
                  + ", which is the same without blanks and dashes."
                  + " To change it, write it so. For another code, add a letter or zeros.")
          .about("code")
          .thrown();
    }
  }

  private static List<String> numbers(String code) {
    return NUMBER.matcher(TypedText.fold(code)).results().map(MatchResult::group).toList();
  }

  private Answer end(Exchange exchange) throws InterruptedException {
    KnownEvent event = event(exchange);
    String plain = KeptCodes.plain(exchange.param("code"));
    return changed(
        exchange,
        event,
        kept -> {
          for (KeptCode code : kept.codes()) {
            if (code.plain().equals(plain)) {
              return kept.with(new KeptCode(code.code(), plain, code.terms(), true));
            }
          }
          throw Problem.of(
                  ProblemCode.CODE_UNKNOWN,
                  "The event has no code "
                      + exchange.param("code")
                      + ". One of a list ends with it.")
              .thrown();
        });
  }

  // ---- lists ----

  private Answer setList(Exchange exchange) throws InterruptedException {
    NewCodeList wanted = exchange.body(NEW_LIST);
    KnownEvent event = event(exchange);
    String key = exchange.param("list");
    if (!LIST_KEY.matcher(key).matches()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "A list's key has 1 to 64 letters, digits, dashes and underscores.")
          .about("list")
          .thrown();
    }
    check.require(event, wanted.terms(), "/terms");
    String signing = ListCodes.newKey(random);
    return changed(exchange, event, kept -> kept.with(list(kept, key, wanted, signing)));
  }

  /** A new list, or the one that is there with other terms: its codes stay what they are. */
  private static KeptList list(KeptCodes kept, String key, NewCodeList wanted, String signing) {
    int next = 0;
    for (KeptList list : kept.lists()) {
      if (list.list().equals(key)) {
        if (list.codes() != wanted.codes()) {
          throw Problem.of(
                  ProblemCode.VALUE_INVALID,
                  list.isOwn()
                      ? "You bring the codes of this list: say 0."
                      : "This list has "
                          + list.codes()
                          + " codes, which stay. For others, make another list.")
              .at("/codes")
              .thrown();
        }
        return new KeptList(
            key, wanted.name(), list.first(), list.codes(), list.key(), wanted.terms(), false);
      }
      next = list.isOwn() ? next : Math.max(next, list.first() + list.codes());
    }
    if (kept.lists().size() >= MOST_LISTS || next + wanted.codes() > ListCodes.NUMBERS) {
      throw full(
          "An event has "
              + MOST_LISTS
              + " lists at most, with "
              + ListCodes.NUMBERS
              + " codes together.");
    }
    int first = wanted.codes() == 0 ? KeptList.OWN : next;
    return new KeptList(key, wanted.name(), first, wanted.codes(), signing, wanted.terms(), false);
  }

  private static RuntimeException full(String detail) {
    return Problem.of(ProblemCode.VALUE_INVALID, detail).thrown();
  }

  private Answer endList(Exchange exchange) throws InterruptedException {
    KnownEvent event = event(exchange);
    return changed(
        exchange,
        event,
        kept -> {
          KeptList list = CodeDownload.list(kept, exchange);
          return kept.with(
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

  // ---- what is told ----

  private Answer changed(Exchange exchange, KnownEvent event, UnaryOperator<KeptCodes> change)
      throws InterruptedException {
    Reply reply = book.change(event.workspace(), event.key(), change);
    return Sender.stamped(shown(exchange, event), reply);
  }

  private Answer shown(Exchange exchange, KnownEvent event) {
    KeptCodes kept = book.of(event);
    CodeDownload.Seen seen = CodeDownload.find(event);
    Map<String, CodeUse> ofCodes = new HashMap<>();
    Map<String, List<CodeUse>> ofLists = new HashMap<>();
    for (CodeUse use : seen.used()) {
      KeptList list = kept.listOf(ListCodes.number(KeptCodes.plain(use.code())));
      list = list == null ? book.ownListOf(event, use.code()) : list;
      ofCodes.put(use.code(), use);
      if (list != null) {
        ofLists.computeIfAbsent(list.list(), _ -> new ArrayList<>()).add(use);
      }
    }
    return Answer.json(
        200,
        Json.type(Codes.class),
        new Codes(
            kept.codes().stream()
                .map(
                    code ->
                        document(
                            code,
                            ofCodes.getOrDefault(code.code(), new CodeUse(code.code(), 0, 0)),
                            CodeDownload.url(exchange, event, code.code())))
                .toList(),
            kept.lists().stream()
                .map(list -> document(event, list, ofLists.getOrDefault(list.list(), List.of())))
                .toList(),
            seen.prices().currency(),
            PriceDocuments.digits(seen.prices().currency())));
  }

  private static Code document(KeptCode code, CodeUse use, String url) {
    return new Code(code.code(), code.terms(), code.ended(), use.orders(), use.saved(), url);
  }

  private CodeList document(KnownEvent event, KeptList list, List<CodeUse> uses) {
    return new CodeList(
        list.list(),
        list.name(),
        list.isOwn() ? book.own(event, list).codes().size() : list.codes(),
        list.isOwn(),
        list.terms(),
        list.ended(),
        uses.size(),
        uses.stream().mapToInt(CodeUse::orders).sum(),
        uses.stream().mapToLong(CodeUse::saved).sum());
  }
}
