/** Engines and frozen groups as bytes, and engines from them. */
@NullMarked
package io.seatkeeper.core.snapshot;

import org.jspecify.annotations.NullMarked;
