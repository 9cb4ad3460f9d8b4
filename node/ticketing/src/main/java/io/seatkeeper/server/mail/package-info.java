/** Wires emails to buyers, and queues those that changed orders need. */
@NullMarked
package io.seatkeeper.server.mail;

import org.jspecify.annotations.NullMarked;
