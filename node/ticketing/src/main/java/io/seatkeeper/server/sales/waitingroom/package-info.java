/** The waiting room: its routes, registration and public status. */
@NullMarked
package io.seatkeeper.server.sales.waitingroom;

import org.jspecify.annotations.NullMarked;
