package io.seatkeeper.core.codec;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.TokenUseMessage;
import io.seatkeeper.core.codec.wire.TokensPartMessage;
import io.seatkeeper.core.state.HoldTokenTableSnapshot;
import io.seatkeeper.core.state.TokenLifecycle;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/** Collects the hold tokens of a snapshot, part by part. */
final class HoldTokenSnapshotCollector {
  /** Event, object and quantity. */
  static final int INTS_PER_HOLDING = 3;

  private final LongArrayList tokens = new LongArrayList();
  private final LongArrayList deadlines = new LongArrayList();
  private final List<Boolean> ended = new ArrayList<>();
  private final List<String> workspaces = new ArrayList<>();
  private final List<String> buyers = new ArrayList<>();
  private final List<TokenLifecycle> lifecycles = new ArrayList<>();
  private final IntArrayList holdingCounts = new IntArrayList();
  private final IntArrayList holdings = new IntArrayList();
  private String workspace = "";

  /** Adds a part; throws {@link UnreadableException} if its columns do not match. */
  void add(TokensPartMessage part) {
    int count = part.getTokensCount();
    ProtobufColumnReader.requireSize("deadlines", part.getDeadlinesCount(), count);
    ProtobufColumnReader.requireSize("ended tokens", part.getEndedCount(), count);
    ProtobufColumnReader.requireSize("tokens' workspaces", part.getWorkspacesCount(), count);
    ProtobufColumnReader.requireSize("tokens' buyers", part.getBuyersCount(), count);
    ProtobufColumnReader.requireSize("holding counts", part.getHoldingCountsCount(), count);
    ProtobufColumnReader.requireSize(
        "tokens' uses", part.getUsesCount(), part.getUsesCount() == 0 ? 0 : count);
    int total = 0;
    for (int token = 0; token < count; token++) {
      tokens.addLong(part.getTokens(token));
      deadlines.addLong(part.getDeadlines(token));
      ended.add(part.getEnded(token));
      workspaces.add(internWorkspace(part.getWorkspaces(token)));
      buyers.add(part.getBuyers(token));
      lifecycles.add(part.getUsesCount() == 0 ? TokenLifecycle.NONE : read(part.getUses(token)));
      int holdingCount = part.getHoldingCounts(token);
      if (holdingCount < 0 || holdingCount > part.getHoldingsCount()) {
        throw new UnreadableException("a token cannot have " + holdingCount + " holdings");
      }
      holdingCounts.addInt(holdingCount);
      total += holdingCount;
    }
    ProtobufColumnReader.requireSize("holdings", part.getHoldingsCount(), INTS_PER_HOLDING * total);
    for (int i = 0; i < part.getHoldingsCount(); i++) {
      holdings.addInt(part.getHoldings(i));
    }
  }

  static TokenUseMessage write(TokenLifecycle lifecycle) {
    return TokenUseMessage.newBuilder()
        .setExtensions(lifecycle.extensions())
        .setExtendedMillis(lifecycle.extendedMillis())
        .setOrders(lifecycle.orders())
        .build();
  }

  static TokenLifecycle read(TokenUseMessage message) {
    ProtobufEnvelope.requireKnown(message);
    return new TokenLifecycle(
        message.getExtensions(), message.getExtendedMillis(), message.getOrders());
  }

  /** Lets consecutive tokens of one workspace share the string. */
  private String internWorkspace(String next) {
    if (!workspace.equals(next)) {
      workspace = next;
    }
    return workspace;
  }

  HoldTokenTableSnapshot toSnapshot() {
    boolean[] endedColumn = new boolean[ended.size()];
    for (int token = 0; token < endedColumn.length; token++) {
      endedColumn[token] = ended.get(token);
    }
    return new HoldTokenTableSnapshot(
        tokens.toLongArray(),
        deadlines.toLongArray(),
        endedColumn,
        workspaces.toArray(String[]::new),
        buyers.toArray(String[]::new),
        lifecycles.toArray(TokenLifecycle[]::new),
        holdingCounts.toIntArray(),
        holdings.toIntArray());
  }
}
