package io.seatkeeper.server.api.events;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.context.CommandDispatcher;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Divides the document store, so that what can wait is refused first. Pictures and drawings leave
 * room for check-in and tills; those leave room for deleting events, which frees space.
 */
final class DocumentQuota implements CommandDispatcher.BeforeCommand {
  /** Large, and never urgent. They stop at the limit that the whole store had before version 18. */
  private static final List<String> BULKY = List.of("picture/", "drawing/");

  /** Stored before an event is deleted, after a webhook is called, and to revoke access. */
  private static final List<String> ESSENTIAL =
      List.of("wording/", "deliveries/", "sessions/", "revoked/");

  private static final long RESERVED_BYTES = 8L << 20;
  private static final int RESERVED_DOCUMENTS = 10_000;

  @Override
  public @Nullable Refused before(Shard shard, Command command) {
    if (!(command instanceof StorePaper store) || isIn(ESSENTIAL, store)) {
      return null;
    }
    boolean bulky = isIn(BULKY, store);
    return shard.read(view -> fits(view, store, bulky))
        ? null
        : new Refused(Rejection.TOO_MUCH_STATE, bulky ? "pictures and drawings" : "documents");
  }

  private static boolean isIn(List<String> folders, StorePaper store) {
    return folders.stream().anyMatch(store.name()::startsWith);
  }

  private static boolean fits(ShardView view, StorePaper store, boolean bulky) {
    ShardView.Usage usage = view.indexes().usage();
    StoredDocument before = view.paper(store.workspace(), store.name());
    int growth = store.bytes().length() - (before == null ? 0 : before.bytes().length());
    long maxBytes = bulky ? Limits.ALL_PAPER_BYTES : Limits.ALL_DOCUMENT_BYTES - RESERVED_BYTES;
    return (growth <= 0 || usage.documentBytes() + growth <= maxBytes)
        && (before != null || usage.documents() < Limits.DOCUMENTS - RESERVED_DOCUMENTS);
  }
}
