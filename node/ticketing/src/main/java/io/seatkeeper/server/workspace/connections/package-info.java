/** The owner's connections to a mail server and to Stripe, and the public address. */
@NullMarked
package io.seatkeeper.server.workspace.connections;

import org.jspecify.annotations.NullMarked;
