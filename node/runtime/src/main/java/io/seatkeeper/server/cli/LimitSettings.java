package io.seatkeeper.server.cli;

import io.seatkeeper.server.exchange.Rate;
import io.seatkeeper.server.exchange.RateLimits;
import io.seatkeeper.server.exchange.TrustedProxies;

/** The rate limits of a configuration file. */
final class LimitSettings {
  /** The default for an address limit of which only the rate or the burst is set. */
  private static final Rate ADDRESS_ALONE = new Rate(30, 100);

  private static final int UNSET = -1;

  private LimitSettings() {}

  /** Reads the section {@code http}. */
  static RateLimits read(YamlSection section) {
    RateLimits usual = RateLimits.DEFAULT;
    // Whoever has set a limit for addresses, or has lifted it, has weighed what theirs need: it
    // counts alone, unless the same file has one for buyers.
    boolean byAddress = isSet(section, "live-address");
    return new RateLimits(
        byAddress && !isSet(section, "live-buyer")
            ? Rate.UNLIMITED
            : rate(section, "live-buyer", usual.liveBuyer()),
        rate(section, "live-address", byAddress ? ADDRESS_ALONE : usual.liveAddress()),
        byAddress && !isSet(section, "live-token")
            ? Rate.UNLIMITED
            : rate(section, "live-token", usual.liveTokens()),
        rate(section, "test-address", usual.testAddress()),
        rate(section, "public-key", usual.publicKey()),
        rate(section, "admission", usual.admission()),
        proxies(section),
        section.yes("signed-buyers", usual.signedBuyers()));
  }

  private static boolean isSet(YamlSection section, String whose) {
    return section.number(whose + "-requests", UNSET, 0, Rate.MOST) != UNSET
        || section.number(whose + "-burst", UNSET, 1, Rate.MOST) != UNSET;
  }

  private static TrustedProxies proxies(YamlSection section) {
    try {
      return TrustedProxies.of(section.texts("trusted-proxies"));
    } catch (IllegalArgumentException e) {
      throw section.wrong("trusted-proxies", String.valueOf(e.getMessage()));
    }
  }

  private static Rate rate(YamlSection section, String whose, Rate usual) {
    return new Rate(
        section.number(whose + "-requests", usual.perSecond(), 0, Rate.MOST),
        section.number(whose + "-burst", usual.burst(), 1, Rate.MOST));
  }
}
