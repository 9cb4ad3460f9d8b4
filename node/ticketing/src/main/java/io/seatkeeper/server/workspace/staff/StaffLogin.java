package io.seatkeeper.server.workspace.staff;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.workspace.staff.StaffStore.StoredAccount;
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
  private final PersonalDataStore personalData;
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
      PersonalDataStore personalData,
      TrustedProxies proxies,
      TimeSource time) {
    this.store = store;
    this.keys = keys;
    this.profiles = profiles;
    this.personalData = personalData;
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
    StoredAccount record = verifyPassword(exchange, mail, password, clientNetwork(exchange));
    StaffAccount account = record.account();
    while (record.account().secondFactor().enabled() && !tryCode(record, code)) {
      // Hashing takes long enough for a colleague or a background task to change the account.
      personalData.catchUp(record.workspace());
      record =
          store
              .byId(account.id())
              .filter(now -> now.account().password().equals(account.password()))
              .orElseThrow(StaffLogin::loginFailure);
    }
    store.syncGrants();
    Credential credential = keys.staffCredential(store.workspace(), account.grant());
    if (credential == null) {
      throw loginFailure();
    }
    return credential;
  }

  /**
   * The account with an address, if the password is its own.
   *
   * @param source whose allowance a wrong password uses up
   */
  StoredAccount verifyPassword(Exchange exchange, String mail, String password, String source)
      throws InterruptedException {
    StoredAccount record = store.byLogin(mail).orElse(null);
    LoginThrottle throttle =
        throttleFor(
            record == null
                ? LoginThrottle.keyOfUnknown(mail, store.workspace())
                : record.account().id());
    requireAttemptsLeft(exchange);
    acquireHashingPermit();
    try {
      requireAttemptsLeft(exchange);
      requireNoWait((int) Math.ceilDiv(Math.max(0, throttle.waitMillis(source)), 1000));
      if (!StaffSecrets.matches(password, record == null ? "" : record.account().password())
          || record == null) {
        countAttempt(exchange);
        throttle.recordFailure(source);
        throw loginFailure();
      }
      try {
        throttle.recordSuccess(source);
      } catch (ProblemException _) {
        // The owner must get in while the log is full or has no leader.
      }
      return record;
    } finally {
      hashing.release();
    }
  }

  private LoginThrottle throttleFor(String key) {
    return new LoginThrottle(personalData, time, store.workspace().workspace(), key);
  }

  /** Ends every wait for an account whose password the caller has just set. */
  void resetThrottle(Exchange exchange, StaffAccount account) throws InterruptedException {
    throttleFor(account.id()).reset(clientNetwork(exchange));
  }

  /**
   * The hash of an account's new password.
   *
   * @param field where the request has it
   * @throws io.seatkeeper.server.problem.ProblemException when it is easy to guess
   */
  String hashNewPassword(StoredAccount record, String password, String field)
      throws InterruptedException {
    List<String> names =
        List.of(
            record.account().name(),
            record.account().login(),
            profiles.letterhead(record.workspace()).name());
    acquireHashingPermit();
    try {
      if (PasswordPolicy.isGuessable(password, names)) {
        throw Problem.of(
                ProblemCode.PASSWORD_GUESSABLE,
                "This password is common, follows a pattern or is based on a name. Choose several"
                    + " unrelated words.")
            .withPointer(field)
            .toException();
      }
      return StaffSecrets.hash(password);
    } finally {
      hashing.release();
    }
  }

  private void acquireHashingPermit() throws InterruptedException {
    if (!hashing.tryAcquire(QUEUE_SECONDS, TimeUnit.SECONDS)) {
      throw Problems.overloaded(2).toException();
    }
  }

  /** Returns false if the account has changed since it was read. */
  private boolean tryCode(StoredAccount record, @Nullable String code) throws InterruptedException {
    return CommandDispatcher.tryRun(
        () -> {
          requireSecondFactor(record, code);
          return record;
        },
        Rejection.PAPER_CHANGED);
  }

  /**
   * Stores the result before responding, so that concurrent guesses cannot both count as the first.
   */
  private void requireSecondFactor(StoredAccount record, @Nullable String code)
      throws InterruptedException {
    if (code == null || code.isBlank()) {
      throw Problem.of(
              ProblemCode.SECOND_FACTOR_NEEDED,
              "Enter the code from your authenticator app, or a recovery code.")
          .withPointer("/code")
          .toException();
    }
    SecondFactor before = record.account().secondFactor();
    SecondFactor after = before.afterRecoveryCode(code);
    if (after != null && record.account().recovered()) {
      throw Problem.of(
              ProblemCode.AUTHENTICATOR_NEEDED,
              "This password was set with a recovery code, so the code must come from your"
                  + " authenticator app. Without the app, reset the password by email or ask an"
                  + " owner for a new link.")
          .withPointer("/code")
          .toException();
    }
    if (after == null) {
      requireNoWait(
          (int) Math.ceilDiv(Math.max(0, before.lockedUntilMillis() - time.millis()), 1000));
      if (before.isLost(store.keyring)) {
        throw Problem.of(
                ProblemCode.AUTHENTICATOR_LOST,
                "Your authenticator app does not work since the restore. Enter a recovery code, or"
                    + " ask an owner for a new link.")
            .withPointer("/code")
            .toException();
      }
      after = before.afterCode(code, time.millis(), store.keyring.sealingKeys());
    }
    store.save(
        record,
        after == null
            ? record.account().withSecondFactor(before.afterFailure(time.millis()))
            : record.account().withSecondFactor(after).withRecovered(false));
    if (after == null) {
      throw loginFailure();
    }
  }

  /** Rejects a caller whose network has used up this minute's attempts. */
  void requireAttemptsLeft(Exchange exchange) {
    requireNoWait(byNetwork.waitSeconds(clientNetwork(exchange), time.nanos()));
  }

  void countAttempt(Exchange exchange) {
    byNetwork.recordFailure(clientNetwork(exchange), time.nanos());
  }

  private String clientNetwork(Exchange exchange) {
    ClientConnection connection = proxies.clientConnection(exchange.request());
    return connection == null ? "" : Long.toHexString(connection.network());
  }

  private static void requireNoWait(int seconds) {
    if (seconds > 0) {
      throw Problems.tooManyRequests("Too many attempts.", seconds).toException();
    }
  }

  static RuntimeException loginFailure() {
    return Problem.of(ProblemCode.LOGIN_FAILED, "The email address, password or code is wrong.")
        .toException();
  }
}
