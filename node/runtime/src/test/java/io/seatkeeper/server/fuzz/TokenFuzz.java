package io.seatkeeper.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CausalTokenException;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.TrustedProxies;
import java.security.SecureRandom;
import java.util.List;

/** The short texts that callers send or operators write: tokens, references, addresses, origins. */
public final class TokenFuzz {
  private static final HoldTokenSigner TOKENS =
      new HoldTokenSigner("main", SigningKeys.of(new byte[32]));

  private TokenFuzz() {}

  public static void fuzzerTestOneInput(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    try {
      TOKENS.verify(text);
    } catch (ProblemException expected) {
      readCausalToken(text);
    }
    OrderKeys.normaliseReference(text);
    try {
      TrustedProxies.of(List.of(text));
    } catch (IllegalArgumentException expected) {
      readOrigin(text);
    }
  }

  private static void readCausalToken(String text) {
    CausalToken token;
    try {
      token = CausalToken.parse(text);
    } catch (CausalTokenException expected) {
      return;
    }
    if (!CausalToken.parse(token.toString()).equals(token)) {
      throw new AssertionError(text + " is another causal token when it is written again");
    }
  }

  private static void readOrigin(String text) {
    try {
      AllowedOrigins.of(List.of(text));
    } catch (IllegalArgumentException expected) {
      return;
    }
  }

  static List<byte[]> seeds() {
    SecureRandom random = new SecureRandom();
    return List.of(
        TOKENS.issue(random, 5, 60_000, "buyer").text().getBytes(UTF_8),
        new CausalToken(-7, "s1", 3, 99).toString().getBytes(UTF_8),
        "10.0.0.0/8".getBytes(UTF_8),
        "fe80::1/64".getBytes(UTF_8),
        "https://shop.example:8443".getBytes(UTF_8),
        "ABCD-EFGH-JKMN".getBytes(UTF_8));
  }
}
