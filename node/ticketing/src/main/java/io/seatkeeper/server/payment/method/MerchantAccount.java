package io.seatkeeper.server.payment.method;

import java.util.Map;

/** The shop's account at its payment provider. Calls block for a few seconds at most. */
public interface MerchantAccount {
  /** A public name that differs between accounts. Returns immediately. */
  String id();

  /** Asks the provider which methods the account can take. */
  Capabilities capabilities() throws AccountException;

  /** Looks up whether wallets may appear on a host. */
  Domain findDomain(String host) throws AccountException;

  /** Registers a host for wallets, unless it is registered. */
  Domain registerDomain(String host) throws AccountException;

  /**
   * What an account can take.
   *
   * @param country ISO 3166-1 alpha-2; empty if it is not known
   * @param unavailable for each method that it cannot take, a sentence that says what to do
   */
  record Capabilities(String country, Map<PaymentMethod, String> unavailable) {}

  /**
   * A host's registration.
   *
   * @param detail why it is inactive; may be empty
   */
  record Domain(DomainStatus status, String detail) {}

  /** Whether Apple Pay, Google Pay and Link can appear on a host. */
  enum DomainStatus {
    ACTIVE,
    INACTIVE,
    UNREGISTERED
  }
}
