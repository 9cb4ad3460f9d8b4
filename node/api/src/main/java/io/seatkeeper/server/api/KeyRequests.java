package io.seatkeeper.server.api;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/** Request bodies for API keys and sessions. */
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
      @ApiDoc("Up to 32 lower-case letters, digits and hyphens, such as shop.")
          @FieldLimits(least = 1, most = 32)
          String name,
      @ApiDoc("secret (the default) or public.") @FieldLimits(most = 6) @Nullable String kind,
      @ApiDoc(
              "The role of a secret key: owner (full access, the default), box-office (sales,"
                  + " orders and payments), door (check-in) or reader (read-only).")
          @FieldLimits(most = 10)
          @Nullable String role) {}

  /** The key of who logs in to the box office. */
  @Json
  @ApiDoc
  public record LogIn(
      @ApiDoc("The workspace's secret key.") @FieldLimits(least = 1, most = 100)
          String secretKey) {}
}
