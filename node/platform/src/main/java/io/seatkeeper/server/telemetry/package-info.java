/** What a node tells of its requests: lines of its log, and traces for a collector. */
@NullMarked
package io.seatkeeper.server.telemetry;

import org.jspecify.annotations.NullMarked;
