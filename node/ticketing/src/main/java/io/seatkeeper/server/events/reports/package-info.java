/** An event's statistics, revenue, reports and audit log. */
@NullMarked
package io.seatkeeper.server.events.reports;

import org.jspecify.annotations.NullMarked;
