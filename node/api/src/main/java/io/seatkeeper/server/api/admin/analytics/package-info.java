/** The SQL snapshot of a workspace's sales, for analysis. */
@NullMarked
package io.seatkeeper.server.api.admin.analytics;

import org.jspecify.annotations.NullMarked;
