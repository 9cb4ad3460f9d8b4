package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.RequiredFeatureVersion;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.Problem;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds back commands that a shard's feature version does not support: replicas on an older build
 * could not read them from their log, and would stop.
 *
 * <p>A shard's version never decreases, so it is not checked again once it is high enough.
 */
public final class FeatureVersionGuard {
  private final Map<Shard, Integer> knownVersions = new ConcurrentHashMap<>();

  /**
   * Checks that every replica of a shard can read a command.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if its feature version is too old
   */
  void requireSupport(Shard shard, Command command) {
    int needed = RequiredFeatureVersion.of(command);
    if (knownVersions.getOrDefault(shard, NodeBuildInfo.MINIMUM_VERSION) < needed) {
      knownVersions.put(shard, requireVersion(shard, needed));
    }
  }

  /** Rejects a request for a feature that older nodes would store or serve wrongly. */
  public static void requireFeature(Shard shard, VersionedFeature feature) {
    var _ = requireVersion(shard, feature.sinceVersion());
  }

  /** Returns the shard's version. */
  private static int requireVersion(Shard shard, int needed) {
    int version = shard.read(ShardView::featureVersion);
    if (version < needed) {
      throw Problem.of(Rejection.BEHAVIOUR_TOO_OLD, Integer.toString(needed)).toException();
    }
    return version;
  }
}
