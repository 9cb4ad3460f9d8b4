package io.seatkeeper.server.pages;

import static io.seatkeeper.server.pages.files.PageResponses.ORDER_PATH;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.pages.documents.LiveReloadFiles;
import io.seatkeeper.server.pages.documents.LostOrderPage;
import io.seatkeeper.server.pages.documents.PageDocument;
import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.pages.files.PageResponses;
import io.seatkeeper.server.pages.files.StaticFiles;
import io.seatkeeper.server.pages.listing.EventListingHandler;
import io.seatkeeper.server.pages.listing.EventListingSource;
import io.seatkeeper.server.pages.listing.PublicEventListing;
import io.seatkeeper.server.payment.CardForm;
import io.seatkeeper.server.payment.PageSalePolicy;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.route.PageAudience;
import io.seatkeeper.server.route.PageAudience.Access;
import io.seatkeeper.server.translations.PageTextBundles;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.VisitorLanguage;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves every path outside the API: {@code /} (the listed events, or a pointer to the box office),
 * {@code /e/{event}} (the buyer's page, or the waiting room in front of it or of a shop's own page,
 * {@code ?shop=}), {@code /e/{event}/waiting-list}, {@code /o/{event}/{order}} (an order, with its
 * ticket and receipt pages below it), {@code /orders} (order lookup for buyers), {@code /admin}
 * (the box office), {@code /admin/cluster} (its section for operators), {@code /door} (check-in),
 * and {@code /page/…}, {@code /map/1/…} and {@code /webjars/…} (static files). Anything else gets
 * 404.
 *
 * <p>All files are read at construction; a request only looks one up. Safe for concurrent use;
 * never blocks, except when serving a developer's edits.
 */
public final class PageHandler implements Handler<HttpServerRequest> {
  private static final String EVENT_PATH = "/e/";

  /** The path from which other sites load the map. Its documented API holds in every release. */
  private static final String MAP_PATH = "/map/1/";

  /** The script that other sites load to embed the shop. Its path is the same in every release. */
  private static final String EMBED_SCRIPT = "/embed.js";

  private static final String LIVE_KEY = "pk_live_";
  private static final String SHOP = "shop=";

  /** Never the name of a ticket. */
  private static final String RECEIPT = "receipt";

  private static final String BOX_OFFICE = "/admin";
  private static final Set<String> BOX_OFFICE_PATHS = Set.of(BOX_OFFICE, "/admin/cluster");
  private static final String CARD_TEST = "/admin/cards";
  private static final String DOOR = "/door";

  private static final int MAX_PATH_CHARS = 400;
  private static final byte[] NOT_FOUND =
      "Page not found. An event's page is at /e/{event}, the box office at /admin.\n"
          .getBytes(UTF_8);
  private static final byte[] ONLY_READ = "This resource is read-only.\n".getBytes(UTF_8);
  private static final byte[] SEE_SHOP =
      "There is no queue: continue to the shop.\n".getBytes(UTF_8);

  private final LiveReloadFiles liveReload = new LiveReloadFiles();
  private final Supplier<PageTheme> theme;
  private final BooleanSupplier upgraded;
  private final PageTexts texts;
  private final PageSalePolicy policy;
  private final PageDocument eventDocument =
      PageDocument.withImmutableFiles(liveReload, "shop/page.html", PageTextBundles.SEATS);
  private final PageDocument queueDocument =
      PageDocument.withImmutableFiles(liveReload, "line/line.html", PageTextBundles.LINE);
  private final PageDocument unlistedShopDocument =
      new PageDocument(liveReload, "line/stranger.html");
  private final PageDocument orderDocument =
      new PageDocument(liveReload, "shop/order.html", PageTextBundles.ORDER);
  private final PageDocument ticketDocument =
      new PageDocument(liveReload, "shop/ticket.html", PageTextBundles.TICKET);
  private final PageDocument waitingListDocument =
      new PageDocument(liveReload, "line/waiting-list.html", PageTextBundles.WAITING);
  private final PageDocument receiptDocument =
      new PageDocument(liveReload, "shop/receipt.html", PageTextBundles.RECEIPT);
  private final PageDocument checkInDocument =
      new PageDocument(liveReload, "door/door.html", PageTextBundles.DOOR);
  private final PageDocument boxOfficeDocument =
      PageDocument.withImmutableFiles(liveReload, "office/admin.html", PageTextBundles.OFFICE);
  private final AllowedOrigins origins;
  private final PageAudience audience;
  private final PageKeyLookup lookup;
  private final Predicate<String> hasWaitingRoom;
  private final ShopRedirectKeys shops;
  private final EventListingHandler listings;
  private final LostOrderPage lostOrderPage;

  /**
   * Creates the handler.
   *
   * @param origins the origins that may embed the map and load its modules; a queue may redirect to
   *     those that are listed
   * @param hasWaitingRoom whether an event has a waiting room; must not block
   * @param mails whether email is enabled
   * @param upgraded whether every node reads an order's key from its header; must not block
   * @param theme the venue's current appearance; must not block
   */
  public PageHandler(
      AllowedOrigins origins,
      PageAudience audience,
      PageKeyLookup lookup,
      Predicate<String> hasWaitingRoom,
      ShopRedirectKeys shops,
      EventListingSource listings,
      PageTexts texts,
      PageSalePolicy policy,
      BooleanSupplier mails,
      BooleanSupplier upgraded,
      Supplier<PageTheme> theme) {
    this.theme = theme;
    this.upgraded = upgraded;
    this.origins = origins;
    this.audience = audience;
    this.lookup = lookup;
    this.hasWaitingRoom = hasWaitingRoom;
    this.shops = shops;
    this.texts = texts;
    this.policy = policy;
    this.lostOrderPage = new LostOrderPage(mails, liveReload);
    this.listings = new EventListingHandler(listings, texts, lostOrderPage, liveReload);
  }

  /**
   * Serves files from a developer's folder from now on, reread for each request.
   *
   * @param sources such as {@code web/pages/src/main/resources/page}
   */
  public void enableLiveReload(Path sources) {
    liveReload.serveFrom(sources);
  }

  /** Loads a document for another handler, with this one's live reload. */
  public PageDocument document(String file) {
    return new PageDocument(liveReload, file);
  }

  /** Whether documents have the tag by which {@code link-key.js} knows how to send a key. */
  public boolean readsKeyHeader() {
    return upgraded.getAsBoolean();
  }

  /** The event whose page or order a request reads; null for any other request. */
  public static @Nullable String eventOf(HttpServerRequest request) {
    String path = String.valueOf(request.path());
    boolean reads =
        request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    return reads && (path.startsWith(EVENT_PATH) || path.startsWith(ORDER_PATH))
        ? urlDecode(path.split("/", -1)[2])
        : null;
  }

  @Override
  public void handle(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    PageResponses.putSecurityHeaders(response);
    if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
      response.putHeader(HttpHeaders.ALLOW, "GET, HEAD");
      PageResponses.sendText(request, 405, ONLY_READ);
      return;
    }
    String path = String.valueOf(request.path());
    PageFile file = findFile(path);
    if (file != null) {
      PageResponses.sendFile(request, file, origins);
    } else {
      routeDocument(request, path);
    }
  }

  private @Nullable PageFile findFile(String path) {
    if (path.startsWith(MAP_PATH)) {
      return findFile(StaticFiles.PAGE + path.substring(MAP_PATH.length()));
    }
    if (path.equals(EMBED_SCRIPT)) {
      return findFile("/page" + path);
    }
    liveReload.refreshTexts(texts);
    PageFile reloadedFile =
        liveReload.file(StaticFiles.CHECK_IN_WORKERS.contains(path) ? "/page" + path : path);
    return reloadedFile != null
        ? reloadedFile
        : StaticFiles.BUILT_IN.files().getOrDefault(path, texts.file(path));
  }

  private void routeDocument(HttpServerRequest request, String path) {
    List<String> event = pathSegments(path, EVENT_PATH, 1);
    List<String> belowEvent = pathSegments(path, EVENT_PATH, 2);
    List<String> order = pathSegments(path, ORDER_PATH, 2);
    List<String> ticket = pathSegments(path, ORDER_PATH, 3);
    if (EventListingHandler.servesPath(path)) {
      listings.respond(request, path, theme.get());
    } else if (path.equals(LostOrderPage.PATH)) {
      listings.withLegalLinks(
          request, links -> send(request, lostOrderPage.document(), Map.of("legal", links)));
    } else if (BOX_OFFICE_PATHS.contains(path)) {
      // It frames the embedded shop as a preview.
      PageResponses.sendHtml(
          request,
          boxOfficeDocument.securityPolicy(null) + "; frame-src 'self'",
          boxOfficeDocument.html(texts, VisitorLanguage.of(request), Map.of()));
    } else if (path.equals(CARD_TEST)) {
      // Only here may the provider's script run in the box office.
      CardForm cards = policy.cardForm("live".equals(request.query()) ? Mode.LIVE : Mode.TEST);
      sendDocument(request, boxOfficeDocument, Map.of(), cards);
    } else if (path.equals(DOOR)) {
      sendDocument(request, checkInDocument, Map.of(), null);
    } else if (!event.isEmpty()) {
      withAccess(
          request,
          event.getFirst(),
          access ->
              publicKeyOf(event.getFirst(), access)
                  .onComplete(key -> sendEvent(request, event.getFirst(), access, key.result())));
    } else if (!belowEvent.isEmpty() && belowEvent.getLast().equals("waiting-list")) {
      send(request, waitingListDocument, Map.of("event", belowEvent.getFirst()));
    } else if (!order.isEmpty()) {
      withAccess(
          request,
          order.getFirst(),
          access ->
              publicKeyOf(order.getFirst(), access)
                  .otherwise("")
                  .onSuccess(key -> sendOrder(request, order.getFirst(), order.getLast(), key)));
    } else if (!ticket.isEmpty() && ticket.getLast().equals(RECEIPT)) {
      send(request, receiptDocument, Map.of("event", ticket.get(0), "order", ticket.get(1)));
    } else if (!ticket.isEmpty()) {
      send(
          request,
          ticketDocument,
          Map.of("event", ticket.get(0), "order", ticket.get(1), "ticket", ticket.get(2)));
    } else {
      sendThemeImage(request, path);
    }
  }

  private void sendThemeImage(HttpServerRequest request, String path) {
    PageFile image = theme.get().files().get(path);
    if (image == null) {
      PageResponses.sendText(request, 404, NOT_FOUND);
    } else {
      PageResponses.sendFile(request, image, origins);
    }
  }

  /** If the key is missing or cannot be read, a page sells nothing but shows everything else. */
  private Future<String> publicKeyOf(String event, Access access) {
    return access == Access.HIDDEN
        ? Future.succeededFuture("")
        : Future.fromCompletionStage(lookup.publicKey(event), Vertx.currentContext());
  }

  private void withAccess(HttpServerRequest request, String event, Consumer<Access> callback) {
    Future.fromCompletionStage(audience.accessOf(request, event), Vertx.currentContext())
        .onComplete(result -> {
          if (result.failed() || result.result() == Access.PRIVATE) {
            request.response().putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.NEVER);
          }
          callback.accept(result.succeeded() ? result.result() : Access.HIDDEN);
        });
  }

  /**
   * Sends the event's page, or its queue if the page sells and has a waiting room.
   *
   * @param key null if it cannot be read
   */
  private void sendEvent(
      HttpServerRequest request, String event, Access access, @Nullable String key) {
    String shop = shopParameter(request.query());
    if (shop != null) {
      sendToShop(request, event, access, ShopPageUrl.of(shop));
    } else if (key == null) {
      listings.withListing(event, show -> sendSeats(request, event, "", show));
    } else if (!key.isEmpty() && hasWaitingRoom.test(event)) {
      sendQueuePage(request, event, key, "");
    } else {
      allowSharedCaching(request);
      listings.withListing(event, show -> sendSeats(request, event, key, show));
    }
  }

  /**
   * Lets caches share a page that a crowd opens at once, among visitors who have the same browser
   * language and have not chosen another. A preview has already forbidden that.
   */
  private static void allowSharedCaching(HttpServerRequest request) {
    if (!VisitorLanguage.isChosen(request)
        && !request.response().headers().contains(HttpHeaders.CACHE_CONTROL)) {
      request
          .response()
          .putHeader(HttpHeaders.VARY, "accept-language, cookie")
          .putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.MOMENT);
    }
  }

  private void sendQueuePage(HttpServerRequest request, String event, String key, String shop) {
    allowSharedCaching(request);
    // The shop takes the line's place in the same document, unless it is on a page of its own.
    CardForm cards = shop.isEmpty() ? cardFormFor(key) : null;
    listings.withLegalLinks(
        request,
        links ->
            send(
                request,
                queueDocument,
                Map.of("event", event, "key", key, "shop", shop, "legal", links),
                cards));
  }

  /** Sends the seat selection page, which also takes payment if there is a key. */
  private void sendSeats(
      HttpServerRequest request, String event, String key, @Nullable PublicEventListing show) {
    Map<String, Object> model = new HashMap<>(listings.metadata(request, show));
    model.put("event", event);
    model.put("key", key);
    model.put("paymentDown", key.isEmpty() && policy.isPaymentDown(Mode.LIVE));
    send(request, eventDocument, model, cardFormFor(key));
  }

  /** Sends an order's page, with a card form to pay the difference after a change of seats. */
  private void sendOrder(HttpServerRequest request, String event, String order, String key) {
    send(
        request,
        orderDocument,
        Map.of("event", event, "order", order, "key", key),
        cardFormFor(key));
  }

  private @Nullable CardForm cardFormFor(String key) {
    return key.isEmpty() ? null : policy.cardForm(key.startsWith(LIVE_KEY) ? Mode.LIVE : Mode.TEST);
  }

  /** Sends the queue in front of a shop's own page, or redirects there if the event has none. */
  private void sendToShop(
      HttpServerRequest request, String event, Access access, ShopPageUrl shop) {
    String key = access == Access.HIDDEN ? "" : shops.queueKey(event);
    if (!shop.isAllowed(origins, request)) {
      request.response().setStatusCode(403);
      send(request, unlistedShopDocument, Map.of("shop", shop.text()));
    } else if (key.isEmpty()) {
      sendSeats(request, event, "", null);
    } else if (hasWaitingRoom.test(event)) {
      sendQueuePage(request, event, key, shop.text());
    } else {
      String pass = shops.freePass(event);
      request.response().putHeader(HttpHeaders.LOCATION, shop.withPass(pass));
      PageResponses.sendText(request, 302, SEE_SHOP);
    }
  }

  /** Returns null if the parameter is absent, and an empty string if it is malformed. */
  private static @Nullable String shopParameter(@Nullable String query) {
    if (query != null) {
      for (String field : query.split("&", -1)) {
        if (field.startsWith(SHOP)) {
          return urlDecode(field.substring(SHOP.length()));
        }
      }
    }
    return null;
  }

  /** The decoded segments of a path below a prefix; empty unless there are exactly so many. */
  private static List<String> pathSegments(String path, String folder, int count) {
    if (!path.startsWith(folder) || path.length() > folder.length() + MAX_PATH_CHARS) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    for (String segment : path.substring(folder.length()).split("/", -1)) {
      String name = urlDecode(segment);
      if (name.isEmpty()) {
        return List.of();
      }
      names.add(name);
    }
    return names.size() == count ? names : List.of();
  }

  private static String urlDecode(String segment) {
    try {
      return URLDecoder.decode(segment.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  private void send(HttpServerRequest request, PageDocument document, Map<String, ?> model) {
    send(request, document, model, null);
  }

  /** Sends a page for buyers, which has the venue's appearance. */
  private void send(
      HttpServerRequest request,
      PageDocument document,
      Map<String, ?> model,
      @Nullable CardForm cards) {
    sendDocument(request, document.withTheme(theme.get()), model, cards);
  }

  private void sendDocument(
      HttpServerRequest request,
      PageDocument document,
      Map<String, ?> model,
      @Nullable CardForm cards) {
    Map<String, Object> all = new HashMap<>(model);
    all.put("keyHeader", readsKeyHeader());
    all.put("mails", lostOrderPage.isMailEnabled());
    if (cards != null) {
      all.put("cards", cards);
    }
    byte[] html = document.html(texts, VisitorLanguage.of(request), all);
    PageResponses.sendHtml(request, document.securityPolicy(cards), html);
  }
}
