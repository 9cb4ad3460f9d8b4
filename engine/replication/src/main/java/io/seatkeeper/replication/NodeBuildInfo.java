package io.seatkeeper.replication;

import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The build that a node runs, as reported to its peers.
 *
 * @param version its version
 * @param featureVersion the newest feature version that it supports
 */
public record NodeBuildInfo(String version, int featureVersion) {
  /**
   * The lowest feature version at which a node serves requests: the newest of the previous release.
   * The engine keeps all earlier ones, because their logs must still replay.
   */
  public static final int MINIMUM_VERSION = VersionedFeature.RESTORED_ALLOCATIONS.sinceVersion();

  private static final NodeBuildInfo OWN = read("build.properties");

  /**
   * This program. A file {@code build.properties} that comes before its own on the class path may
   * name another version and an older feature version, as tests of upgrades do.
   */
  public static NodeBuildInfo current() {
    return OWN;
  }

  /** Whether the build reports support for a feature version. */
  public boolean supportsVersion(int requiredVersion) {
    return featureVersion >= requiredVersion;
  }

  private static NodeBuildInfo read(String resource) {
    Properties build = new Properties();
    try (InputStream file = NodeBuildInfo.class.getResourceAsStream(resource)) {
      if (file != null) {
        build.load(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String newest = Integer.toString(SeatEngine.NEWEST_FEATURE_VERSION);
    return new NodeBuildInfo(
        build.getProperty("version", "unknown"),
        Math.clamp(
            Integer.parseInt(build.getProperty("behaviour", newest)),
            MINIMUM_VERSION,
            SeatEngine.NEWEST_FEATURE_VERSION));
  }
}
