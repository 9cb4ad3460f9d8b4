/** The owner's connections (mail server, Stripe and public address), and going live. */
@NullMarked
package io.seatkeeper.server.workspace.setup;

import org.jspecify.annotations.NullMarked;
