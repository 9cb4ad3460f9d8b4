/** The routes and tasks of a restored cluster: its quarantine, and the decisions on later sales. */
@NullMarked
package io.seatkeeper.server.restore;

import org.jspecify.annotations.NullMarked;
