package io.seatkeeper.server.workspace.connections;

import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;

/**
 * The configuration file's settings for the services that the owner can connect in the box office.
 *
 * @param stripeStandIn who answers in Stripe's place; empty for Stripe itself
 * @param acme how the nodes get a certificate
 * @param webhooks where they may lead
 */
public record IntegrationFileSettings(
    String stripeStandIn, AcmeSettings acme, WebhookUrlPolicy webhooks) {
  /** Stripe and Let's Encrypt, once the owner asks for them. */
  public static final IntegrationFileSettings DEFAULT =
      new IntegrationFileSettings("", AcmeSettings.DEFAULT, WebhookUrlPolicy.PUBLIC);
}
