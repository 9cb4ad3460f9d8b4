package io.seatkeeper.server.api;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/** Requests for keys and sessions. */
public final class KeyRequests {
  private KeyRequests() {}

  /**
   * A key to add.
   *
   * @param kind {@code secret}, as it is when left out, or {@code public}
   * @param role what a secret key is for: everything when left out
   */
  @Json
  @ApiDoc
  public record NewKey(
      @ApiDoc("Up to 32 small letters, digits and hyphens, such as shop.")
          @FieldLimits(least = 1, most = 32)
          String name,
      @ApiDoc("secret, as it is when left out, or public.") @FieldLimits(most = 6)
          @Nullable String kind,
      @ApiDoc(
              "What a secret key is for: owner (everything, as it is when left out), box-office"
                  + " (selling, orders and their money), door (letting people in) or reader"
                  + " (looking only).")
          @FieldLimits(most = 10)
          @Nullable String role) {}

  /** The key of who logs in to the box office. */
  @Json
  @ApiDoc
  public record LogIn(
      @ApiDoc("The workspace's secret key.") @FieldLimits(least = 1, most = 100)
          String secretKey) {}
}
