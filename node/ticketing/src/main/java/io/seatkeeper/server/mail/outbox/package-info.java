/** Sends the queued emails, and retries those that fail. */
@NullMarked
package io.seatkeeper.server.mail.outbox;

import org.jspecify.annotations.NullMarked;
