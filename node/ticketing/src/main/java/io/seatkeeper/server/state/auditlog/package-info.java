/** Reads an event's whole audit log, wherever its parts were written. */
@NullMarked
package io.seatkeeper.server.state.auditlog;

import org.jspecify.annotations.NullMarked;
