package io.seatkeeper.server.personaldata.buyers;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.events.seatingcharts.SeatListQuery;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderBodies;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.checkout.CheckoutForm;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.orders.checkout.MarketingConsents;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.CheckoutRecord;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.PersonalDataIndex;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Forgotten;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.FoundBuyers;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.KeepingRule;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.KeptBuyer;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.NewBuyer;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Person;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Search;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.tickets.reissue.OrderReissuer;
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
  private static final String FORCE = "force";
  private static final int MAX_ATTEMPTS = 10;
  private static final int MAX_FOUND = 100;

  private final MailGuard mailGuard;
  private final OrderService orders;
  private final OrderAccess orderAccess;
  private final PersonalDataStore personalData;
  private final ReceiptRecipientStore recipients;
  private final BuyerRetentionPolicy retention;
  private final NotificationService notifications;
  private final CheckoutForm form;
  private final CheckoutGuard checkoutGuard;
  private final MarketingConsents consents;
  private final OrderReissuer reissuer;
  private final BuyerErasure erasure;
  private final ErasureGuard erasureGuard;

  BuyerEndpoints(
      OrderService orders,
      PersonalDataStore personalData,
      BuyerRetentionPolicy retention,
      NotificationService notifications,
      CheckoutForm form,
      CheckoutGuard checkoutGuard,
      MarketingConsents consents,
      MailGuard mailGuard,
      OrderReissuer reissuer,
      BuyerErasure erasure,
      ErasureGuard erasureGuard) {
    this.reissuer = reissuer;
    this.erasure = erasure;
    this.erasureGuard = erasureGuard;
    this.orders = orders;
    this.orderAccess = new OrderAccess(orders);
    this.personalData = personalData;
    this.retention = retention;
    this.notifications = notifications;
    this.form = form;
    this.checkoutGuard = checkoutGuard;
    this.consents = consents;
    this.mailGuard = mailGuard;
    this.recipients = new ReceiptRecipientStore(personalData);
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
            .booleanQuery(FORCE)
            .accepting(NewBuyer.class)
            .returning(200, KeptBuyer.class)
            .handle(this::set),
        Route.delete(BUYER, ORDER, SECRET)
            .allowing(BOX_OFFICE)
            .booleanQuery(FORCE)
            .returning(204)
            .handle(this::eraseBuyer),
        Route.postUnkeyed("/v1/people/search", WORKSPACE, SECRET)
            .routedTo(CellRouting.merging(FoundBuyers.class, BuyerEndpoints::mergeMatches))
            .allowing(BOX_OFFICE)
            .accepting(Search.class)
            .returning(200, FoundBuyers.class)
            .handle(this::search),
        Route.post("/v1/people/removal", WORKSPACE, SECRET)
            .routedTo(CellRouting.merging(Forgotten.class, Forgotten::sum))
            .accepting(Person.class)
            .returning(200, Forgotten.class)
            .handle(this::erasePerson),
        Route.get(RULE, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(BOX_OFFICE)
            .returning(200, KeepingRule.class)
            .handle(this::readRetentionRule),
        Route.put(RULE, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(KeepingRule.class)
            .returning(200, KeepingRule.class)
            .handle(this::setRetentionRule));
  }

  private ApiResponse read(Exchange exchange) {
    String order = OrderAccess.pathReference(exchange);
    return ApiResponse.json(
        200, readBuyer(exchange, authoriseAndLocate(exchange, order, exchange.linkKey()), order));
  }

  private record BuyerLocation(String workspace, String group, String event) {
    static BuyerLocation of(EventMetadata event) {
      return new BuyerLocation(event.workspace(), event.group(), event.key());
    }
  }

  /**
   * Authorises the caller and locates an order's buyer. A secret key finds a stored buyer even
   * after the event or order was purged.
   */
  private BuyerLocation authoriseAndLocate(Exchange exchange, String order, @Nullable String key) {
    String name = exchange.param("event");
    Credential credential = exchange.credentialOrNull();
    try {
      EventMetadata event = orders.findEvent(exchange, order);
      orderAccess.authorise(event, order, exchange, key);
      return BuyerLocation.of(event);
    } catch (ProblemException e) {
      String event = EventDirectory.keyOf(name);
      String group = EventDirectory.groupOf(event);
      if (key == null
          && credential != null
          && credential.secret()
          && isStored(new BuyerLocation(credential.workspace(), group, event), order)) {
        return new BuyerLocation(credential.workspace(), group, event);
      }
      throw e;
    }
  }

  private boolean isStored(BuyerLocation location, String order) {
    return !personalData.orderRecords(location.workspace, location.group, order).isEmpty();
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    NewBuyer body = exchange.body(NewBuyer.class);
    String order = OrderAccess.pathReference(exchange);
    EventMetadata event = orders.findEvent(exchange, order);
    orderAccess.authorise(event, order, exchange.credential(), body.key());
    CommandDispatcher.noteShard(exchange, event.shard());
    int generation = orders.find(event, order).order().link().generation();
    update(exchange, event, order, body);
    KeptBuyer buyer = readBuyer(exchange, BuyerLocation.of(event), order);
    LoadedOrder now = orders.find(event, order);
    if (now.order().link().generation() == generation) {
      return ApiResponse.json(200, buyer);
    }
    OrderBodies.Order reissuedOrder = now.toBody(exchange, false);
    return ApiResponse.json(200, buyer.withLink(reissuedOrder.key(), reissuedOrder.url()));
  }

  /** Stores an authorised caller's details, which can also come with a payment. */
  void update(Exchange exchange, EventMetadata event, String order, NewBuyer body)
      throws InterruptedException {
    // The outbox records each email in the buyer's record, which can change after it was read.
    for (int attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
      if (CommandDispatcher.tryRun(
          () -> save(exchange, body, event, order), Rejection.PAPER_CHANGED)) {
        return;
      }
      personalData.catchUp(event.workspace());
    }
    var _ = save(exchange, body, event, order);
  }

  /** Returns whether the order has a buyer now. */
  private boolean save(Exchange exchange, NewBuyer body, EventMetadata event, String order)
      throws InterruptedException {
    StoredBuyer before = personalData.buyer(event.workspace(), event.group(), order);
    LoadedOrder loadedOrder = reissuer.complete(orders.find(event, order), before);
    String name = NormalizedText.stripInvisible(stripOrEmpty(body.name()));
    String mail = MailAddress.parseOptional(stripOrEmpty(body.mail()), "/mail");
    if (NormalizedText.hasControls(name)) {
      throw Problems.invalidValue(
          "/name", "Enter the name on one line, without control characters.");
    }
    boolean anonymous = name.isEmpty() && mail.isEmpty();
    if (anonymous
        && before != null
        && !(before.buyer().name() + before.buyer().mail()).isEmpty()
        && loadedOrder.order().state() != OrderState.OPEN) {
      requireErasable(exchange, BuyerLocation.of(event), order);
    }
    CheckoutRecord checkout =
        form.applyRequest(
            loadedOrder,
            body,
            before == null || anonymous ? CheckoutRecord.NONE : before.buyer().checkoutOrNone());
    if (anonymous && checkout.equals(CheckoutRecord.NONE)) {
      eraseLinkedRecords(BuyerLocation.of(event), order);
      erasure.clearDetails(event.workspace(), event.group(), order);
      return false;
    }
    boolean bought = loadedOrder.isBought();
    boolean byBuyer = !exchange.credential().secret();
    String oldAddress = before == null ? "" : before.buyer().mail();
    boolean changesAddress = !oldAddress.equalsIgnoreCase(mail);
    Buyer buyer =
        new Buyer(
            event.key(),
            order,
            name,
            mail,
            stripOrEmpty(body.language()),
            bought,
            retainedMails(before, mail),
            byBuyer && !isTrustedAddress(before, mail),
            before == null ? null : before.buyer().told(),
            checkout.equals(CheckoutRecord.NONE) ? null : checkout,
            mailGuard.networkOf(exchange),
            null);
    CommandDispatcher.Attempt<LoadedOrder> store =
        () -> {
          if (changesAddress && (bought || !oldAddress.isEmpty())) {
            checkoutGuard.changeAddress(loadedOrder, oldAddress, mail, byBuyer);
          }
          return reissuer.saveBuyer(
              loadedOrder, before, buyer, retention.endWallMillis(loadedOrder, bought));
        };
    // An open order sends no email, so its address can be corrected freely.
    boolean counts =
        byBuyer
            && changesAddress
            && !mail.isEmpty()
            && loadedOrder.order().state() != OrderState.OPEN;
    var _ = counts ? mailGuard.withNewAddress(loadedOrder, store) : store.run();
    consents.update(event, buyer, body.marketingConsent(), byBuyer);
    recipients.updateBuyerAddress(event.workspace(), event.group(), order, mail);
    // The order may have been paid since it was read.
    notifications.queueDueMails(orders.find(event, order));
    return true;
  }

  /** Whether the shop entered this address, or its owner confirmed it. */
  private static boolean isTrustedAddress(@Nullable StoredBuyer before, String mail) {
    return before != null && !before.buyer().unconfirmed() && before.buyer().mail().equals(mail);
  }

  /** A changed address starts without emails: the previous one was mistyped, or somebody else's. */
  private static List<BuyerMail> retainedMails(@Nullable StoredBuyer before, String mail) {
    return before == null || !before.buyer().mail().equalsIgnoreCase(mail)
        ? List.of()
        : before.buyer().mails();
  }

  private static String stripOrEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "").strip();
  }

  private ApiResponse eraseBuyer(Exchange exchange) throws InterruptedException {
    String order = OrderAccess.pathReference(exchange);
    BuyerLocation location = authoriseAndLocate(exchange, order, null);
    if (!isStored(location, order)) {
      orders.find(WorkspaceScope.of(location.workspace), location.event, order);
    }
    requireErasable(exchange, location, order);
    eraseLinkedRecords(location, order);
    erasure.eraseOrder(location.workspace, location.group, order);
    return ApiResponse.empty(204);
  }

  private void requireErasable(Exchange exchange, BuyerLocation location, String order)
      throws InterruptedException {
    if (!exchange.credential().secret() || !SeatListQuery.parseFlag(exchange, FORCE, false)) {
      erasureGuard.requireOrderSettled(location.workspace, location.group, order);
    }
  }

  private void eraseLinkedRecords(BuyerLocation location, String order)
      throws InterruptedException {
    StoredBuyer record = personalData.buyer(location.workspace, location.group, order);
    if (record != null) {
      reissuer.beforeErasure(location.workspace, record);
      checkoutGuard.erasePurchases(location.workspace, order, record.buyer().mail());
    }
    consents.erase(location.workspace, location.group, order);
  }

  private ApiResponse search(Exchange exchange) {
    String text = exchange.body(Search.class).text();
    List<PersonalDataIndex.Match> matches =
        personalData.index().search(exchange.credential().workspace(), text, MAX_FOUND + 1);
    List<KeptBuyer> items =
        matches.stream()
            .limit(MAX_FOUND)
            .map(match ->
                match.recipient()
                    ? toRecipientBody(match.person())
                    : toBuyerBody(exchange.credential().workspace(), match.person(), true))
            .distinct()
            .toList();
    FoundBuyers buyers = new FoundBuyers(items, matches.size() > MAX_FOUND ? true : null);
    return ApiResponse.json(200, buyers);
  }

  private ApiResponse erasePerson(Exchange exchange) throws InterruptedException {
    Person person = exchange.body(Person.class);
    String mail = person.mail();
    String workspace = exchange.credential().workspace();
    if (!Boolean.TRUE.equals(person.force())) {
      erasureGuard.requirePersonSettled(workspace, mail);
    }
    for (StoredBuyer buyer : personalData.index().buyersWithAddress(workspace, mail)) {
      reissuer.beforeErasure(workspace, buyer);
    }
    return ApiResponse.json(200, erasure.erasePerson(workspace, mail));
  }

  private ApiResponse readRetentionRule(Exchange exchange) {
    return ApiResponse.json(200, retention.rule(exchange.credential().workspace()));
  }

  private ApiResponse setRetentionRule(Exchange exchange) throws InterruptedException {
    KeepingRule rule = exchange.body(KeepingRule.class);
    return ApiResponse.json(200, retention.setRule(exchange.credential().workspace(), rule));
  }

  private KeptBuyer readBuyer(Exchange exchange, BuyerLocation location, String order) {
    Credential credential = exchange.credentialOrNull();
    boolean shop = credential != null && credential.secret() && notifications.isMailEnabled();
    StoredBuyer record = personalData.buyer(location.workspace, location.group, order);
    if (record == null) {
      return KeptBuyer.none(location.event, order);
    }
    // The record is ahead of the order during a reissue.
    OrderAccess.requireGeneration(location.group, order, record.buyer().linkGeneration());
    return toBuyerBody(location.workspace, record, shop);
  }

  private KeptBuyer toBuyerBody(String workspace, StoredBuyer record, boolean shop) {
    Buyer buyer = record.buyer();
    LoadedOrder order =
        buyer.bought() ? null : orders.findIfReadable(workspace, buyer.event(), buyer.order());
    return KeptBuyer.of(
        buyer,
        formatExpiry(retention.erasedByWallMillis(record, order)),
        shop ? buyer.mails() : null,
        consents.givenAt(workspace, record.group(), buyer.order()));
  }

  private static KeptBuyer toRecipientBody(StoredBuyer record) {
    return KeptBuyer.ofRecipient(record.buyer(), formatExpiry(record.endsWallMillis()));
  }

  /** Returns the end of a retention period in ISO 8601; null if it never ends. */
  static @Nullable String formatExpiry(long wallMillis) {
    return wallMillis == Long.MAX_VALUE ? null : Instant.ofEpochMilli(wallMillis).toString();
  }

  private static FoundBuyers mergeMatches(List<FoundBuyers> parts) {
    List<KeptBuyer> items = parts.stream().flatMap(part -> part.items().stream()).toList();
    boolean more = items.size() > MAX_FOUND || parts.stream().anyMatch(part -> part.more() != null);
    return new FoundBuyers(items.stream().limit(MAX_FOUND).toList(), more ? true : null);
  }
}
