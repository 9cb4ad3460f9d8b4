package io.seatkeeper.server.workspace.staff;

import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.keys.SealingKeys;
import java.time.Duration;
import java.util.HexFormat;

/**
 * A new single-use link that sets an account's password. Only its hash is stored.
 *
 * @param token the secret part of the link
 */
record PasswordLink(String token, StaffAccount.Link stored) {
  static final Duration INVITATION = Duration.ofDays(7);
  static final Duration RESET = Duration.ofHours(1);

  /** The issuer of a link that only the account's mailbox gets. */
  static final String NO_ISSUER = "";

  private static final int TOKEN_BYTES = 20;

  static PasswordLink validFor(Duration time, long nowMillis, String issuer) {
    String token = HexFormat.of().formatHex(SealingKeys.randomBytes(TOKEN_BYTES));
    return new PasswordLink(
        token,
        new StaffAccount.Link(
            WorkspaceKeys.hash(token), nowMillis, nowMillis + time.toMillis(), issuer));
  }

  @Override
  public String toString() {
    return "a password link";
  }
}
