/** Divides a provider's rate limit among the nodes, and sizes concurrency to match it. */
@NullMarked
package io.seatkeeper.server.payment.pacing;

import org.jspecify.annotations.NullMarked;
