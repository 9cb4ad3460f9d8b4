package io.seatkeeper.testbed.stripe;

import static io.seatkeeper.testbed.stripe.FakeStripeResponse.list;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What an owner sets in Stripe's Dashboard, and the API for it: payment methods, wallet domains and
 * the key's permissions. At first the account is Dutch, and everything is allowed.
 */
public final class FakeStripeDashboard {
  private static final String DOMAINS = "/v1/payment_method_domains";
  private static final List<String> METHODS =
      List.of(
          "card", "paypal", "klarna", "link", "ideal", "bancontact", "eps", "twint", "sepa_debit");

  private final Set<String> unavailable = new HashSet<>();
  private final Set<String> denied = new HashSet<>();
  private final Map<String, DomainState> domains = new LinkedHashMap<>();
  private String country = "NL";

  /** The states of a registered domain. */
  public enum DomainState {
    ACTIVE,
    /** Apple Pay is inactive until the domain is validated again. */
    UNVERIFIED,
    DISABLED
  }

  FakeStripeDashboard() {}

  /** Turns off these methods, and turns on all others. */
  public synchronized void setUnavailable(String... methods) {
    unavailable.clear();
    unavailable.addAll(List.of(methods));
  }

  /** Denies the key exactly these resources, named as in paths, such as {@code payment_methods}. */
  public synchronized void setDenied(String... resources) {
    denied.clear();
    denied.addAll(List.of(resources));
  }

  public synchronized void setCountry(String code) {
    country = code;
  }

  public synchronized void setDomain(String host, DomainState state) {
    domains.put(host, state);
  }

  public synchronized Map<String, DomainState> domains() {
    return Map.copyOf(domains);
  }

  /** One inactive method fails a whole request, even if the buyer has chosen another. */
  synchronized boolean takesAll(List<String> types) {
    return types.stream().noneMatch(unavailable::contains);
  }

  /** Answers a call about the settings, or rejects one that they forbid; null for any other. */
  synchronized @Nullable FakeStripeResponse intercept(
      String method, String path, Map<String, String> form) {
    String[] parts = path.split("/", -1);
    if (denied.contains(parts[2])
        || (denied.contains("payment_methods")
            && form.getOrDefault("expand[0]", "").endsWith("payment_method"))) {
      return FakeStripeResponse.error(403, "invalid_request_error", "", null);
    }
    if (path.startsWith(DOMAINS + "/pmd_") && path.endsWith("/validate")) {
      String domainName = parts[3].substring("pmd_".length());
      domains.replace(domainName, DomainState.UNVERIFIED, DomainState.ACTIVE);
      return FakeStripeResponse.ok(domain(domainName));
    }
    String host = form.getOrDefault("domain_name", "");
    return switch (method + " " + path) {
      case "GET /v1/account" ->
          FakeStripeResponse.ok(Map.of("id", "acct_1", "object", "account", "country", country));
      case "GET /v1/payment_methods" -> list(List.of());
      case "GET /v1/payment_method_configurations" -> list(List.of(configuration()));
      case "GET " + DOMAINS -> list(domains.containsKey(host) ? List.of(domain(host)) : List.of());
      case "POST " + DOMAINS -> {
        domains.putIfAbsent(host, DomainState.ACTIVE);
        yield FakeStripeResponse.ok(domain(host));
      }
      default -> null;
    };
  }

  private Map<String, @Nullable Object> configuration() {
    Map<String, @Nullable Object> configuration = new LinkedHashMap<>();
    configuration.put("id", "pmc_1");
    configuration.put("object", "payment_method_configuration");
    configuration.put("active", true);
    configuration.put("is_default", true);
    configuration.put("application", null);
    for (String method : METHODS) {
      configuration.put(method, Map.of("available", !unavailable.contains(method)));
    }
    return configuration;
  }

  private Map<String, @Nullable Object> domain(String host) {
    Map<String, Object> activeStatus = Map.of("status", "active");
    Map<String, Object> inactive =
        Map.of(
            "status",
            "inactive",
            "status_details",
            Map.of("error_message", "The domain could not be verified."));
    Map<String, @Nullable Object> domain = new LinkedHashMap<>();
    domain.put("id", "pmd_" + host);
    domain.put("object", "payment_method_domain");
    domain.put("domain_name", host);
    domain.put("enabled", domains.get(host) != DomainState.DISABLED);
    domain.put("apple_pay", domains.get(host) == DomainState.UNVERIFIED ? inactive : activeStatus);
    domain.put("google_pay", activeStatus);
    domain.put("link", activeStatus);
    return domain;
  }
}
