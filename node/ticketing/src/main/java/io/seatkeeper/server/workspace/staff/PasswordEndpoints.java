package io.seatkeeper.server.workspace.staff;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Person;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.workspace.staff.StaffBodies.ChangedAccount;
import io.seatkeeper.server.workspace.staff.StaffBodies.NewPassword;
import io.seatkeeper.server.workspace.staff.StaffBodies.StaffMember;
import io.seatkeeper.server.workspace.staff.StaffStore.StoredAccount;
import java.time.Duration;
import java.util.List;

/** Endpoints that set a password without a session: by invitation, reset link or recovery code. */
record PasswordEndpoints(
    StaffStore store, StaffLogin login, StaffEmails emails, TimeSource time, MailGuard guard) {
  /** An account gets no second reset email in this time. */
  private static final long RESET_PAUSE_MILLIS = Duration.ofMinutes(5).toMillis();

  List<Route> routes() {
    return List.of(
        Route.postUnkeyed("/admin/password", WORKSPACE, OPEN)
            .routedTo(PRIMARY)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(NewPassword.class)
            .returning(200, ChangedAccount.class)
            .handle(this::setPassword),
        Route.postUnkeyed("/admin/password-resets", WORKSPACE, OPEN)
            .routedTo(PRIMARY)
            .accepting(Person.class)
            .returning(204)
            .handle(this::requestReset));
  }

  /** A second factor stays on, so a mailbox alone does not give access. */
  private ApiResponse setPassword(Exchange exchange) throws InterruptedException {
    SessionCookie.rejectCrossOrigin(exchange.request());
    NewPassword body = exchange.body(NewPassword.class);
    login.requireAttemptsLeft(exchange);
    String token = body.token();
    StoredAccount record =
        token == null ? redeemRecoveryCode(exchange, body) : authenticateByLink(exchange, token);
    StaffAccount account = record.account();
    boolean getsCodes =
        account.keyRole() == KeyRole.OWNER
            && account.secondFactor().recoveryCodes().isEmpty()
            && !account.secondFactor().enabled();
    List<String> codes = getsCodes ? SecondFactor.newRecoveryCodes() : null;
    StaffAccount newAccount =
        (codes == null
                ? account
                : account.withSecondFactor(account.secondFactor().withRecoveryCodes(codes)))
            .withPassword(login.hashNewPassword(record, body.password(), "/password"))
            .withRecovered(token == null && account.secondFactor().enabled())
            .withChangeTime(time.millis());
    store.save(record, newAccount);
    login.resetThrottle(exchange, newAccount);
    if (account.isActive()) {
      emails.notifyOfChange(record);
    }
    return AccountEndpoints.changeResponse(StaffMember.of(newAccount, store.keyring), codes, null);
  }

  private StoredAccount authenticateByLink(Exchange exchange, String token) {
    StoredAccount record = store.byLink(token).orElse(null);
    if (record == null) {
      login.countAttempt(exchange);
      throw Problem.of(
              ProblemCode.LINK_INVALID,
              "This link has expired, was revoked or was already used. Request a new one.")
          .withPointer("/token")
          .toException();
    }
    return record;
  }

  /** The account without the code that was used. */
  private StoredAccount redeemRecoveryCode(Exchange exchange, NewPassword body) {
    String mail = body.mail();
    String code = body.recoveryCode();
    if (mail == null || code == null) {
      throw Problems.missingField("/token", "Provide token, or mail and recoveryCode.");
    }
    StoredAccount record = store.byLogin(mail).orElse(null);
    SecondFactor after =
        record == null ? null : record.account().secondFactor().afterRecoveryCode(code);
    if (record == null || after == null) {
      login.countAttempt(exchange);
      throw StaffLogin.loginFailure();
    }
    return new StoredAccount(
        record.workspace(), record.revision(), record.account().withSecondFactor(after));
  }

  /** The response comes before the lookup, so it does not reveal who has an account. */
  private ApiResponse requestReset(Exchange exchange) {
    SessionCookie.rejectCrossOrigin(exchange.request());
    String mail = exchange.body(Person.class).mail();
    if (!emails.canSend()) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "Email is not set up. Use a recovery code, or ask an owner for a new"
                  + " invitation.")
          .toException();
    }
    login.requireAttemptsLeft(exchange);
    login.countAttempt(exchange);
    guard.admitRequest(exchange, mail, null, null);
    StaffEmails.runInBackground(() -> sendReset(mail));
    return ApiResponse.empty(204);
  }

  private boolean sendReset(String mail) throws InterruptedException {
    StoredAccount record = store.byLogin(mail).orElse(null);
    StaffAccount.Link last = record == null ? null : record.account().link();
    if (record == null
        || !record.account().isActive()
        || (last != null && time.millis() - last.sentMillis() < RESET_PAUSE_MILLIS)) {
      return false;
    }
    PasswordLink link =
        PasswordLink.validFor(PasswordLink.RESET, time.millis(), PasswordLink.NO_ISSUER);
    store.save(record, record.account().withLink(link.stored()));
    return emails.send(record, "reset", link.token());
  }
}
