package io.seatkeeper.server.payment.method;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The payment methods that a workspace offers beside cards. One method that the provider cannot
 * take makes it reject the whole form, so the result of the last check is stored with the owner's
 * choice.
 *
 * @param methods the owner's choice, by API name
 * @param account the {@linkplain MerchantAccount#id account} that was checked
 * @param country that account's country; may be empty
 * @param suspended the chosen methods that it could not take
 */
@Json
public record EnabledMethods(
    List<String> methods, String account, String country, List<String> suspended) {
  public static final DocumentKind<EnabledMethods> KIND =
      new DocumentKind<>(
          "methods/",
          EnabledMethods.class,
          new EnabledMethods(List.of(), "", "", List.of()),
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.SKIP_CARD_KEYS,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** The name of a workspace's only document of this kind. */
  public static final String NAME = "enabled";

  /**
   * Whether buyers get a method. After a change of account they get none until it has been checked.
   */
  public boolean offers(PaymentMethod method, @Nullable MerchantAccount current) {
    return current != null
        && current.id().equals(account)
        && methods.contains(method.apiName())
        && !suspended.contains(method.apiName());
  }

  /** Another choice, without a new check. */
  public EnabledMethods withMethods(List<String> methods) {
    return new EnabledMethods(
        methods, account, country, suspended.stream().filter(methods::contains).toList());
  }

  /** The same choice after a check. */
  public EnabledMethods checkedWith(
      MerchantAccount current, MerchantAccount.Capabilities capabilities) {
    List<String> unavailableMethods =
        capabilities.unavailable().keySet().stream().map(PaymentMethod::apiName).toList();
    return new EnabledMethods(
        methods,
        current.id(),
        capabilities.country(),
        methods.stream().filter(unavailableMethods::contains).toList());
  }

  /** The same choice, with cards only until the next check. */
  public EnabledMethods allSuspended() {
    return new EnabledMethods(methods, account, country, methods);
  }
}
