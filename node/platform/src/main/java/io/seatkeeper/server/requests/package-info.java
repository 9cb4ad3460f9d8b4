/** One HTTP request from its route to its response. */
@NullMarked
package io.seatkeeper.server.requests;

import org.jspecify.annotations.NullMarked;
