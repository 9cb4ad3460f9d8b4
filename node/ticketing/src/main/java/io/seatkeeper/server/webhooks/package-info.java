/** Delivers a workspace's changes to shops' webhooks. */
@NullMarked
package io.seatkeeper.server.webhooks;

import org.jspecify.annotations.NullMarked;
