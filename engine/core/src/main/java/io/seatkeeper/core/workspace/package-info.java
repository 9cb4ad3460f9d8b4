/** A workspace and its keys, as readers see them. */
@NullMarked
package io.seatkeeper.core.workspace;

import org.jspecify.annotations.NullMarked;
