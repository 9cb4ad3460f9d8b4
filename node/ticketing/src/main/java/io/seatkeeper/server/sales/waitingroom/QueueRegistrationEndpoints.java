package io.seatkeeper.server.sales.waitingroom;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;
import static java.util.Objects.requireNonNullElse;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.auth.SignedPromoCodes;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.pages.ShopPageUrl;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for queue registration, which limits each person to one position: its settings, and
 * registering.
 */
public final class QueueRegistrationEndpoints {

  private static final String ROOM = "/v1/events/{event}/waiting-room";
  private static final Pattern MAIL =
      Pattern.compile("[^\\s@,;<>()\"\\\\]+@[^\\s@,;<>()]+\\.[^\\s@,;<>()]+");
  private static final Pattern PHONE = Pattern.compile("\\+[1-9][0-9]{6,14}");

  /** Links and invalid codes per IP address and minute. Many phones share one address. */
  static final int MAX_TRIES = 60;

  private final EventDirectory events;
  private final TrustedProxies proxies;
  private final AllowedOrigins origins;
  private final TimeSource time;
  private final EventCancellationStore cancellations;
  private final QueueSupplementalSettingsStore store;
  private final QueueSigningKeys keys;
  private final RegistrationLinkSender links;
  private final WebhookUrlPolicy webhookUrlPolicy;
  private final FailedAttemptLimiter limiter = new FailedAttemptLimiter(MAX_TRIES);

  QueueRegistrationEndpoints(
      EventDirectory events,
      TrustedProxies proxies,
      AllowedOrigins origins,
      TimeSource time,
      EventCancellationStore cancellations,
      QueueSupplementalSettingsStore store,
      QueueSigningKeys keys,
      RegistrationLinkSender links,
      WebhookUrlPolicy webhookUrlPolicy) {
    this.events = events;
    this.proxies = proxies;
    this.origins = origins;
    this.time = time;
    this.cancellations = cancellations;
    this.store = store;
    this.keys = keys;
    this.links = links;
    this.webhookUrlPolicy = webhookUrlPolicy;
  }

  List<Route> routes() {
    return List.of(
        Route.put(ROOM + "/registration", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(QueueRequests.RegistrationWays.class)
            .returning(200, Ways.class)
            .handle(this::setMethods),
        Route.postUnkeyed(ROOM + "/codes", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.CACHED)
            .accepting(QueueRequests.NewLineCodes.class)
            .returning(201, LineCodes.class)
            .handle(this::generateCodes),
        Route.postUnkeyed("/v1/events/{event}/line/registrations", EVENT, OPEN)
            .accepting(QueueRequests.Registering.class)
            .returning(201, Registered.class)
            .handle(this::register));
  }

  /** The enabled registration methods. */
  @io.avaje.jsonb.Json
  @ResponseSchema(schemaName = "RegistrationState")
  record Ways(
      boolean mail,
      @ApiDoc("Whether links are sent by text message.") boolean phone,
      @ApiDoc("The URL that sends the text messages; only in the response to an update.")
          @Nullable String smsUrl,
      @ApiDoc(
              "The Standard Webhooks signing secret for requests to that URL; only in the response"
                  + " to an update.")
          @Nullable String smsSecret,
      boolean code,
      @ApiDoc("The number of codes generated.") int codes) {

    static Ways of(QueueSupplementalSettings settings, @Nullable String smsSecret) {
      boolean phone = !settings.smsUrl().isEmpty();
      return new Ways(
          settings.byMail(),
          phone,
          phone && smsSecret != null ? settings.smsUrl() : null,
          phone ? smsSecret : null,
          settings.byCode(),
          settings.codes());
    }
  }

  private ApiResponse setMethods(Exchange exchange) throws InterruptedException {
    QueueRequests.RegistrationWays body = exchange.body(QueueRequests.RegistrationWays.class);
    EventMetadata metadata = events.find(exchange);
    if (Boolean.TRUE.equals(body.mail())) {
      links.requireMail(exchange.credential().workspace());
    }
    if (body.smsUrl() != null && !body.smsUrl().isEmpty()) {
      links.requirePagesOrigin();
    }
    String smsUrl =
        body.smsUrl() == null || body.smsUrl().isEmpty()
            ? body.smsUrl()
            : validateUrl(body.smsUrl(), "", webhookUrlPolicy, "/smsUrl");
    DocumentStore.UpdateResult<QueueSupplementalSettings> result =
        store.update(
            metadata,
            current ->
                new QueueSupplementalSettings(
                    current.message(),
                    requireNonNullElse(body.mail(), current.byMail()),
                    requireNonNullElse(smsUrl, current.smsUrl()),
                    requireNonNullElse(body.code(), current.byCode()),
                    current.codes()));
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, Ways.of(result.record(), keys.smsSecret(metadata).text())),
        result.reply());
  }

  /**
   * Validates a URL against the policy for outgoing requests.
   *
   * @param trustedUrl a URL that is accepted without resolving it
   */
  static String validateUrl(
      String url, String trustedUrl, WebhookUrlPolicy webhookUrlPolicy, String at) {
    try {
      URI address = WebhookUrlPolicy.parseUrl(url);
      if (!url.equals(trustedUrl)) {
        webhookUrlPolicy.resolve(address);
      }
      return address.toASCIIString();
    } catch (WebhookUrlPolicy.RejectedUrlException e) {
      throw Problems.invalidValue(at, String.valueOf(e.getMessage()));
    }
  }

  /** Codes that were just made. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  record LineCodes(
      @ApiDoc(
              value = "Each code is valid for one queue position. The codes are not shown again.",
              itemDescription = "A code.")
          List<String> codes) {}

  private ApiResponse generateCodes(Exchange exchange) throws InterruptedException {
    int count = exchange.body(QueueRequests.NewLineCodes.class).count();
    EventMetadata metadata = events.find(exchange);
    DocumentStore.UpdateResult<QueueSupplementalSettings> result =
        store.update(metadata, current -> withCodes(current, count));
    int codeCount = result.record().codes();
    List<String> codes =
        IntStream.range(codeCount - count, codeCount)
            .mapToObj(keys.registrationSecrets(metadata).codes()::code)
            .toList();
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(201, new LineCodes(codes)), result.reply());
  }

  private static QueueSupplementalSettings withCodes(QueueSupplementalSettings current, int count) {
    int left = SignedPromoCodes.MAX_CODES - current.codes();
    if (count > left) {
      throw Problems.invalidValue(
          "/count", "This queue can have at most " + left + " more codes. Request fewer.");
    }
    return new QueueSupplementalSettings(
        current.message(),
        current.byMail(),
        current.smsUrl(),
        current.byCode(),
        current.codes() + count);
  }

  /** The result of a registration. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  record Registered(
      @ApiDoc(
              "When registering with a code: the value to join the queue with. A link carries it"
                  + " after #registration=.")
          @Nullable String registration) {}

  private ApiResponse register(Exchange exchange) throws InterruptedException {
    QueueRequests.Registering person = exchange.body(QueueRequests.Registering.class);
    if (Stream.of(person.mail(), person.phone(), person.code()).filter(Objects::nonNull).count()
        != 1) {
      throw Problem.of(
              ProblemCode.FIELDS_IN_CONFLICT, "Provide exactly one of mail, phone and code.")
          .withPointer("/mail")
          .toException();
    }
    EventMetadata metadata = events.find(exchange);
    if (cancellations.find(metadata.workspace(), metadata.key()) != null) {
      throw Problem.of(Rejection.SALE_CLOSED, metadata.key()).toException();
    }
    QueueSupplementalSettings settings = store.get(metadata);
    String way = person.mail() != null ? "mail" : person.phone() != null ? "phone" : "code";
    if (!settings.registrationMethods().contains(way)) {
      throw Problem.of(
              ProblemCode.REGISTRATION_NOT_OFFERED,
              "Registration by "
                  + way
                  + " is not enabled. The queue's status lists the available methods.")
          .withPointer("/" + way)
          .toException();
    }
    String caller = checkRateLimit(exchange);
    QueueRegistrationSecrets registrations = keys.registrationSecrets(metadata);
    if (person.code() != null) {
      return registeredResponse(
          Base64Url.of(secretForCode(person.code(), settings, registrations, caller)));
    }
    limiter.recordFailure(caller, time.nanos());
    String pages = links.requirePagesOrigin();
    RegistrationLinkSender.Link link =
        new RegistrationLinkSender.Link(
            metadata,
            pages,
            ShopPageUrl.sanitiseForLink(requireNonNullElse(person.shop(), ""), origins, pages),
            requireNonNullElse(person.language(), ""));
    if (person.mail() != null) {
      String mail = NormalizedText.stripInvisible(person.mail());
      links.sendByMail(link, mail, secretForMail(mail, registrations));
    } else {
      String phone = normalisePhone(requireNonNullElse(person.phone(), ""));
      links.sendBySms(link, phone, registrations.secretForPhone(phone), settings.smsUrl());
    }
    return registeredResponse(null);
  }

  private static ApiResponse registeredResponse(@Nullable String registration) {
    return ApiResponse.json(201, new Registered(registration));
  }

  private String checkRateLimit(Exchange exchange) {
    ClientConnection connection = proxies.clientConnection(exchange.request());
    String caller = connection == null ? "nobody" : Long.toHexString(connection.network());
    int waitSeconds = limiter.waitSeconds(caller, time.nanos());
    if (waitSeconds > 0) {
      throw Problems.tooManyRequests("Too many registrations from your IP address.", waitSeconds)
          .toException();
    }
    return caller;
  }

  private byte[] secretForCode(
      String input,
      QueueSupplementalSettings settings,
      QueueRegistrationSecrets registrations,
      String caller) {
    String plainCode = NormalizedText.fold(input).replaceAll("[- ]", "");
    int number = SignedPromoCodes.parseNumber(plainCode);
    if (number < 0 || number >= settings.codes() || !registrations.codes().isValid(plainCode)) {
      limiter.recordFailure(caller, time.nanos());
      throw Problem.of(ProblemCode.CODE_UNKNOWN, "This queue has no such code. Check the spelling.")
          .withPointer("/code")
          .toException();
    }
    return registrations.secretForCode(number);
  }

  private static byte[] secretForMail(String mail, QueueRegistrationSecrets registrations) {
    try {
      if (MAIL.matcher(mail).matches()) {
        return registrations.secretForMail(mail);
      }
    } catch (IllegalArgumentException _) {
      // An invalid domain is reported like any other invalid address.
    }
    throw RegistrationLinkSender.invalidAddress();
  }

  /** Normalises to E.164: +49 (0)170 123-456 and 0049 170 123456 are the same number. */
  private static String normalisePhone(String input) {
    String phone =
        NormalizedText.fold(input)
            .replace("(0)", "")
            .replaceAll("[- ./()]", "")
            .replaceFirst("^00", "+");
    if (!PHONE.matcher(phone).matches()) {
      throw Problems.invalidValue(
          "/phone", "Enter the number with its country code, such as +49 170 1234567.");
    }
    return phone;
  }
}
