/** The rule that groups events into runs. */
@NullMarked
package io.seatkeeper.server.ticketing.run;

import org.jspecify.annotations.NullMarked;
