package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rejects operations that a public key may not perform. */
public final class PublicKeyRestrictions {
  public static final long MAX_HOLD_MILLIS = 3_600_000;

  private static final Pattern EMAIL_ADDRESS = Pattern.compile("[^@\\s]@[^@\\s]+\\.\\p{L}{2}");

  private PublicKeyRestrictions() {}

  /** A public key books what its own token holds, and only in test workspaces. */
  public static void checkBooking(
      Credential credential, @Nullable HoldToken token, @Nullable String buyer) {
    requireTestMode(credential);
    if (token == null) {
      throw tokenNeeded("book");
    }
    if (buyer != null) {
      throw secretNeeded("buyer");
    }
  }

  /** Rejects a booking with a public key of a live workspace. */
  public static void requireTestMode(Credential credential) {
    if (credential.mode() != Mode.TEST) {
      throw Problem.of(
              ProblemCode.TEST_MODE_ONLY,
              "In live workspaces, booking requires the shop's secret key. Send the hold token to"
                  + " the shop.")
          .withField("Authorization")
          .toException();
    }
  }

  /** A public key releases what its own token holds. */
  public static void checkRelease(@Nullable HoldToken token) {
    if (token == null) {
      throw tokenNeeded("release");
    }
  }

  public static RuntimeException holdTooLong() {
    return Problems.invalidValue(
        "/holdMillis",
        "With a public key, a hold token lasts at most an hour. Request less time and extend it"
            + " later, or have the shop create the token.");
  }

  /** Rejects unsigned buyers in live workspaces, unless the credential is a secret key. */
  public static void requireSignature(
      @Nullable Credential credential, Mode mode, @Nullable String signature) {
    boolean organiser = credential != null && credential.secret();
    if (signature == null && !organiser && mode == Mode.LIVE) {
      throw Problems.missingField(
          "/buyerSignature",
          "Only buyers signed by the shop may hold seats here. Have your server put buyer and"
              + " buyerSignature into the page, or create the hold token itself.");
    }
  }

  /**
   * Returns the buyer that the shop has named or signed; empty if the token stands for the buyer.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when the shop has not signed it
   */
  public static String verifyBuyer(
      Credential credential, @Nullable String buyer, @Nullable String signature) {
    if (buyer == null) {
      if (signature != null) {
        throw Problems.missingField("/buyer", "Specify the buyer that the signature is for.");
      }
      return "";
    }
    checkBuyer(buyer);
    boolean vouchedFor =
        signature == null ? credential.secret() : credential.buyers().verify(buyer, signature);
    if (!vouchedFor) {
      throw Problem.of(
              ProblemCode.BUYER_SIGNATURE_INVALID,
              "With a public key, a buyer's pseudonym needs the shop's signature: its HMAC-SHA-256"
                  + " in hexadecimal, keyed with the SHA-256 of the secret key. Compute it on your"
                  + " server.")
          .withPointer("/buyerSignature")
          .toException();
    }
    return buyer;
  }

  /** Rejects pseudonyms with an email address, or with the prefix reserved for tokens. */
  public static void checkBuyer(String buyer) {
    if (EMAIL_ADDRESS.matcher(buyer).find()) {
      throw Problems.invalidValue(
          "/buyer",
          "A buyer's pseudonym cannot be an email address, because it could never be erased from"
              + " the log. Send a customer number, or a keyed hash of the address.");
    }
    if (buyer.startsWith(HoldTokenSigner.TOKEN_BUYER)) {
      throw Problems.invalidValue(
          "/buyer",
          "A buyer's pseudonym cannot begin with "
              + HoldTokenSigner.TOKEN_BUYER
              + ". Use another.");
    }
  }

  public static RuntimeException secretNeeded(String field) {
    return Problem.of(
            ProblemCode.SECRET_KEY_NEEDED,
            "Only the secret key may set "
                + field
                + ". Omit it, or have the shop send the request.")
        .withPointer("/" + field)
        .toException();
  }

  private static RuntimeException tokenNeeded(String action) {
    return Problem.of(
            ProblemCode.HOLD_TOKEN_NEEDED,
            "With a public key you can "
                + action
                + " only what your hold token holds. Send the token in holdToken.")
        .withPointer("/holdToken")
        .toException();
  }
}
