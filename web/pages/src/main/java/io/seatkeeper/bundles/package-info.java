/** Bundles the pages' JavaScript modules into a few files. */
@NullMarked
package io.seatkeeper.bundles;

import org.jspecify.annotations.NullMarked;
