package io.seatkeeper.server.workspace.staff;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Session;
import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.tickets.TicketQrCode;
import io.seatkeeper.server.workspace.staff.StaffBodies.AccountChange;
import io.seatkeeper.server.workspace.staff.StaffBodies.ChangedAccount;
import io.seatkeeper.server.workspace.staff.StaffBodies.StaffMember;
import io.seatkeeper.server.workspace.staff.StaffBodies.TotpSecret;
import io.seatkeeper.server.workspace.staff.StaffStore.StoredAccount;
import java.net.URLEncoder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Endpoints for the account of the person who is logged in. Every change needs the password. */
record AccountEndpoints(
    StaffStore store,
    StaffLogin login,
    StaffEmails emails,
    OrganiserProfileStore profiles,
    ApiKeyCache keys,
    TimeSource time) {
  private static final String PATH = "/admin/account";

  List<Route> routes() {
    return List.of(
        Route.get(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(KeyRole.values())
            .returning(200, StaffMember.class)
            .handle(this::read),
        Route.postUnkeyed(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(KeyRole.values())
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(AccountChange.class)
            .returning(200, ChangedAccount.class)
            .handle(this::change));
  }

  private StaffAccount callerAccount(Exchange exchange) {
    String id = StaffGrants.accountOf(exchange.credential());
    return Optional.ofNullable(id)
        .flatMap(store::byId)
        .filter(account -> account.workspace().equals(exchange.credential().workspace()))
        .orElseThrow(() ->
            Problem.of(
                    ProblemCode.STAFF_ACCOUNT_NEEDED,
                    "A key has no account. Log in with an email address and a password.")
                .toException())
        .account();
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(200, StaffMember.of(callerAccount(exchange), store.keyring));
  }

  private ApiResponse change(Exchange exchange) throws InterruptedException {
    AccountChange body = exchange.body(AccountChange.class);
    StoredAccount record =
        login.verifyPassword(
            exchange, callerAccount(exchange).login(), body.password(), LoginAttempts.SESSION);
    StaffAccount account = record.account();
    SecondFactor factor = account.secondFactor();
    return switch (body.action()) {
      case "change-password" -> {
        String hash =
            login.hashNewPassword(
                record, requireField(body.newPassword(), "newPassword"), "/newPassword");
        ApiResponse response = save(record, account.withPassword(hash), null);
        login.resetThrottle(exchange, account);
        yield response;
      }
      case "begin-totp" -> beginTotp(record);
      case "enable-totp" ->
          saveWithNewRecoveryCodes(
              record,
              account
                  .withSecondFactor(confirmTotp(factor, requireField(body.code(), "code")))
                  .withSessionsEnded(sessionId(exchange)));
      case "disable-totp" ->
          save(
              record,
              account.withSecondFactor(factor.withoutTotp()).withSessionsEnded(sessionId(exchange)),
              null);
      default -> saveWithNewRecoveryCodes(record, account);
    };
  }

  private @Nullable String sessionId(Exchange exchange) {
    String cookie = SessionCookie.read(exchange.request());
    Session session = cookie == null ? null : keys.verifySession(cookie, time.millis());
    return session == null ? null : session.id();
  }

  private ApiResponse beginTotp(StoredAccount record) throws InterruptedException {
    if (record.account().secondFactor().enabled()) {
      throw Problems.invalidValue(
          "/action", "Two-factor authentication is already on. Turn it off first.");
    }
    StaffAccount account =
        record
            .account()
            .withSecondFactor(record.account().secondFactor().withNewSecret(store.keyring));
    store.save(record, account);
    String organiser = profiles.letterhead(record.workspace()).name();
    String issuer = urlEncode(organiser.isEmpty() ? "Seatkeeper" : organiser.replace(":", ""));
    String secret = Objects.requireNonNull(store.keyring.open(account.secondFactor().secret()));
    TicketQrCode code =
        TicketQrCode.of(
            "otpauth://totp/"
                + urlEncode(account.login())
                + "?secret="
                + secret
                + "&issuer="
                + issuer);
    return changeResponse(
        StaffMember.of(account, store.keyring),
        null,
        new TotpSecret(secret, code.svgPath(), code.size()));
  }

  private static String urlEncode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  private SecondFactor confirmTotp(SecondFactor factor, String code) {
    SecondFactor enabledFactor = factor.afterCode(code, time.millis(), store.keyring.sealingKeys());
    if (enabledFactor == null) {
      throw Problems.invalidValue(
          "/code",
          "The code is wrong. Check the phone's clock, and enter the code that the app shows"
              + " now.");
    }
    return enabledFactor;
  }

  private ApiResponse saveWithNewRecoveryCodes(StoredAccount record, StaffAccount account)
      throws InterruptedException {
    List<String> codes = SecondFactor.newRecoveryCodes();
    return save(
        record, account.withSecondFactor(account.secondFactor().withRecoveryCodes(codes)), codes);
  }

  private ApiResponse save(StoredAccount record, StaffAccount account, @Nullable List<String> codes)
      throws InterruptedException {
    store.save(record, account.withChangeTime(time.millis()));
    emails.notifyOfChange(record);
    return changeResponse(StaffMember.of(account, store.keyring), codes, null);
  }

  static ApiResponse changeResponse(
      StaffMember account, @Nullable List<String> codes, @Nullable TotpSecret secret) {
    return ApiResponse.json(200, new ChangedAccount(account, codes, secret))
        .withHeader("cache-control", "no-store");
  }

  private static String requireField(@Nullable String value, String field) {
    if (value == null) {
      throw Problems.missingField("/" + field, "This action needs " + field + ".");
    }
    return value;
  }
}
