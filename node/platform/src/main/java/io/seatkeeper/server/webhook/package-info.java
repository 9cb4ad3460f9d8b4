/** Outgoing webhooks: allowed destinations, signatures and retries. */
@NullMarked
package io.seatkeeper.server.webhook;

import org.jspecify.annotations.NullMarked;
