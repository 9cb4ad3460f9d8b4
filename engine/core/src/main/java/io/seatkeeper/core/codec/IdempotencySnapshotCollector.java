package io.seatkeeper.core.codec;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.RequestsPartMessage;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.CachedOutcome;
import io.seatkeeper.core.state.IdempotencyCacheSnapshot;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the idempotency cache entries of a snapshot or export, part by part. */
final class IdempotencySnapshotCollector {
  /** Identity and digest. */
  private static final int LONGS_PER_KEY = 4;

  private final IdempotencyCacheSnapshot requests = new IdempotencyCacheSnapshot();

  /** Deduplicates group names across parts. */
  private final Map<String, String> groups = new LinkedHashMap<>();

  /** Splits the entries into parts of bounded size, each all evictable or all pinned. */
  static Iterator<RequestsPartMessage> splitIntoParts(IdempotencyCacheSnapshot requests) {
    return new Parts(requests);
  }

  private static final class Parts implements Iterator<RequestsPartMessage> {
    private final Iterator<CachedOutcome> requests;
    private int pinned;
    private int evictable;

    Parts(IdempotencyCacheSnapshot requests) {
      this.requests = requests.iterator();
      this.pinned = requests.pinnedCount();
      this.evictable = requests.size() - pinned;
    }

    @Override
    public boolean hasNext() {
      return pinned + evictable > 0;
    }

    @Override
    public RequestsPartMessage next() {
      boolean isEvictable = pinned == 0;
      int count = Math.min(SnapshotWriter.PART_ENTRIES, isEvictable ? evictable : pinned);
      pinned -= isEvictable ? 0 : count;
      evictable -= isEvictable ? count : 0;
      return write(requests, count, isEvictable);
    }
  }

  private static RequestsPartMessage write(
      Iterator<CachedOutcome> requests, int count, boolean light) {
    RequestsPartMessage.Builder message = RequestsPartMessage.newBuilder().setLight(light);
    Map<String, Integer> places = new LinkedHashMap<>();
    int[] groups = new int[count];
    for (int i = 0; i < count; i++) {
      CachedOutcome outcome = requests.next();
      message
          .addKeys(outcome.key().identityHigh())
          .addKeys(outcome.key().identityLow())
          .addKeys(outcome.key().digestHigh())
          .addKeys(outcome.key().digestLow())
          .addLogMillis(outcome.logMillis())
          .addOutcomes(OutcomeCodec.write(outcome.outcome()));
      if (!outcome.group().isEmpty()) {
        groups[i] = places.computeIfAbsent(outcome.group(), _ -> places.size() + 1);
      }
    }
    if (!places.isEmpty()) {
      places.keySet().forEach(message::addGroupNames);
      for (int group : groups) {
        message.addGroups(group);
      }
    }
    return message.build();
  }

  /** Adds a part; throws {@link UnreadableException} if its columns do not match. */
  void add(RequestsPartMessage part) {
    int count = part.getOutcomesCount();
    ProtobufColumnReader.requireSize("request keys", part.getKeysCount(), LONGS_PER_KEY * count);
    ProtobufColumnReader.requireSize("requests' times", part.getLogMillisCount(), count);
    if (part.getGroupNamesCount() > 0) {
      ProtobufColumnReader.requireSize("requests' groups", part.getGroupsCount(), count);
    } else {
      ProtobufColumnReader.requireSize("requests' groups", part.getGroupsCount(), 0);
    }
    for (int i = 0; i < count; i++) {
      int key = LONGS_PER_KEY * i;
      requests.add(
          new CachedOutcome(
              new RequestKey(
                  part.getKeys(key),
                  part.getKeys(key + 1),
                  part.getKeys(key + 2),
                  part.getKeys(key + 3)),
              part.getLogMillis(i),
              part.getGroupsCount() == 0 ? "" : groupName(part, part.getGroups(i)),
              part.getLight(),
              OutcomeCodec.read(part.getOutcomes(i))));
    }
  }

  IdempotencyCacheSnapshot toSnapshot() {
    return requests;
  }

  private String groupName(RequestsPartMessage part, int place) {
    if (place < 0 || place > part.getGroupNamesCount()) {
      throw new UnreadableException("a request cannot have group " + place);
    }
    return place == 0 ? "" : groups.computeIfAbsent(part.getGroupNames(place - 1), name -> name);
  }
}
