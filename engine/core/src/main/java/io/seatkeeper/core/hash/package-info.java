/** The fingerprint with which replicas compare their states. */
@NullMarked
package io.seatkeeper.core.hash;

import org.jspecify.annotations.NullMarked;
