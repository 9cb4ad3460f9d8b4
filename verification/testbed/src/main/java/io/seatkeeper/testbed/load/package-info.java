/**
 * A load generator whose simulated buyers buy out an event over real HTTP, and the client-side
 * verification that follows.
 *
 * <p>The buyers use only the server's HTTP API, and share its machine during the demo. Every load
 * generator takes the requests of a purchase from {@link
 * io.seatkeeper.testbed.load.SimulatedBuyer}.
 */
@NullMarked
package io.seatkeeper.testbed.load;

import org.jspecify.annotations.NullMarked;
