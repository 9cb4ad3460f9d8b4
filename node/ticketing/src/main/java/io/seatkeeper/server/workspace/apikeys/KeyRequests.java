package io.seatkeeper.server.workspace.apikeys;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/** Request bodies for API keys and sessions. */
public final class KeyRequests {
  private KeyRequests() {}

  @Json
  @ApiDoc
  public record NewKey(
      @ApiDoc("Up to 32 lower-case letters, digits and hyphens, such as shop.")
          @FieldLimits(min = 1, max = 32)
          String name,
      @ApiDoc("secret (the default) or public.") @FieldLimits(max = 6) @Nullable String kind,
      @ApiDoc(
              "The role of a secret key: owner (full access, the default), box-office (sales,"
                  + " orders and payments), door (check-in) or reader (read-only).")
          @FieldLimits(max = 10)
          @Nullable String role) {}

  /** A login to the box office. */
  @Json
  @ApiDoc("Provide secretKey, or mail and password.")
  public record LogIn(
      @ApiDoc("The workspace's secret key.") @FieldLimits(min = 1, max = 100)
          @Nullable String secretKey,
      @ApiDoc("A staff account's email address.") @FieldLimits(min = 3, max = 254)
          @Nullable String mail,
      @ApiDoc("Its password.") @FieldLimits(min = 1, max = 200) @Nullable String password,
      @ApiDoc(
              "The code from the authenticator app, or a recovery code, if the account has a second"
                  + " factor.")
          @FieldLimits(max = 64)
          @Nullable String code) {
    /** Keeps the secrets out of logs. */
    @Override
    public String toString() {
      return "a login";
    }
  }
}
