/** Request telemetry: log lines, and traces for a collector. */
@NullMarked
package io.seatkeeper.server.telemetry;

import org.jspecify.annotations.NullMarked;
