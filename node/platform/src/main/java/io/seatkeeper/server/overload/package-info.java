/** Admits, queues or rejects requests when a node has more than it can serve. */
@NullMarked
package io.seatkeeper.server.overload;

import org.jspecify.annotations.NullMarked;
