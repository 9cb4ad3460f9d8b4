package io.seatkeeper.server.config;

import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;

/** The rate limits of a configuration file. */
final class LimitSettings {
  /** The default for an address limit of which only the rate or the burst is set. */
  private static final Rate DEFAULT_ADDRESS_RATE = new Rate(30, 100);

  private static final int UNSET = -1;

  private LimitSettings() {}

  /** Reads the section {@code http}. */
  static RateLimits read(YamlSection section) {
    RateLimits defaults = RateLimits.DEFAULT;
    // Whoever has set a limit for addresses, or has lifted it, has weighed what theirs need: it
    // counts alone, unless the same file has one for buyers.
    boolean byAddress = isSet(section, "live-address");
    return new RateLimits(
        byAddress && !isSet(section, "live-buyer")
            ? Rate.UNLIMITED
            : readRate(section, "live-buyer", defaults.liveBuyer()),
        readRate(
            section, "live-address", byAddress ? DEFAULT_ADDRESS_RATE : defaults.liveAddress()),
        byAddress && !isSet(section, "live-token")
            ? Rate.UNLIMITED
            : readRate(section, "live-token", defaults.liveTokens()),
        readRate(section, "test-address", defaults.testAddress()),
        readRate(section, "public-key", defaults.publicKey()),
        readRate(section, "admission", defaults.admission()),
        section.texts("trusted-proxies", TrustedProxies::of),
        section.bool("signed-buyers", defaults.signedBuyers()));
  }

  private static boolean isSet(YamlSection section, String prefix) {
    return section.number(prefix + "-requests", UNSET, 0, Rate.MAX) != UNSET
        || section.number(prefix + "-burst", UNSET, 1, Rate.MAX) != UNSET;
  }

  private static Rate readRate(YamlSection section, String prefix, Rate defaults) {
    return new Rate(
        section.number(prefix + "-requests", defaults.perSecond(), 0, Rate.MAX),
        section.number(prefix + "-burst", defaults.burst(), 1, Rate.MAX));
  }
}
