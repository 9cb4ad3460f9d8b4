package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.simulation.check.ViewComparison.Names;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The tokens, keys and buyers named in recent requests, used to query views. */
public final class RecentIdentifiers {
  private final Set<Long> tokens = newest(40);
  private final Set<RequestKey> keys = newest(40);
  private final Set<String> buyers = newest(8);

  private static <T> Set<T> newest(int most) {
    Map<T, Boolean> bounded =
        new LinkedHashMap<>() {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<T, Boolean> eldest) {
            return size() > most;
          }
        };
    return Collections.newSetFromMap(bounded);
  }

  public void add(Request request) {
    if (request.key() != null) {
      keys.add(request.key());
    }
    switch (request.command()) {
      case HoldObjects hold -> add(hold.lease());
      case HoldBestAvailable hold -> add(hold.lease());
      case EndToken end -> add(end.lease());
      case Command.SetTokenDeadline set -> add(set.lease());
      case BookObjects book -> buyers.add(book.buyer());
      case OpenOrder open -> tokens.add(open.token());
      default -> {
        // Names nobody.
      }
    }
  }

  private void add(TokenLease lease) {
    tokens.add(lease.token());
    buyers.add(lease.buyer());
  }

  public Names known() {
    return new Names(tokens, keys, buyers);
  }
}
