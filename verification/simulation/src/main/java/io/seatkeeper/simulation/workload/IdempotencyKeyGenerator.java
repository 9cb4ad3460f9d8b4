package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import java.util.ArrayList;
import java.util.List;

/** Assigns idempotency keys to commands and resends earlier requests. */
final class IdempotencyKeyGenerator {
  private static final int REMEMBERED = 60;

  private final SeededRandom random;
  private final List<Request> sent = new ArrayList<>();

  IdempotencyKeyGenerator(SeededRandom random) {
    this.random = random;
  }

  /** The command under a new key, or now and then without one. */
  Request withNewKey(Command command) {
    if (random.chance(20)) {
      return Request.unkeyed(command);
    }
    RequestKey key =
        new RequestKey(random.anyLong(), random.anyLong(), random.anyLong(), random.anyLong());
    return remember(new Request(command, key, key.digestLow() % 4 == 0 ? "till 2" : ""));
  }

  boolean anySent() {
    return !sent.isEmpty();
  }

  /** The same request once more, as after a lost answer. */
  Request repeatRequest() {
    return random.oneOf(sent);
  }

  /** Another command under the key of an earlier request. */
  Request withReusedKey(Command command) {
    RequestKey oldKey = keyOf(random.oneOf(sent));
    long digestHigh = oldKey.digestHigh() + (random.chance(50) ? 1 : 0);
    return new Request(
        command,
        new RequestKey(
            oldKey.identityHigh(), oldKey.identityLow(), digestHigh, oldKey.digestLow() ^ 1));
  }

  /** A key that shares one half of its identity with an earlier one: another request. */
  Request withSimilarKey(Command command) {
    RequestKey earlierKey = keyOf(random.oneOf(sent));
    return remember(
        new Request(
            command,
            new RequestKey(
                earlierKey.identityHigh(),
                earlierKey.identityLow() + 1 + random.between(0, 1000),
                earlierKey.digestHigh(),
                earlierKey.digestLow())));
  }

  private Request remember(Request request) {
    if (sent.size() == REMEMBERED) {
      sent.remove(random.between(0, REMEMBERED - 1));
    }
    sent.add(request);
    return request;
  }

  private static RequestKey keyOf(Request request) {
    RequestKey key = request.key();
    if (key == null) {
      throw new IllegalStateException("only keyed requests are remembered");
    }
    return key;
  }
}
