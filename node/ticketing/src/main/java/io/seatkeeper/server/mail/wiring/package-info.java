/** Wires the emails to buyers. */
@NullMarked
package io.seatkeeper.server.mail.wiring;

import org.jspecify.annotations.NullMarked;
