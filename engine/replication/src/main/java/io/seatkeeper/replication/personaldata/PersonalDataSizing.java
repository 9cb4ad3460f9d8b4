package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Derives the limits on personal data from the smallest heap in the cell. */
public final class PersonalDataSizing {
  private static final long UNKNOWN = 0;

  private final IntSupplier featureVersion;
  private final Supplier<LongStream> heaps;

  /**
   * @param heaps each node's maximum heap in bytes; 0 where it is unknown
   */
  PersonalDataSizing(IntSupplier featureVersion, Supplier<LongStream> heaps) {
    this.featureVersion = featureVersion;
    this.heaps = heaps;
  }

  /**
   * Follows the catalogue's feature version, which every node of the cell supports.
   *
   * @param cluster null on a standalone node
   */
  public static PersonalDataSizing of(Shard catalogue, @Nullable ClusterAdminClient cluster) {
    return new PersonalDataSizing(
        () -> catalogue.read(ShardView::featureVersion),
        () -> cluster == null ? LongStream.of(Runtime.getRuntime().maxMemory()) : heapsOf(cluster));
  }

  private static LongStream heapsOf(ClusterAdminClient cluster) {
    return LongStream.concat(
        cluster.neverSeenMembers().stream().mapToLong(_ -> UNKNOWN),
        cluster.nodes().stream().mapToLong(node -> node.status().profile().heapBytes()));
  }

  /** Whether every node of the cell has a feature. */
  boolean cellSupports(VersionedFeature feature) {
    return feature.isEnabledAt(featureVersion.getAsInt());
  }

  /** Empty while the limits must stay: a node whose heap is unknown might be the smallest. */
  Optional<PersonalDataLimits> targetLimits() {
    // The backup that a single node makes before its switch must suit the build that it came from.
    if (!cellSupports(VersionedFeature.PERSONAL_DATA_LIMITS)) {
      return Optional.empty();
    }
    long minHeap = heaps.get().min().orElse(UNKNOWN);
    return minHeap == UNKNOWN ? Optional.empty() : Optional.of(PersonalDataLimits.forHeap(minHeap));
  }
}
