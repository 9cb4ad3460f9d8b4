/** Serialises engines and frozen groups, and restores engines. */
@NullMarked
package io.seatkeeper.core.snapshot;

import org.jspecify.annotations.NullMarked;
