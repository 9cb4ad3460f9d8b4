/** Buyers' details: their submission, correction, export and erasure on request. */
@NullMarked
package io.seatkeeper.server.personaldata.buyers;

import org.jspecify.annotations.NullMarked;
