/** Outgoing webhooks: allowed destinations, signatures and retries. */
@NullMarked
package io.seatkeeper.server.webhooks.client;

import org.jspecify.annotations.NullMarked;
