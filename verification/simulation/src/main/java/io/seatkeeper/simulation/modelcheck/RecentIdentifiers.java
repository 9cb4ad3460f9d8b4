package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.simulation.check.ViewComparison.Identifiers;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The tokens, keys and buyers named in recent requests, used to query views. */
public final class RecentIdentifiers {
  private final Set<Long> tokens = newBoundedSet(40);
  private final Set<RequestKey> keys = newBoundedSet(40);
  private final Set<String> buyers = newBoundedSet(8);

  private static <T> Set<T> newBoundedSet(int maxSize) {
    Map<T, Boolean> map =
        new LinkedHashMap<>() {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<T, Boolean> eldest) {
            return size() > maxSize;
          }
        };
    return Collections.newSetFromMap(map);
  }

  public void add(Request request) {
    if (request.key() != null) {
      keys.add(request.key());
    }
    switch (request.command()) {
      case Command.HoldCommand hold -> add(hold.lease());
      case StartPurchase start -> add(start.hold().lease());
      case EndToken end -> add(end.lease());
      case Command.SetTokenDeadline set -> add(set.lease());
      case BookObjects book -> buyers.add(book.buyer());
      case OpenOrder openOrder -> tokens.add(openOrder.token());
      default -> {
        // Names nobody.
      }
    }
  }

  private void add(TokenLease lease) {
    tokens.add(lease.token());
    buyers.add(lease.buyer());
  }

  public Identifiers identifiers() {
    return new Identifiers(tokens, keys, buyers);
  }
}
