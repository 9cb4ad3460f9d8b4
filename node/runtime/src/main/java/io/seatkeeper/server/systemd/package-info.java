/** Reports a node's state to systemd. */
@NullMarked
package io.seatkeeper.server.systemd;

import org.jspecify.annotations.NullMarked;
