package io.seatkeeper.server.api.shop.buyers;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.checkout.CheckoutForm;
import io.seatkeeper.server.api.shop.checkout.CheckoutGuard;
import io.seatkeeper.server.api.shop.checkout.MarketingConsents;
import io.seatkeeper.server.api.shop.mailguard.MailGuard;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderEndpoints;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.CheckoutRecord;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataIndex;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.Forgotten;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.FoundBuyers;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.KeepingRule;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.KeptBuyer;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.NewBuyer;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.Person;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.Search;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for an order's buyer details, which the buyer submits and the shop can search, correct
 * and erase.
 */
public final class BuyerEndpoints {
  private static final String BUYER = "/v1/events/{event}/orders/{order}/buyer";
  private static final String RULE = "/v1/people/rule";
  private static final int MAX_ATTEMPTS = 10;
  private static final int MAX_FOUND = 100;

  private final MailGuard guard;
  private final OrderService orders;
  private final PersonalDataStore people;
  private final ReceiptRecipientStore recipients;
  private final BuyerRetentionPolicy policy;
  private final NotificationService service;
  private final CheckoutForm form;
  private final CheckoutGuard limits;
  private final MarketingConsents consents;

  public BuyerEndpoints(
      OrderService orders,
      PersonalDataStore people,
      BuyerRetentionPolicy policy,
      NotificationService service,
      CheckoutForm form,
      CheckoutGuard limits,
      MarketingConsents consents,
      MailGuard guard) {
    this.orders = orders;
    this.people = people;
    this.policy = policy;
    this.service = service;
    this.form = form;
    this.limits = limits;
    this.consents = consents;
    this.guard = guard;
    this.recipients = new ReceiptRecipientStore(people);
  }

  public List<Route> routes() {
    return List.of(
        Route.get(BUYER, ORDER, OPTIONAL)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(200, KeptBuyer.class)
            .handle(this::read),
        Route.put(BUYER, ORDER, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .replaying(Route.Replay.CURRENT_STATE)
            .accepting(NewBuyer.class)
            .returning(200, KeptBuyer.class)
            .handle(this::set),
        Route.delete(BUYER, ORDER, SECRET).allowing(BOX_OFFICE).returning(204).handle(this::forget),
        Route.postUnkeyed("/v1/people/search", WORKSPACE, SECRET)
            .allowing(BOX_OFFICE)
            .accepting(Search.class)
            .returning(200, FoundBuyers.class)
            .handle(this::search),
        Route.post("/v1/people/removal", WORKSPACE, SECRET)
            .accepting(Person.class)
            .returning(200, Forgotten.class)
            .handle(this::forgetPerson),
        Route.get(RULE, WORKSPACE, SECRET)
            .allowing(BOX_OFFICE)
            .returning(200, KeepingRule.class)
            .handle(this::rule),
        Route.put(RULE, WORKSPACE, SECRET)
            .accepting(KeepingRule.class)
            .returning(200, KeepingRule.class)
            .handle(this::setRule));
  }

  private ApiResponse read(Exchange exchange) {
    String order = OrderEndpoints.reference(exchange);
    return shown(exchange, place(exchange, order, exchange.query("key")), order);
  }

  private record Place(String workspace, String group, String event) {
    static Place of(EventMetadata event) {
      return new Place(event.workspace(), event.group(), event.key());
    }
  }

  /**
   * Authorises the caller and locates an order's buyer. A secret key finds a stored buyer even
   * after the event or order was purged.
   */
  private Place place(Exchange exchange, String order, @Nullable String key) {
    String name = exchange.param("event");
    Credential credential = exchange.credentialOrNull();
    try {
      EventMetadata event = orders.event(exchange, order);
      orders.permit(event, order, exchange, key);
      return Place.of(event);
    } catch (ProblemException e) {
      String event = EventDirectory.keyOf(name);
      String group = EventDirectory.groupOf(event);
      if (key == null
          && credential != null
          && credential.secret()
          && isKept(new Place(credential.workspace(), group, event), order)) {
        return new Place(credential.workspace(), group, event);
      }
      throw e;
    }
  }

  private boolean isKept(Place place, String order) {
    return people.buyer(place.workspace, place.group, order) != null
        || recipients.of(place.workspace, place.group, order) != null;
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    NewBuyer body = exchange.body(NewBuyer.class);
    String order = OrderEndpoints.reference(exchange);
    EventMetadata event = orders.event(exchange, order);
    orders.permit(event, order, exchange.credential(), body.key());
    CommandDispatcher.noteShard(exchange, event.shard());
    // The outbox records each email in the buyer's record, which can change after it was read.
    for (int attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
      if (OrderOperations.tolerating(
          () -> save(exchange, body, event, order), Rejection.PAPER_CHANGED)) {
        return shown(exchange, Place.of(event), order);
      }
      people.catchUp(event.workspace());
    }
    var _ = save(exchange, body, event, order);
    return shown(exchange, Place.of(event), order);
  }

  /** Returns whether the order has a buyer now. */
  private boolean save(Exchange exchange, NewBuyer body, EventMetadata event, String order)
      throws InterruptedException {
    Found found = orders.find(event, order);
    String name = NormalizedText.clean(text(body.name()));
    String mail = MailAddress.checked(text(body.mail()), "/mail");
    if (NormalizedText.hasControls(name)) {
      throw Problems.invalidValue(
          "/name", "Enter the name on one line, without control characters.");
    }
    Kept before = people.buyer(event.workspace(), event.group(), order);
    boolean anonymous = name.isEmpty() && mail.isEmpty();
    CheckoutRecord checkout =
        form.apply(
            found,
            body,
            before == null || anonymous ? CheckoutRecord.NONE : before.buyer().checkoutOrNone());
    if (anonymous && checkout.equals(CheckoutRecord.NONE)) {
      forget(Place.of(event), order);
      return false;
    }
    boolean bought = found.isBought();
    boolean byBuyer = !exchange.credential().secret();
    String earlier = before == null ? "" : before.buyer().mail();
    if (!earlier.equalsIgnoreCase(mail) && (bought || !earlier.isEmpty())) {
      limits.readdress(found, earlier, mail, byBuyer);
    }
    Buyer buyer =
        new Buyer(
            event.key(),
            order,
            name,
            mail,
            text(body.language()),
            bought,
            mails(before, mail),
            byBuyer && !isKnown(before, mail),
            before == null ? null : before.buyer().told(),
            checkout.equals(CheckoutRecord.NONE) ? null : checkout,
            guard.networkOf(exchange));
    people.keep(
        event.workspace(),
        event.group(),
        before == null ? 0 : before.revision(),
        policy.endWallMillis(found, bought),
        buyer);
    consents.update(event, buyer, body.marketingConsent(), byBuyer);
    recipients.follow(event.workspace(), event.group(), order, mail);
    // The order may have been paid since it was read.
    service.look(orders.find(event, order));
    return true;
  }

  /** Whether the shop entered this address, or its owner confirmed it. */
  private static boolean isKnown(@Nullable Kept before, String mail) {
    return before != null && !before.buyer().unconfirmed() && before.buyer().mail().equals(mail);
  }

  /** A changed address starts without emails: the previous one was mistyped, or somebody else's. */
  private static List<BuyerMail> mails(@Nullable Kept before, String mail) {
    return before == null || !before.buyer().mail().equalsIgnoreCase(mail)
        ? List.of()
        : before.buyer().mails();
  }

  private static String text(@Nullable String said) {
    return Objects.requireNonNullElse(said, "").strip();
  }

  private ApiResponse forget(Exchange exchange) throws InterruptedException {
    String order = OrderEndpoints.reference(exchange);
    Place place = place(exchange, order, null);
    if (!isKept(place, order)) {
      orders.find(WorkspaceScope.of(place.workspace), place.event, order);
    }
    forget(place, order);
    return ApiResponse.empty(204);
  }

  private void forget(Place place, String order) throws InterruptedException {
    Kept kept = people.buyer(place.workspace, place.group, order);
    if (kept != null) {
      limits.forget(place.workspace, order, kept.buyer().mail());
    }
    people.forgetBuyer(place.workspace, place.group, order);
    recipients.forget(place.workspace, place.group, order);
    consents.forget(place.workspace, place.group, order);
  }

  private ApiResponse search(Exchange exchange) {
    String text = exchange.body(Search.class).text();
    List<PersonalDataIndex.Match> found =
        people.index().search(exchange.credential().workspace(), text, MAX_FOUND + 1);
    List<KeptBuyer> items =
        found.stream()
            .limit(MAX_FOUND)
            .map(
                match ->
                    match.recipient()
                        ? recipient(match.person())
                        : document(exchange.credential().workspace(), match.person(), true))
            .distinct()
            .toList();
    FoundBuyers buyers = new FoundBuyers(items, found.size() > MAX_FOUND ? true : null);
    return ApiResponse.json(200, buyers);
  }

  private ApiResponse forgetPerson(Exchange exchange) throws InterruptedException {
    String mail = exchange.body(Person.class).mail();
    int records = people.forgetAll(exchange.credential().workspace(), mail);
    return ApiResponse.json(200, new Forgotten(records));
  }

  private ApiResponse rule(Exchange exchange) {
    return ApiResponse.json(200, policy.rule(exchange.credential().workspace()));
  }

  private ApiResponse setRule(Exchange exchange) throws InterruptedException {
    KeepingRule rule = exchange.body(KeepingRule.class);
    policy.setRule(exchange.credential().workspace(), rule);
    return ApiResponse.json(200, rule);
  }

  private ApiResponse shown(Exchange exchange, Place place, String order) {
    Credential credential = exchange.credentialOrNull();
    boolean shop = credential != null && credential.secret() && service.sends();
    Kept kept = people.buyer(place.workspace, place.group, order);
    KeptBuyer document =
        kept == null
            ? new KeptBuyer(place.event, order, "", "", "", null, null, null, null, null)
            : document(place.workspace, kept, shop);
    return ApiResponse.json(200, document);
  }

  private KeptBuyer document(String workspace, Kept kept, boolean shop) {
    Buyer buyer = kept.buyer();
    return new KeptBuyer(
        buyer.event(),
        buyer.order(),
        buyer.name(),
        buyer.mail(),
        buyer.language(),
        instant(kept.endsWallMillis()),
        shop ? buyer.mails() : null,
        buyer.checkout(),
        consents.givenAt(workspace, kept.group(), buyer.order()),
        null);
  }

  private static KeptBuyer recipient(Kept kept) {
    Buyer person = kept.buyer();
    return new KeptBuyer(
        person.event(),
        person.order(),
        person.name(),
        person.mail(),
        person.language(),
        instant(kept.endsWallMillis()),
        null,
        null,
        null,
        true);
  }

  /** Returns the end of a retention period in ISO 8601; null if it never ends. */
  static @Nullable String instant(long wallMillis) {
    return wallMillis == Long.MAX_VALUE ? null : Instant.ofEpochMilli(wallMillis).toString();
  }
}
