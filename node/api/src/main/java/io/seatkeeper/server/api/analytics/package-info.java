/** The SQL snapshot of a workspace's sales, for analysis. */
@NullMarked
package io.seatkeeper.server.api.analytics;

import org.jspecify.annotations.NullMarked;
