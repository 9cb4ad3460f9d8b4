/** Houses: charts, their drawings, and what an event has of them. */
@NullMarked
package io.seatkeeper.server.api.charts;

import org.jspecify.annotations.NullMarked;
