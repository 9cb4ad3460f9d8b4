package io.seatkeeper.server.api.prices;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.terms.CodeBook;
import io.seatkeeper.server.api.terms.CodeDesk;
import io.seatkeeper.server.api.terms.CodeRequests.CodeTerms;
import io.seatkeeper.server.api.terms.CodeRequests.TypedCode;
import io.seatkeeper.server.api.terms.KeptCodes;
import io.seatkeeper.server.api.terms.PriceDocuments.CurrencyList;
import io.seatkeeper.server.api.terms.PriceDocuments.NewPriceList;
import io.seatkeeper.server.api.terms.PriceDocuments.PriceList;
import io.seatkeeper.server.api.terms.PriceDocuments.TypeOfTicket;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What an event's tickets cost: shown to everybody, set by the organiser. */
public final class PriceEndpoints {
  private static final String PATH = "/v1/events/{event}/prices";
  private static final JsonBody<NewPriceList> NEW = JsonBody.of(NewPriceList.class);
  private static final JsonBody<TypedCode> TYPED = JsonBody.of(TypedCode.class);
  private static final List<String> ORDERS_KEEP_PRICES =
      List.of("Orders that are open keep what they cost.");

  private final TimeSource time;
  private final EventDirectory events;
  private final Sender sender;
  private final Providers providers;
  private final CodeBook codes;
  private final CodeDesk desk;

  public PriceEndpoints(
      EventDirectory events,
      Sender sender,
      Providers providers,
      CodeBook codes,
      CodeDesk desk,
      TimeSource time) {
    this.time = time;
    this.events = events;
    this.sender = sender;
    this.providers = providers;
    this.codes = codes;
    this.desk = desk;
  }

  public List<Route> routes() {
    Answer currencies = Answer.json(200, Json.type(CurrencyList.class), CurrencyList.all());
    return List.of(
        Route.get("/v1/currencies", Access.OPEN, exchange -> exchange.answer(currencies)),
        Route.read(PATH, Access.TOLERANT, Endpoint.blocking(this::read))
            .allowing(READER, BOX_OFFICE),
        Route.ask(PATH, Access.OPTIONAL, Endpoint.blocking(this::readWithCode))
            .allowing(BOX_OFFICE),
        Route.put(PATH, Access.SECRET, Endpoint.blocking(this::set)));
  }

  private Answer read(Exchange exchange) {
    KnownEvent event = events.find(exchange);
    Credential credential = exchange.credentialOrNull();
    boolean shop =
        credential != null
            && credential.secret()
            && credential.workspace().equals(event.workspace());
    Prices prices = find(event).prices();
    KeptCodes kept = codes.of(event);
    return answer(shop ? PriceList.ofAll(prices, kept, null) : PriceList.of(prices, kept));
  }

  /** What a buyer with a code sees and pays, unless others have used it up. */
  private Answer readWithCode(Exchange exchange) {
    String typed = exchange.body(TYPED).code();
    KnownEvent event = events.find(exchange);
    KeptCodes.Found code = desk.find(exchange, event, typed);
    Seen seen = find(event, code.name());
    if (code.mostOrders() > 0 && seen.codeUses() >= code.mostOrders()) {
      throw Problem.of(Rejection.CODE_USED_UP, code.name()).at("/code").thrown();
    }
    return answer(PriceList.with(seen.prices(), codes.of(event), code));
  }

  private Answer set(Exchange exchange) throws InterruptedException {
    NewPriceList body = exchange.body(NEW);
    Prices prices = body.checked();
    KnownEvent event = events.find(exchange);
    PaymentProvider provider = providers.of(event.mode());
    if (provider != null) {
      check(prices, provider);
      codes
          .of(event)
          .living(time.instant())
          .forEach((code, terms) -> check(prices, provider, code, terms));
    }
    List<String> before = codes.of(event).hidden();
    List<String> hidden = hidden(body, before);
    Reply reply =
        Set.copyOf(before).equals(Set.copyOf(hidden))
            ? sender.whileMoving(() -> set(event, prices))
            : set(event, prices, before, hidden);
    Seen seen = find(events.find(exchange));
    return Sender.stamped(
        answer(
            PriceList.ofAll(
                seen.prices(), codes.of(event), seen.ordered() ? ORDERS_KEEP_PRICES : null)),
        reply);
  }

  /**
   * Sets prices of which others than before need a code. What is hidden from now on is so before it
   * has its price, and what is shown not before that.
   */
  private Reply set(KnownEvent event, Prices prices, List<String> before, List<String> hidden)
      throws InterruptedException {
    Set<String> both = new LinkedHashSet<>(before);
    both.addAll(hidden);
    hide(event, List.copyOf(both));
    try {
      sender.whileMoving(() -> set(event, inOtherOrder(prices)));
    } catch (ProblemException refused) {
      hide(event, before);
      throw refused;
    }
    hide(event, hidden);
    return sender.whileMoving(() -> set(event, prices));
  }

  /**
   * The same prices, which the engine takes for others: so who watches the event is told of them
   * once more when only codes have changed.
   */
  private static Prices inOtherOrder(Prices prices) {
    List<Prices.Price> rotated = new ArrayList<>(prices.prices());
    Collections.rotate(rotated, 1);
    return new Prices(
        prices.currency(),
        prices.feePerTicket(),
        prices.feePerOrder(),
        prices.ticketTypes(),
        rotated);
  }

  private Reply set(KnownEvent found, Prices prices) throws InterruptedException {
    KnownEvent event = events.find(Scope.of(found), found.key());
    return sender.sendAndWait(
        event.shard(), event, Request.unkeyed(new SetPrices(event.number(), prices)));
  }

  /** The ticket types that need a code; programs that know of none leave it as it is. */
  private static List<String> hidden(NewPriceList body, List<String> before) {
    return body.ticketTypes().stream()
        .filter(type -> type.needsCode() == null ? before.contains(type.key()) : type.needsCode())
        .map(TypeOfTicket::key)
        .toList();
  }

  private void hide(KnownEvent event, List<String> types) throws InterruptedException {
    codes.change(event.workspace(), event.key(), kept -> kept.withHidden(types));
  }

  private static void check(Prices prices, PaymentProvider provider, String code, CodeTerms terms) {
    String fault = CodeTermsCheck.fault(provider, prices, terms);
    if (fault != null) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "With the code " + code + " a ticket would cost too little: end it first. " + fault)
          .at("/prices")
          .thrown();
    }
  }

  /** The smallest order has one ticket: it has to be worth a payment. */
  private static void check(Prices prices, PaymentProvider provider) {
    for (Prices.Price price : prices.prices()) {
      long least = price.amount() + prices.feePerTicket() + prices.feePerOrder();
      String fault = price.amount() == 0 ? null : provider.amountFault(prices.currency(), least);
      if (fault != null) {
        throw Problem.of(ProblemCode.VALUE_INVALID, fault).at("/prices").thrown();
      }
    }
  }

  /**
   * What an event says of its prices.
   *
   * @param ordered whether there are open orders, which keep theirs
   * @param codeUses how many orders use the code that was asked about
   */
  private record Seen(Prices prices, boolean ordered, int codeUses) {}

  private static Seen find(KnownEvent event) {
    return find(event, "");
  }

  private static Seen find(KnownEvent event, String code) {
    Seen found =
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen == null
                      ? null
                      : new Seen(
                          seen.prices(),
                          view.money(event.number()).open() > 0,
                          code.isEmpty() ? 0 : seen.usesOf(code));
                });
    if (found == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return found;
  }

  private static Answer answer(PriceList list) {
    return Answer.json(200, Json.type(PriceList.class), list);
  }
}
