package io.seatkeeper.server.api.admin.staff;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.staff.StaffStore.Stored;
import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.exchange.ClientConnection;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.TrustedProxies;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Verifies staff passwords and second factors, within rate limits. Not for event loops. */
public final class StaffLogin {
  private static final long QUEUE_SECONDS = 5;

  private final StaffStore store;
  private final ApiKeyCache keys;
  private final TrustedProxies proxies;
  private final TimeSource time;
  private final PersonalDataStore people;
  private final OrganiserProfileStore profiles;
  private final FailedAttemptLimiter byNetwork = new FailedAttemptLimiter();

  /**
   * One hash at a time: each takes 19 MiB and a core, and parallel guesses would pass the limits.
   */
  private final Semaphore hashing = new Semaphore(1, true);

  StaffLogin(
      StaffStore store,
      ApiKeyCache keys,
      OrganiserProfileStore profiles,
      PersonalDataStore people,
      TrustedProxies proxies,
      TimeSource time) {
    this.store = store;
    this.keys = keys;
    this.profiles = profiles;
    this.people = people;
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
    Stored stored = withPassword(exchange, mail, password, network(exchange));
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

  /**
   * The account with an address, if the password is its own.
   *
   * @param source whose allowance a wrong password uses up
   */
  Stored withPassword(Exchange exchange, String mail, String password, String source)
      throws InterruptedException {
    Stored stored = store.byLogin(mail).orElse(null);
    LoginThrottle throttle =
        throttle(
            stored == null
                ? LoginThrottle.keyOfUnknown(mail, store.workspace())
                : stored.account().id());
    requireAllowance(exchange);
    takeTurn();
    try {
      requireAllowance(exchange);
      requireNoWait((int) Math.ceilDiv(Math.max(0, throttle.waitMillis(source)), 1000));
      if (!StaffSecrets.matches(password, stored == null ? "" : stored.account().password())
          || stored == null) {
        countAttempt(exchange);
        throttle.failed(source);
        throw failed();
      }
      try {
        throttle.succeeded(source);
      } catch (ProblemException _) {
        // The owner must get in while the log is full or has no leader.
      }
      return stored;
    } finally {
      hashing.release();
    }
  }

  private LoginThrottle throttle(String key) {
    return new LoginThrottle(people, time, store.workspace().workspace(), key);
  }

  /** Ends every wait for an account whose password the caller has just set. */
  void resetWaits(Exchange exchange, StaffAccount account) throws InterruptedException {
    throttle(account.id()).reset(network(exchange));
  }

  /**
   * The hash of an account's new password.
   *
   * @param field where the request has it
   * @throws io.seatkeeper.server.problem.ProblemException when it is easy to guess
   */
  String hashNew(Stored stored, String password, String field) throws InterruptedException {
    List<String> names =
        List.of(
            stored.account().name(),
            stored.account().login(),
            profiles.letterhead(stored.workspace()).name());
    takeTurn();
    try {
      if (PasswordPolicy.isGuessable(password, names)) {
        throw Problem.of(
                ProblemCode.PASSWORD_GUESSABLE,
                "This password is common, follows a pattern or is based on a name. Choose several"
                    + " unrelated words.")
            .at(field)
            .thrown();
      }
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
   * Stores the result before responding, so that concurrent guesses cannot both count as the first.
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
    if (after != null && stored.account().recovered()) {
      throw Problem.of(
              ProblemCode.AUTHENTICATOR_NEEDED,
              "This password was set with a recovery code, so the code must come from your"
                  + " authenticator app. Without the app, reset the password by email or ask an"
                  + " owner for a new link.")
          .at("/code")
          .thrown();
    }
    if (after == null) {
      requireNoWait(
          (int) Math.ceilDiv(Math.max(0, before.lockedUntilMillis() - time.millis()), 1000));
      after = before.afterCode(code, time.millis());
    }
    store.save(
        stored,
        after == null
            ? stored.account().with(before.afterFailure(time.millis()))
            : stored.account().with(after).withRecovered(false));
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
