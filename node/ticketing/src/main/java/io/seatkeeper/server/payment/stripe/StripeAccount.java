package io.seatkeeper.server.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.stripe.StripeClient;
import com.stripe.exception.AuthenticationException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.PermissionException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeObject;
import com.stripe.param.PaymentMethodConfigurationListParams;
import com.stripe.param.PaymentMethodDomainCreateParams;
import com.stripe.param.PaymentMethodDomainListParams;
import com.stripe.param.PaymentMethodListParams;
import com.stripe.service.PaymentMethodDomainService;
import io.seatkeeper.server.payment.method.AccountException;
import io.seatkeeper.server.payment.method.MerchantAccount;
import io.seatkeeper.server.payment.method.PaymentMethod;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The payment methods and wallet domains of a Stripe account. Cards need none of these calls, so
 * their failures are not counted as rejected payments.
 */
final class StripeAccount implements MerchantAccount {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
  private static final long PAGE = 100;
  private static final String DOMAINS = "write access to Payment Method Domains";
  private static final List<String> WALLETS = List.of("apple_pay", "google_pay", "link");

  /**
   * How Stripe's messages name a permission. They also quote part of the key, so none is shown
   * whole.
   */
  private static final Pattern PERMISSION = Pattern.compile("\\brak_[a-z_]+");

  private final StripeClient client;
  private final String publishableKey;

  StripeAccount(StripeSettings settings) {
    this.client = StripeApiClient.connect(settings.keys(), settings.api(), READ_TIMEOUT);
    this.publishableKey = settings.keys().publishable();
  }

  @Override
  public String id() {
    return publishableKey;
  }

  @Override
  public Capabilities capabilities() throws AccountException {
    StripeFields configuration = defaultConfiguration();
    // Confirmations expand the payment method. Without this permission, cards would fail too.
    PaymentMethodListParams params =
        PaymentMethodListParams.builder()
            .setType(PaymentMethodListParams.Type.CARD)
            .setLimit(1L)
            .build();
    var _ = call("read access to PaymentMethods", () -> client.v1().paymentMethods().list(params));

    Map<PaymentMethod, String> unavailableMethods = new EnumMap<>(PaymentMethod.class);
    for (PaymentMethod method : PaymentMethod.values()) {
      if (!configuration.object(method.apiName()).isTrue("available")) {
        unavailableMethods.put(
            method, "Turn it on in Stripe's Dashboard, under Settings, Payment methods.");
      }
    }
    String country = "";
    if (!unavailableMethods.containsKey(PaymentMethod.KLARNA)) {
      try {
        country =
            call(
                    "read access to the account's details",
                    () -> client.v1().accounts().retrieveCurrent())
                .text("country");
      } catch (AccountException e) {
        if (e.isTemporary()) {
          throw e;
        }
        unavailableMethods.put(
            PaymentMethod.KLARNA,
            "Its currencies depend on the account's country. " + e.getMessage());
      }
    }
    return new Capabilities(country, unavailableMethods);
  }

  /** Each platform to which the account is connected adds a default of its own. */
  private StripeFields defaultConfiguration() throws AccountException {
    var params = PaymentMethodConfigurationListParams.builder().setLimit(PAGE).build();
    return call(
            "read access to Payment Method Configurations",
            () -> client.v1().paymentMethodConfigurations().list(params))
        .objects("data")
        .stream()
        .filter(candidate -> candidate.isTrue("is_default") && candidate.isTrue("active"))
        .min(Comparator.comparing(entry -> entry.has("application") || entry.has("parent")))
        .orElseGet(() -> new StripeFields(Map.of()));
  }

  @Override
  public Domain findDomain(String host) throws AccountException {
    StripeFields domain = lookUp(host);
    return domain == null ? new Domain(DomainStatus.UNREGISTERED, "") : toDomain(domain);
  }

  /** A domain that the owner has disabled at Stripe stays disabled. */
  @Override
  public Domain registerDomain(String host) throws AccountException {
    StripeFields knownDomain = lookUp(host);
    PaymentMethodDomainService domains = client.v1().paymentMethodDomains();
    if (knownDomain == null) {
      var params = PaymentMethodDomainCreateParams.builder().setDomainName(host).build();
      return toDomain(call(DOMAINS, () -> domains.create(params)));
    }
    Domain domain = toDomain(knownDomain);
    return domain.status() == DomainStatus.INACTIVE && knownDomain.isTrue("enabled")
        ? toDomain(call(DOMAINS, () -> domains.validate(knownDomain.text("id"))))
        : domain;
  }

  private @Nullable StripeFields lookUp(String host) throws AccountException {
    var params = PaymentMethodDomainListParams.builder().setDomainName(host).build();
    List<StripeFields> domains =
        call(DOMAINS, () -> client.v1().paymentMethodDomains().list(params)).objects("data");
    return domains.isEmpty() ? null : domains.getFirst();
  }

  private static Domain toDomain(StripeFields domain) {
    if (!domain.isTrue("enabled")) {
      return new Domain(DomainStatus.INACTIVE, "The domain is disabled in Stripe's Dashboard.");
    }
    for (String name : WALLETS) {
      StripeFields wallet = domain.object(name);
      if (!wallet.text("status").equals("active")) {
        return new Domain(
            DomainStatus.INACTIVE, wallet.object("status_details").text("error_message"));
      }
    }
    return new Domain(DomainStatus.ACTIVE, "");
  }

  /**
   * Makes a call, and explains its failure.
   *
   * @param permission what a restricted key needs for it
   */
  static StripeFields call(String permission, StripeApiClient.Call<StripeObject> call)
      throws AccountException {
    try {
      return StripeFields.parse(call.execute().getLastResponse().body().getBytes(UTF_8));
    } catch (PermissionException e) {
      Matcher matcher = PERMISSION.matcher(String.valueOf(e.getMessage()));
      throw new AccountException(
          "The restricted key needs "
              + permission
              + (matcher.find() ? " (" + matcher.group() + ")" : "")
              + ". Edit the key in Stripe's Dashboard, under Developers, API keys.",
          false);
    } catch (AuthenticationException _) {
      throw new AccountException("Stripe rejects the secret key. Enter a valid one.", false);
    } catch (InvalidRequestException e) {
      throw new AccountException("Stripe rejects the request: " + e.getMessage(), false);
    } catch (StripeException _) {
      throw new AccountException("Stripe did not respond. Try again in a minute.", true);
    }
  }
}
