/** The rules that group events into runs, and tell events of several days from others. */
@NullMarked
package io.seatkeeper.server.ticketing.run;

import org.jspecify.annotations.NullMarked;
