package io.seatkeeper.server.state.documents;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.metrics.LimitUsage;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import org.jspecify.annotations.Nullable;

/**
 * Divides the document store, so that what can wait is rejected first. Pictures and drawings leave
 * room for check-in and tills; those leave room for deleting events, which frees space.
 */
public record DocumentQuota(DataKinds kinds) implements CommandDispatcher.BeforeCommand {

  private static final long RESERVED_BYTES = 8L << 20;
  private static final int RESERVED_DOCUMENTS = 10_000;

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) {
    if (!(command instanceof StoreDocument store)) {
      return null;
    }
    QuotaClass quota = kinds.quotaOf(store.name());
    boolean bulky = quota == QuotaClass.BULKY;
    return quota == QuotaClass.ESSENTIAL || shard.read(view -> fits(view, store, bulky))
        ? null
        : new Rejected(Rejection.TOO_MUCH_STATE, bulky ? "pictures and drawings" : "documents");
  }

  private static boolean fits(ShardView view, StoreDocument store, boolean bulky) {
    ShardView.Usage usage = view.indexes().usage();
    StoredDocument before = view.document(store.workspace(), store.name());
    int growth = store.bytes().length() - (before == null ? 0 : before.bytes().length());
    long maxBytes =
        bulky ? LimitUsage.PICTURE_QUOTA_BYTES : Limits.ALL_DOCUMENT_BYTES - RESERVED_BYTES;
    return (growth <= 0 || usage.documentBytes() + growth <= maxBytes)
        && (before != null || usage.documents() < Limits.DOCUMENTS - RESERVED_DOCUMENTS);
  }
}
