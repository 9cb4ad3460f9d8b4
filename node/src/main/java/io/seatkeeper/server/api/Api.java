package io.seatkeeper.server.api;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.books.BooksPart;
import io.seatkeeper.server.api.buyers.BuyersPart;
import io.seatkeeper.server.api.changes.ChangesPart;
import io.seatkeeper.server.api.events.EventsPart;
import io.seatkeeper.server.api.houses.HousesPart;
import io.seatkeeper.server.api.lists.ListsPart;
import io.seatkeeper.server.api.mails.MailsPart;
import io.seatkeeper.server.api.money.MoneyPart;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.prices.PricesPart;
import io.seatkeeper.server.api.receipts.ReceiptsPart;
import io.seatkeeper.server.api.room.WaitingPart;
import io.seatkeeper.server.api.seats.SeatsPart;
import io.seatkeeper.server.api.seatsio.SeatsioPart;
import io.seatkeeper.server.api.setup.OutsideSettings;
import io.seatkeeper.server.api.setup.SetupPart;
import io.seatkeeper.server.api.shows.ShowBoard;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.terms.TermsPart;
import io.seatkeeper.server.api.texts.TextBook;
import io.seatkeeper.server.api.texts.TextsPart;
import io.seatkeeper.server.api.tickets.TicketsPart;
import io.seatkeeper.server.auth.KeyRing;
import io.seatkeeper.server.certificate.CertificateKeeper;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.live.Announcement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** API v1 without the live map: its parts, the lower ones first. */
public final class Api implements AutoCloseable {
  private final Ground ground;
  private final ShowsPart shows;
  private final TextsPart texts;
  private final MoneyPart money;
  private final SetupPart setup;
  private final IdempotencyCache idempotency;
  private final ScheduledTask eviction;
  private final List<ApiPart> parts = new ArrayList<>();

  /**
   * The parts over a node's shards.
   *
   * @param keys is told when a key was added or revoked here
   * @param condition how the node is, apart from its shards
   * @param outside what the configuration says of what the owner may set
   * @param handover how long a node that begins to send mail leaves it to the one before
   */
  public Api(
      Ground ground,
      KeyRing keys,
      Condition condition,
      OutsideSettings outside,
      Duration handover) {
    this.ground = ground;
    TermsPart terms = with(new TermsPart(ground));
    with(new SeatsPart(ground, terms));
    HousesPart houses = with(new HousesPart(ground));
    shows = with(new ShowsPart(ground, terms));
    with(new PricesPart(ground, terms));
    texts = with(new TextsPart(ground));
    with(new WaitingPart(ground, terms, shows, texts, outside.webhooks()));
    OrdersPart orders = with(new OrdersPart(ground, terms, shows));
    ReceiptsPart receipts = with(new ReceiptsPart(ground, shows, texts, orders));
    money = with(new MoneyPart(ground, shows, orders, receipts));
    with(new BooksPart(shows, texts, receipts, money));
    TicketsPart tickets = with(new TicketsPart(ground, shows, texts, orders));
    ChangesPart changes = with(new ChangesPart(ground, shows, tickets, outside.webhooks()));
    MailsPart mails = with(new MailsPart(ground, shows, texts, orders, money, tickets, handover));
    with(new BuyersPart(ground, orders, receipts, tickets, mails));
    with(new ListsPart(ground, terms, houses, shows, orders, mails));
    EventsPart events = with(new EventsPart(ground, terms, shows, orders, List.copyOf(parts)));
    with(new SeatsioPart(ground, houses, events));
    setup =
        with(
            new SetupPart(
                ground, texts, shows, orders, receipts, events, keys, outside, changes::carryOver));
    with(new NodePart(ground, keys, condition));
    parts.forEach(part -> part.start(ground.scheduler()));
    idempotency = new IdempotencyCache(ground);
    eviction = idempotency.start(ground.scheduler());
  }

  private <T extends ApiPart> T with(T part) {
    parts.add(part);
    return part;
  }

  /** Every route. */
  public List<Route> routes() {
    return idempotency.around(parts.stream().flatMap(part -> part.routes().stream()).toList());
  }

  /** What those who watch an event are told besides its map. */
  public List<Announcement> announcements() {
    return parts.stream().flatMap(part -> part.announcements().stream()).toList();
  }

  /**
   * The public key with which the built-in page sells an event; empty where it does not. Does not
   * block.
   */
  public CompletionStage<String> pageKey(String event) {
    return events()
        .findLater(Scope.any(), event)
        .thenCompose(
            found -> found.map(this::pageKey).orElse(CompletableFuture.completedStage("")));
  }

  private CompletionStage<String> pageKey(KnownEvent event) {
    return event.pageKey().isEmpty()
        ? CompletableFuture.supplyAsync(() -> money.ways.pageKey(event), Thread::startVirtualThread)
        : CompletableFuture.completedStage(event.pageKey());
  }

  /** Whether buyers come to an event's page through a waiting room. Does not block. */
  public boolean hasRoom(String event) {
    KnownEvent known = events().known(Scope.any(), event);
    return known != null && known.hasRoom();
  }

  /** The number under which an event's metrics are kept; 0 for none. Does not block. */
  public int eventNumber(String event) {
    return events().numberOf(Scope.any(), event);
  }

  /** What is told of shows, for the pages. */
  public ShowBoard shows() {
    return shows.board;
  }

  /** What organisers say in their own words, for the pages. */
  public TextBook texts() {
    return texts.texts;
  }

  /** The certificate that the nodes get by themselves, for the ports that show it. */
  public CertificateKeeper certificates() {
    return setup.certificates;
  }

  /** Finds events, for endpoints elsewhere. */
  public EventDirectory events() {
    return ground.events();
  }

  @Override
  public void close() {
    eviction.close();
    parts.reversed().forEach(ApiPart::close);
    events().close();
  }
}
