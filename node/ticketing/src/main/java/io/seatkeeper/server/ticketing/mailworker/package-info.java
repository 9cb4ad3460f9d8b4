/** Spreads the composing and sending of queued emails over the nodes (ADR 0066). */
@NullMarked
package io.seatkeeper.server.ticketing.mailworker;

import org.jspecify.annotations.NullMarked;
