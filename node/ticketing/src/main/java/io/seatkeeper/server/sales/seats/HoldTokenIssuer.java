package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.seats.SeatRequests.NewHoldToken;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Objects;

/** Issues hold tokens, within what the caller's key allows. */
public final class HoldTokenIssuer {
  private static final long HOLD_MILLIS = 900_000;

  /** As many characters as 128 random bits take in base64. */
  private static final int MIN_PUBLIC_KEY_CHARACTERS = 22;

  private final TokenLeaseConverter leases;
  private final boolean signedBuyers;
  private final SecureRandom random = new SecureRandom();

  HoldTokenIssuer(TokenLeaseConverter leases, boolean signedBuyers) {
    this.leases = leases;
    this.signedBuyers = signedBuyers;
  }

  HoldToken issue(Credential credential, NewHoldToken request) {
    String buyer = verifyBuyer(credential, request);
    return leases.issue(
        credential.tokens(), random, holdMillis(credential, request, HOLD_MILLIS), buyer);
  }

  /**
   * Issues the token for a purchase. A retry gets one with the same number. Not for event loops.
   *
   * @param request the key that only the very same request has
   */
  public HoldToken issueForPurchase(
      Exchange exchange, EventMetadata event, RequestKey request, NewHoldToken body) {
    Credential credential = exchange.credential();
    String buyer = verifyBuyer(credential, body);
    if (!credential.secret() && exchange.idempotencyKey().length() < MIN_PUBLIC_KEY_CHARACTERS) {
      throw Problem.of(
              ProblemCode.IDEMPOTENCY_KEY_INVALID,
              "With a public key and no hold token, anybody who guesses the Idempotency-Key gets"
                  + " the order. Send at least "
                  + MIN_PUBLIC_KEY_CHARACTERS
                  + " random characters, such as a UUID.")
          .withField("Idempotency-Key")
          .toException();
    }
    // Safely below the event's limit. The order extends the token to outlive it.
    long defaultMillis =
        Math.min(
            HOLD_MILLIS,
            event.readOr(HOLD_MILLIS, (_, view) -> view.settings().maxHoldMillis() / 2));
    byte[] secret =
        credential
            .tokens()
            .deriveSecret("purchase " + request.identityHigh() + " " + request.identityLow());
    HoldToken token =
        leases.reissue(
            credential.tokens(),
            ByteBuffer.wrap(secret).getLong() | 1,
            holdMillis(credential, body, defaultMillis),
            buyer);
    exchange.countNewToken(token);
    return token;
  }

  /** Keeps the token that a late retry gets from outliving the first one. */
  public HoldToken limitLifetime(Credential credential, HoldToken token, long remainingMillis) {
    return leases.reissue(
        credential.tokens(),
        token.lease().token(),
        Math.min(token.holdMillis(), remainingMillis),
        token.lease().buyer());
  }

  private String verifyBuyer(Credential credential, NewHoldToken request) {
    credential.tokens().rejectQueuePageKey();
    if (signedBuyers) {
      PublicKeyRestrictions.requireSignature(
          credential, credential.mode(), request.buyerSignature());
    }
    return PublicKeyRestrictions.verifyBuyer(credential, request.buyer(), request.buyerSignature());
  }

  private static long holdMillis(Credential credential, NewHoldToken request, long defaultMillis) {
    long millis = Objects.requireNonNullElse(request.holdMillis(), defaultMillis);
    if (millis > PublicKeyRestrictions.MAX_HOLD_MILLIS && !credential.secret()) {
      throw PublicKeyRestrictions.holdTooLong();
    }
    return millis;
  }
}
