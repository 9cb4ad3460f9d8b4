package io.seatkeeper.server.api.staff;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.staff.StaffStore.Stored;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.exchange.ClientConnection;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.TrustedProxies;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Verifies staff passwords and second factors, within rate limits. Not for event loops. */
public final class StaffLogin {
  private static final int FAILURES_PER_ACCOUNT = 5;
  private static final long QUEUE_SECONDS = 5;

  private final StaffStore store;
  private final ApiKeyCache keys;
  private final TrustedProxies proxies;
  private final TimeSource time;
  private final FailedAttemptLimiter byNetwork = new FailedAttemptLimiter();
  private final FailedAttemptLimiter byAccount = new FailedAttemptLimiter(FAILURES_PER_ACCOUNT);

  /**
   * One hash at a time: each takes 19 MiB and a core, and parallel guesses would pass the limits.
   */
  private final Semaphore hashing = new Semaphore(1, true);

  StaffLogin(StaffStore store, ApiKeyCache keys, TrustedProxies proxies, TimeSource time) {
    this.store = store;
    this.keys = keys;
    this.proxies = proxies;
    this.time = time;
  }

  /**
   * The credential of an account.
   *
   * @param code from the authenticator app, or a recovery code
   * @throws io.seatkeeper.server.problem.ProblemException when anything is wrong or missing
   */
  public Credential logIn(Exchange exchange, String mail, String password, @Nullable String code)
      throws InterruptedException {
    Stored stored = withPassword(exchange, mail, password);
    StaffAccount account = stored.account();
    if (account.secondFactor().enabled()) {
      requireSecondFactor(stored, code);
    }
    store.syncGrants();
    Credential credential = keys.ofStaff(store.workspace(), account.grant());
    if (credential == null) {
      throw failed();
    }
    return credential;
  }

  /** The account with an address, if the password is its own. */
  Stored withPassword(Exchange exchange, String mail, String password) throws InterruptedException {
    Stored stored = store.byLogin(mail).orElse(null);
    String login = PersonalDataStore.normalised(MailAddress.typed(mail));
    requireAllowance(exchange);
    takeTurn();
    try {
      requireAllowance(exchange);
      requireNoWait(byAccount.waitSeconds(login, time.nanos()));
      if (!StaffSecrets.matches(password, stored == null ? "" : stored.account().password())
          || stored == null) {
        byAccount.wrong(login, time.nanos());
        countAttempt(exchange);
        throw failed();
      }
      return stored;
    } finally {
      hashing.release();
    }
  }

  String hash(String password) throws InterruptedException {
    takeTurn();
    try {
      return StaffSecrets.hash(password);
    } finally {
      hashing.release();
    }
  }

  private void takeTurn() throws InterruptedException {
    if (!hashing.tryAcquire(QUEUE_SECONDS, TimeUnit.SECONDS)) {
      throw Problems.overloaded(2).thrown();
    }
  }

  /**
   * The result is stored before it is told, so concurrent guesses cannot both count as the first.
   */
  private void requireSecondFactor(Stored stored, @Nullable String code)
      throws InterruptedException {
    if (code == null || code.isBlank()) {
      throw Problem.of(
              ProblemCode.SECOND_FACTOR_NEEDED,
              "Enter the code from your authenticator app, or a recovery code.")
          .at("/code")
          .thrown();
    }
    SecondFactor before = stored.account().secondFactor();
    SecondFactor after = before.afterRecoveryCode(code);
    if (after == null) {
      requireNoWait((int) Math.ceilDiv(before.lockedUntilMillis() - time.millis(), 1000));
      after = before.afterCode(code, time.millis());
    }
    store.save(
        stored, stored.account().with(after == null ? before.afterFailure(time.millis()) : after));
    if (after == null) {
      throw failed();
    }
  }

  /** Rejects a caller whose network has used up this minute's attempts. */
  void requireAllowance(Exchange exchange) {
    requireNoWait(byNetwork.waitSeconds(network(exchange), time.nanos()));
  }

  void countAttempt(Exchange exchange) {
    byNetwork.wrong(network(exchange), time.nanos());
  }

  private String network(Exchange exchange) {
    ClientConnection connection = proxies.connection(exchange.request());
    return connection == null ? "" : Long.toHexString(connection.network());
  }

  private static void requireNoWait(int seconds) {
    if (seconds > 0) {
      throw Problem.of(
              ProblemCode.TOO_MANY_REQUESTS,
              "Too many attempts. Try again in " + seconds + " seconds.")
          .retryAfter(seconds)
          .thrown();
    }
  }

  static RuntimeException failed() {
    return Problem.of(ProblemCode.LOGIN_FAILED, "The email address, password or code is wrong.")
        .thrown();
  }
}
