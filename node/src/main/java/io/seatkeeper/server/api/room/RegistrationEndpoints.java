package io.seatkeeper.server.api.room;

import static java.util.Objects.requireNonNullElse;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.shows.CallOffBook;
import io.seatkeeper.server.auth.ListCodes;
import io.seatkeeper.server.auth.LoginTries;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.ClientConnection;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.ByteText;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.json.Says;
import io.seatkeeper.server.page.ShopAddress;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.room.Registrations;
import io.seatkeeper.server.text.TypedText;
import io.seatkeeper.server.webhook.Destinations;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One place for each person: who must register before joining a line, and how they do. */
public final class RegistrationEndpoints {

  private static final String ROOM = "/v1/events/{event}/waiting-room";
  private static final JsonBody<LineRequests.RegistrationWays> WAYS =
      JsonBody.of(LineRequests.RegistrationWays.class);
  private static final JsonBody<LineRequests.NewLineCodes> CODES =
      JsonBody.of(LineRequests.NewLineCodes.class);
  private static final JsonBody<LineRequests.Registering> PERSON =
      JsonBody.of(LineRequests.Registering.class);
  private static final Pattern MAIL =
      Pattern.compile("[^\\s@,;<>()\"\\\\]+@[^\\s@,;<>()]+\\.[^\\s@,;<>()]+");
  private static final Pattern PHONE = Pattern.compile("\\+[1-9][0-9]{6,14}");

  /** So many links and wrong codes in a minute: many phones share one address of their network. */
  static final int MOST_TRIES = 60;

  private final Ground ground;
  private final CallOffBook cancelled;
  private final LineBook book;
  private final LineKeys keys;
  private final LinkSender links;
  private final Destinations destinations;
  private final LoginTries tries = new LoginTries(MOST_TRIES);

  RegistrationEndpoints(
      Ground ground,
      CallOffBook cancelled,
      LineBook book,
      LineKeys keys,
      LinkSender links,
      Destinations destinations) {
    this.ground = ground;
    this.cancelled = cancelled;
    this.book = book;
    this.keys = keys;
    this.links = links;
    this.destinations = destinations;
  }

  List<Route> routes() {
    return List.of(
        Route.put(ROOM + "/registration", Access.SECRET, Endpoint.blocking(this::set)),
        Route.ask(ROOM + "/codes", Access.SECRET, Endpoint.blocking(this::makeCodes))
            .replaying(Route.Replay.CACHED),
        Route.ask(
            "/v1/events/{event}/line/registrations",
            Access.OPEN,
            Endpoint.blocking(this::register)));
  }

  /** How people register. */
  @io.avaje.jsonb.Json
  @Answered(as = "RegistrationState")
  record Ways(
      boolean mail,
      @Says("Whether links go to phones.") boolean phone,
      @Says("Where they go; only in the answer to a change.") @Nullable String smsUrl,
      @Says("Signs what goes there, as Standard Webhooks says; only in the answer to a change.")
          @Nullable String smsSecret,
      boolean code,
      @Says("How many codes were made.") int codes) {

    static Ways of(LineNotes notes, @Nullable String smsSecret) {
      boolean phone = !notes.smsUrl().isEmpty();
      return new Ways(
          notes.byMail(),
          phone,
          phone && smsSecret != null ? notes.smsUrl() : null,
          phone ? smsSecret : null,
          notes.byCode(),
          notes.codes());
    }
  }

  private Answer set(Exchange exchange) throws InterruptedException {
    LineRequests.RegistrationWays wish = exchange.body(WAYS);
    KnownEvent event = own(exchange);
    if (Boolean.TRUE.equals(wish.mail())) {
      links.requireMail(exchange.credential().workspace());
    }
    if (wish.smsUrl() != null && !wish.smsUrl().isEmpty()) {
      links.requirePages();
    }
    String smsUrl =
        wish.smsUrl() == null || wish.smsUrl().isEmpty()
            ? wish.smsUrl()
            : reachable(wish.smsUrl(), "", destinations, "/smsUrl");
    PaperFolder.Changed<LineNotes> changed =
        book.change(
            event,
            was ->
                new LineNotes(
                    was.message(),
                    requireNonNullElse(wish.mail(), was.byMail()),
                    requireNonNullElse(smsUrl, was.smsUrl()),
                    requireNonNullElse(wish.code(), was.byCode()),
                    was.codes()));
    return Sender.stamped(
        Answer.json(
            200, Json.type(Ways.class), Ways.of(changed.record(), keys.ofTexts(event).text())),
        changed.reply());
  }

  /**
   * An address to which the node may send.
   *
   * @param trusted one that is not looked up now
   */
  static String reachable(String url, String trusted, Destinations destinations, String at) {
    try {
      URI address = Destinations.parsed(url);
      if (!url.equals(trusted)) {
        destinations.resolve(address);
      }
      return address.toASCIIString();
    } catch (Destinations.Closed e) {
      throw Problem.of(ProblemCode.VALUE_INVALID, String.valueOf(e.getMessage())).at(at).thrown();
    }
  }

  /** Codes that were just made. */
  @io.avaje.jsonb.Json
  @Answered
  record LineCodes(
      @Says(value = "Each is one place in line. They are not shown again.", each = "A code.")
          List<String> codes) {}

  private Answer makeCodes(Exchange exchange) throws InterruptedException {
    int count = exchange.body(CODES).count();
    KnownEvent event = own(exchange);
    PaperFolder.Changed<LineNotes> changed = book.change(event, was -> withCodes(was, count));
    int made = changed.record().codes();
    List<String> codes =
        IntStream.range(made - count, made)
            .mapToObj(keys.registrations(event).codes()::code)
            .toList();
    return Sender.stamped(
        Answer.json(201, Json.type(LineCodes.class), new LineCodes(codes)), changed.reply());
  }

  private static LineNotes withCodes(LineNotes was, int more) {
    int left = ListCodes.NUMBERS - was.codes();
    if (more > left) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "This line can have " + left + " more codes. Ask for no more.")
          .at("/count")
          .thrown();
    }
    return new LineNotes(
        was.message(), was.byMail(), was.smsUrl(), was.byCode(), was.codes() + more);
  }

  private KnownEvent own(Exchange exchange) {
    KnownEvent event = ground.events().find(exchange);
    return event;
  }

  /** What somebody gets who has registered. */
  @io.avaje.jsonb.Json
  @Answered
  record Registered(
      @Says("For a code: what joins the line. A link has it behind #registration=.")
          @Nullable String registration) {}

  private Answer register(Exchange exchange) throws InterruptedException {
    LineRequests.Registering person = exchange.body(PERSON);
    if (Stream.of(person.mail(), person.phone(), person.code()).filter(Objects::nonNull).count()
        != 1) {
      throw Problem.of(ProblemCode.FIELDS_IN_CONFLICT, "Give exactly one of mail, phone and code.")
          .at("/mail")
          .thrown();
    }
    KnownEvent event = ground.events().find(exchange);
    if (cancelled.of(event.workspace(), event.key()) != null) {
      throw Problem.of(Rejection.SALE_CLOSED, event.key()).thrown();
    }
    LineNotes notes = book.of(event);
    String way = person.mail() != null ? "mail" : person.phone() != null ? "phone" : "code";
    if (!notes.ways().contains(way)) {
      throw Problem.of(
              ProblemCode.REGISTRATION_NOT_OFFERED,
              "Nobody registers by " + way + " here. The line says how people do.")
          .at("/" + way)
          .thrown();
    }
    String caller = callerOf(exchange);
    Registrations registrations = keys.registrations(event);
    if (person.code() != null) {
      return registered(ByteText.of(ofCode(person.code(), notes, registrations, caller)));
    }
    tries.wrong(caller, ground.time().nanos());
    String pages = links.requirePages();
    LinkSender.Link link =
        new LinkSender.Link(
            event,
            pages,
            ShopAddress.forLink(requireNonNullElse(person.shop(), ""), ground.origins(), pages),
            requireNonNullElse(person.language(), ""));
    if (person.mail() != null) {
      String mail = TypedText.clean(person.mail());
      links.mail(link, mail, ofMail(mail, registrations));
    } else {
      String phone = phone(requireNonNullElse(person.phone(), ""));
      links.text(link, phone, registrations.ofPhone(phone), notes.smsUrl());
    }
    return registered(null);
  }

  private static Answer registered(@Nullable String registration) {
    return Answer.json(201, Json.type(Registered.class), new Registered(registration));
  }

  private String callerOf(Exchange exchange) {
    ClientConnection connection = ground.proxies().connection(exchange.request());
    String caller = connection == null ? "nobody" : Long.toHexString(connection.network());
    int waitSeconds = tries.waitSeconds(caller, ground.time().nanos());
    if (waitSeconds > 0) {
      throw Problem.of(
              ProblemCode.TOO_MANY_REQUESTS,
              "Too many have registered from your address. Try again in "
                  + waitSeconds
                  + " seconds.")
          .retryAfter(waitSeconds)
          .thrown();
    }
    return caller;
  }

  private byte[] ofCode(String typed, LineNotes notes, Registrations registrations, String caller) {
    String plain = TypedText.fold(typed).replaceAll("[- ]", "");
    int number = ListCodes.number(plain);
    if (number < 0 || number >= notes.codes() || !registrations.codes().isCode(plain)) {
      tries.wrong(caller, ground.time().nanos());
      throw Problem.of(
              ProblemCode.CODE_UNKNOWN, "This line has no such code. Check how it is written.")
          .at("/code")
          .thrown();
    }
    return registrations.ofCode(number);
  }

  private static byte[] ofMail(String mail, Registrations registrations) {
    try {
      if (MAIL.matcher(mail).matches()) {
        return registrations.ofMail(mail);
      }
    } catch (IllegalArgumentException _) {
      // A domain that cannot be one is told like any other text that is no address.
    }
    throw LinkSender.noAddress();
  }

  /** As E.164 has it: +49 (0)170 123-456 and 0049 170 123456 are one phone. */
  private static String phone(String typed) {
    String phone =
        TypedText.fold(typed)
            .replace("(0)", "")
            .replaceAll("[- ./()]", "")
            .replaceFirst("^00", "+");
    if (!PHONE.matcher(phone).matches()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "Write the number with its country, such as +49 170 1234567.")
          .at("/phone")
          .thrown();
    }
    return phone;
  }
}
