/**
 * Calls to other people's servers: where they may go, how they are signed, and when they are tried
 * again.
 */
@NullMarked
package io.seatkeeper.server.webhook;

import org.jspecify.annotations.NullMarked;
