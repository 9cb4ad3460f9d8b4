/**
 * Divides a provider's rate limit among the nodes, sizes concurrency to match it, and notices
 * outages.
 */
@NullMarked
package io.seatkeeper.server.payment.pacing;

import org.jspecify.annotations.NullMarked;
