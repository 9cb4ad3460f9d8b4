/** The running node: wires log, API and HTTP server together, and starts and stops them. */
@NullMarked
package io.seatkeeper.server.http;

import org.jspecify.annotations.NullMarked;
