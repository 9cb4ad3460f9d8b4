package io.seatkeeper.server.api.shop.resale;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.waitingroom.QueueRequests;
import io.seatkeeper.server.api.shop.checkout.CheckoutGuard;
import io.seatkeeper.server.api.shop.mailguard.MailGuard;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.resale.ResaleBodies.Entry;
import io.seatkeeper.server.api.shop.resale.ResaleBodies.EntryKey;
import io.seatkeeper.server.api.shop.resale.ResaleBodies.ListCategory;
import io.seatkeeper.server.api.shop.resale.ResaleBodies.ListStatus;
import io.seatkeeper.server.api.shop.resale.ResaleBodies.NewEntry;
import io.seatkeeper.server.api.shop.resale.ResaleBodies.QueuePlace;
import io.seatkeeper.server.api.shop.resale.WaitingContacts.Contact;
import io.seatkeeper.server.api.shop.resale.WaitingContacts.StoredContact;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails.Evening;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The endpoints with which fans and staff join, read and leave a waiting list. */
final class WaitingListEndpoints {
  private static final String LIST = "/v1/events/{event}/waiting-list";
  private static final String ENTRY = LIST + "/entries/{entry}";
  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

  private final MailGuard guard;
  private final CheckoutGuard limits;
  private final EventDirectory events;
  private final WaitingListService service;
  private final WaitingContacts contacts;
  private final ResalePolicy policy;
  private final NotificationService mails;

  WaitingListEndpoints(
      EventDirectory events,
      WaitingListService service,
      WaitingContacts contacts,
      ResalePolicy policy,
      NotificationService mails,
      MailGuard guard,
      CheckoutGuard limits) {
    this.events = events;
    this.service = service;
    this.contacts = contacts;
    this.policy = policy;
    this.mails = mails;
    this.guard = guard;
    this.limits = limits;
  }

  List<Route> routes() {
    return List.of(
        Route.read(LIST, EVENT, OPEN).returning(200, ListStatus.class).handle(this::status),
        Route.postUnkeyed(LIST + "/requests", EVENT, OPEN)
            .accepting(NewEntry.class)
            .returning(204)
            .handle(this::request),
        Route.postUnkeyed(LIST + "/entries", EVENT, SECRET)
            .allowing(KeyRole.BOX_OFFICE)
            .accepting(NewEntry.class)
            .returning(200, Entry.class)
            .handle(this::add),
        Route.read(ENTRY, EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(200, Entry.class)
            .handle(this::show),
        Route.delete(ENTRY, EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(204)
            .handle(this::leave),
        Route.put(ENTRY + "/confirmation", EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(EntryKey.class)
            .returning(200, Entry.class)
            .handle(this::confirm),
        Route.put(ENTRY + "/claim", EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(EntryKey.class)
            .returning(200, Entry.class)
            .handle(this::claim));
  }

  static String state(ResalePolicy.Current current) {
    return current.hasWaitingList() ? current.mode().name().toLowerCase(Locale.ROOT) : "off";
  }

  private ApiResponse status(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    Evening details = service.details(event);
    ListStatus status =
        new ListStatus(
            details.name(),
            details.show().timeZone(),
            state(policy.of(event)),
            service.maxQuantity(event),
            event.venue().seatCount() > 0,
            event.venue().categories().stream()
                .map(each -> new ListCategory(each.key(), each.label()))
                .toList());
    return ApiResponse.json(200, status).forEverybody(CacheHeaders.CROWDS);
  }

  /** The response does not reveal whether the address is on the list. */
  private ApiResponse request(Exchange exchange) throws InterruptedException {
    NewEntry body = exchange.body(NewEntry.class);
    EventMetadata event = events.find(exchange);
    Contact wanted = checked(event, body);
    mails.requireServer();
    guard.admit(exchange, wanted.mail(), event, null);
    service.request(event, wanted, guard.networkOf(exchange) == null);
    return ApiResponse.empty(204);
  }

  private ApiResponse add(Exchange exchange) throws InterruptedException {
    NewEntry body = exchange.body(NewEntry.class);
    EventMetadata event = events.find(exchange);
    Contact wanted = checked(event, body);
    long id = service.idOf(event, wanted.mail());
    join(event, id, wanted);
    return describe(exchange, event, id, false);
  }

  private void join(EventMetadata event, long id, Contact wanted) throws InterruptedException {
    if (!limits.allows(event, wanted.mail(), wanted.demand().quantity())) {
      throw Problem.of(
              Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(service.maxQuantity(event)))
          .at("/quantity")
          .thrown();
    }
    service.join(event, id, wanted);
  }

  private Contact checked(EventMetadata event, NewEntry body) {
    if (policy.of(event).mode() == Mode.CLOSED) {
      throw Problem.of(Rejection.WAITING_LIST_CLOSED, event.key()).thrown();
    }
    Contact wanted =
        new Contact(MailAddress.required(body.mail(), "/mail"), event.key(), body, false, 0);
    int most = service.maxQuantity(event);
    if (body.quantity() > most) {
      throw Problem.of(Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(most))
          .at("/quantity")
          .thrown();
    }
    for (String category : wanted.demand().categories()) {
      if (event.venue().categoryIndexOf(category) < 0) {
        throw Problem.of(Rejection.CATEGORY_UNKNOWN, category).at("/categories").thrown();
      }
    }
    QueuePlace queue = body.queue();
    if (queue != null) {
      QueueRequests.bytes(queue.secret(), "/queue/secret");
      QueueRequests.bytes(queue.path(), "/queue/path");
    }
    return wanted;
  }

  private ApiResponse show(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    return describe(exchange, event, permit(exchange, event, exchange.query("key")), false);
  }

  private ApiResponse leave(Exchange exchange) throws InterruptedException {
    EventMetadata event = events.find(exchange);
    long id = permit(exchange, event, exchange.query("key"));
    service.leave(event, id);
    return ApiResponse.empty(204);
  }

  /** A repeated confirmation does not revive an entry that has ended since. */
  private ApiResponse confirm(Exchange exchange) throws InterruptedException {
    String key = exchange.body(EntryKey.class).key();
    EventMetadata event = events.find(exchange);
    long id = permit(exchange, event, key);
    service.catchUp(event);
    StoredContact stored = contacts.find(event, id);
    if (stored != null && isUnconfirmed(stored, service.entry(event, id))) {
      join(event, id, stored.contact());
      guard.confirmed(guard.networkOf(exchange), stored.contact().mail(), event);
    }
    return describe(exchange, event, id, false);
  }

  /** A contact without an entry was rejected, or joined after the point of a restore. */
  private static boolean isUnconfirmed(StoredContact stored, @Nullable WaitingListEntry entry) {
    return entry == null || (!stored.contact().confirmed() && !entry.status().isActive());
  }

  private ApiResponse claim(Exchange exchange) throws InterruptedException {
    String key = exchange.body(EntryKey.class).key();
    EventMetadata event = events.find(exchange);
    long id = permit(exchange, event, key);
    service.catchUp(event);
    WaitingListEntry entry = service.entry(event, id);
    if (entry == null || !entry.status().hasOffer()) {
      throw Problem.of(Rejection.OFFER_ENDED, event.key()).thrown();
    }
    if (service.quote(event, entry) != null) {
      service.start(event, entry);
    }
    return describe(exchange, event, id, true);
  }

  private long permit(Exchange exchange, EventMetadata event, @Nullable String key) {
    String id = exchange.param("entry");
    Credential credential = exchange.credentialAt(event.workspace());
    if (credential != null) {
      event.permit(credential);
    }
    if (!ID.matcher(id).matches()) {
      throw unknown();
    }
    long entry = HexFormat.fromHexDigitsToLong(id);
    boolean permitted =
        key == null
            ? credential != null && credential.secret()
            : MessageDigest.isEqual(
                service.keyOf(event, entry).getBytes(StandardCharsets.UTF_8),
                key.getBytes(StandardCharsets.UTF_8));
    if (!permitted) {
      throw Problem.of(
              ProblemCode.ORDER_KEY_NEEDED,
              "The entry's key is required. Take it from the entry's link, and send it as key. A"
                  + " shop needs only its secret key.")
          .about("key")
          .thrown();
    }
    return entry;
  }

  private ApiResponse describe(Exchange exchange, EventMetadata event, long id, boolean withToken) {
    StoredContact stored = contacts.find(event, id);
    WaitingListEntry entry = service.entry(event, id);
    String url = exchange.buyersOrigin() + service.link(event, id);
    Entry described;
    if (stored != null && isUnconfirmed(stored, entry)) {
      Demand demand = stored.contact().demand();
      described =
          new Entry(
              WaitingContacts.id(id),
              "unconfirmed",
              demand.quantity(),
              demand.categories(),
              demand.split(),
              null,
              null,
              url);
    } else if (entry != null) {
      Demand demand = entry.demand();
      Integer position =
          entry.status() == Status.WAITING
              ? service.read(event, (_, seen) -> seen.waitingList().position(entry))
              : null;
      described =
          new Entry(
              WaitingContacts.id(id),
              entry.status().name().toLowerCase(Locale.ROOT),
              demand.quantity(),
              demand.categories(),
              demand.split(),
              position,
              service.offer(event, entry, withToken),
              url);
    } else {
      throw unknown();
    }
    return ApiResponse.json(200, described);
  }

  private static ProblemException unknown() {
    return Problem.of(
            ProblemCode.ENTRY_UNKNOWN,
            "There is no such waiting list entry. An unconfirmed one is erased after two days; join"
                + " again.")
        .thrown();
  }
}
