package io.seatkeeper.server.auth;

/**
 * A browser session, which stands in for the secret key for a limited time after log-in.
 *
 * @param credential the secret key's
 * @param id tells it from all others
 * @param text what the browser's cookie holds
 * @param csrf what every request that changes something must bring besides the cookie
 * @param untilMillis when it ends, by the wall clock
 */
public record Session(
    Credential credential, String id, String text, String csrf, long untilMillis) {
  /** Keeps the cookie out of logs. */
  @Override
  public String toString() {
    return "session of " + credential.workspace();
  }
}
