/** The exceptions with which the engine stops a replica. */
@NullMarked
package io.seatkeeper.core.failure;

import org.jspecify.annotations.NullMarked;
