package io.seatkeeper.server.api.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.RequestFingerprint;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import javax.crypto.spec.SecretKeySpec;

/**
 * Gives a request random bytes that its retries get again, on any node, so that a lost response
 * does not lose a new API key.
 *
 * <p>A random seed is stored sealed among the cached responses, and expires with them. The bytes
 * also depend on the request's idempotency key, which is stored nowhere.
 */
public record RequestRandomness(Shard catalogue, CommandDispatcher dispatcher, Keyring keyring) {
  private static final int SEED_BYTES = 32;
  private static final int NAME_BYTES = 16;

  /** Returns 32 bytes for each purpose. Only the API key that sent a request can repeat it. */
  public Function<String, byte[]> of(Exchange exchange) throws InterruptedException {
    RequestFingerprint request = exchange.keys().fingerprint();
    // A restored copy has another incarnation, so it does not find the original's seed.
    String context = exchange.credential().keyHash() + " " + catalogue.status().incarnation();
    String name =
        IdempotencyCache.KIND.prefix()
            + HexFormat.of().formatHex(request.deriveSecret(context + " seed"), 0, NAME_BYTES);
    SecretKeySpec seed = Hmac.key(findOrCreateSeed(exchange.credential().workspace(), name));
    return purpose ->
        Hmac.sign(seed, request.deriveSecret(context + " randomness"), purpose.getBytes(UTF_8));
  }

  private byte[] findOrCreateSeed(String workspace, String name) throws InterruptedException {
    byte[] seed = SealingKeys.randomBytes(SEED_BYTES);
    try {
      Bytes sealedSeed = Bytes.copyOf(keyring.seal(seed));
      dispatcher.submit(
          catalogue, Request.unkeyed(new StoreDocument(workspace, name, 0, sealedSeed)));
      return seed;
    } catch (ProblemException e) {
      if (e.problem().status() >= 500 && !e.problem().is(Rejection.TOO_MUCH_STATE)) {
        throw e;
      }
    }
    // An earlier attempt has stored one, or the catalogue is full, which must not keep an owner
    // from replacing a key.
    ShardReads.catchUp(List.of(catalogue), Duration.ofSeconds(2));
    StoredDocument document = catalogue.read(view -> view.document(workspace, name));
    byte[] storedSeed = document == null ? null : keyring.open(document.bytes().toArray());
    return storedSeed == null ? seed : storedSeed;
  }
}
