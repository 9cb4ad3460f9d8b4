/** Buyers' details: their submission, correction, export, retention and erasure. */
@NullMarked
package io.seatkeeper.server.personaldata.buyers;

import org.jspecify.annotations.NullMarked;
