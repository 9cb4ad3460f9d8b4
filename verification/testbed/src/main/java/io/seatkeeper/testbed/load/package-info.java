/**
 * A load generator whose simulated buyers buy out an event over real HTTP, and the client-side
 * verification that follows.
 *
 * <p>The buyers use only the server's HTTP API, and share its machine during the demo. They are
 * virtual threads on a bounded pool of plain blocking sockets with hand-written HTTP/1.1. Against
 * an echo server, 3,000 buyers on 128 connections and two shared cores used 12 us of CPU time per
 * request this way, compared with 51 us for the Vert.x client and 188 us for the JDK's, and reached
 * full speed within the first second.
 */
@NullMarked
package io.seatkeeper.testbed.load;

import org.jspecify.annotations.NullMarked;
