/** A workspace's change feed, which shops poll, stream or receive by webhook. */
@NullMarked
package io.seatkeeper.server.api.shop.changes;

import org.jspecify.annotations.NullMarked;
