/** A workspace's change feed, which shops poll or stream, and which feeds the webhooks. */
@NullMarked
package io.seatkeeper.server.webhooks.changefeed;

import org.jspecify.annotations.NullMarked;
