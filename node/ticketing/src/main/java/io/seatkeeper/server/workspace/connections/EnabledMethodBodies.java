package io.seatkeeper.server.workspace.connections;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies with which the owner chooses payment methods. */
public final class EnabledMethodBodies {
  private EnabledMethodBodies() {}

  @Json
  @ApiDoc
  public record PaymentMethodChoice(
      @ApiDoc(
              value = "All methods to offer beside cards; empty for cards only.",
              itemDescription =
                  "`paypal`, `klarna`, `link`, `ideal`, `bancontact`, `eps` or `twint`.")
          @FieldLimits(max = 20)
          List<String> methods) {}

  @Json
  @ResponseSchema
  public record PaymentMethodSettings(
      @ApiDoc("Whether the workspace's provider has methods beside cards.") boolean supported,
      List<PaymentMethodSetting> methods,
      @ApiDoc("Why the provider's account could not be checked, in English.")
          @Nullable String error,
      @ApiDoc("Absent without such a provider, or without a public HTTPS address.")
          @Nullable WalletDomain walletDomain) {}

  @Json
  @ResponseSchema
  public record PaymentMethodSetting(
      @ApiDoc("Its name in the API, such as `ideal`.") String method,
      @ApiDoc("Its brand name.") String name,
      @ApiDoc("The ISO 4217 codes that it takes in the account's country; empty for all.")
          List<String> currencies,
      @ApiDoc("Whether the money moves at once, without an authorisation.") boolean immediate,
      @ApiDoc("The refund period; absent if there is no limit.") @Nullable Long refundDays,
      @ApiDoc("Whether the owner has chosen it.") boolean enabled,
      @ApiDoc("Whether buyers get it: it is enabled, and passed the last hourly check.")
          boolean offered,
      @ApiDoc("Whether the account can take it now; absent if that could not be checked.")
          @Nullable Boolean available,
      @ApiDoc("How to make it available, in English.") @Nullable String detail) {}

  @Json
  @ResponseSchema
  public record WalletDomain(
      @ApiDoc("The host that is registered for Apple Pay, Google Pay and Link.") String host,
      @FieldLimits(allowed = {"active", "inactive", "unregistered", "unknown"}) String status,
      @ApiDoc("The cause, in English; may be empty.") String detail) {}
}
